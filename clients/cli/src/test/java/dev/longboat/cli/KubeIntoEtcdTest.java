package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.proto.v1.LongboatGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lbclient kube` plans from a live copy, and writes to the etcd that it follows. The etcd API of
/// a second store stands for the etcd.
@Tag("ci")
final class KubeIntoEtcdTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);
    private static final String SYSTEM = "/registry/namespaces/kube-system";
    private static final String MAP = "/registry/configmaps/kube-system/a";

    private final ServedStore etcd;
    private final ServedStore copy;
    private final BackgroundRun follower;
    private final String url;

    KubeIntoEtcdTest(@TempDir Path directory) throws IOException {
        etcd = new ServedStore(directory.resolve("etcd"), OPTIONS);
        copy = new ServedStore(directory.resolve("copy"), OPTIONS);
        url = "etcd://127.0.0.1:" + etcd.port();
        etcd.store().put(SYSTEM, object("ours"));
        etcd.store().put(MAP, object("map"));
        follower = new BackgroundRun(copy, "import", url, "--follow").untilItSays("the copy is complete");
        etcd.store().delete(MAP);
        follower.until(() -> copy.store().get(MAP).isEmpty());
    }

    @AfterEach
    void close() throws InterruptedException {
        follower.close();
        etcd.close();
        copy.close();
    }

    private static String object(String uid) {
        return "{\"apiVersion\": \"v1\", \"kind\": \"Any\", \"metadata\": {\"uid\": \"" + uid + "\"}}";
    }

    private String kube(int exitCode, String line) {
        assertThat(copy.lbclient(("kube " + line).split(" "))).as(copy.err()).isEqualTo(exitCode);
        return copy.out() + copy.err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo --since 1h --yes", "restore cm a -n kube-system --yes"})
    void liveCopy_isNotWritten_butItsEtcdIs(String command) {
        assertThat(kube(0, "changes"))
                .contains("deleted\tconfigmap", "history begins", "--into")
                .doesNotContain("made");
        assertThat(kube(4, command)).contains("--into etcd://");
        assertThat(copy.store().get(MAP)).isEmpty();

        assertThat(kube(0, command + " --into " + url)).contains("1 of 1");

        assertThat(etcd.store().get(MAP).orElseThrow().value().text()).isEqualTo(object("map"));
        follower.until(() -> copy.store().get(MAP).isPresent());
    }

    @Test
    void otherCluster_orACopyThatLags_isRefused() {
        follower.close();
        etcd.store().put(SYSTEM, object("theirs"));
        assertThat(kube(0, "changes --after-rev " + copy.store().revision()))
                .contains("lbclient health says whether it keeps up")
                .doesNotContain("no object");
        assertThat(kube(4, "undo --since 1h --yes --into " + url)).contains("UID theirs there, and ours here");
        etcd.store().put(SYSTEM, object("ours"));
        assertThat(kube(5, "undo --since 1h --yes --into " + url)).contains("lags behind etcd by 2 revisions");
        assertThat(kube(4, "undo --since 1h --yes --into etcd://127.0.0.1:" + copy.port()))
                .contains("another etcd");

        assertThat(List.of(etcd, copy)).allMatch(side -> side.store().get(MAP).isEmpty());
    }

    @Test
    void objectThatEtcdGetsAfterThePlan_stays() {
        // The planner's only scan of the folder follows its read of the key.
        copy.before(
                LongboatGrpc.getWatchMethod(),
                () -> etcd.before(KVGrpc.getRangeMethod(), () -> etcd.store().put(MAP, object("newer"))));
        follower.close();

        assertThat(kube(5, "undo --since 1h --yes --into " + url)).contains("0 of 1", "written meanwhile");
        assertThat(etcd.store().get(MAP).orElseThrow().value().text()).isEqualTo(object("newer"));
    }

    @Test
    void finishedCopy_isWrittenItself() {
        assertThat(copy.lbclient("import", url, "--finish")).isZero();

        assertThat(kube(4, "undo --since 1h --yes --into " + url)).contains("needs a live copy");
        assertThat(kube(0, "undo --since 1h --yes")).contains("1 of 1");
        assertThat(etcd.store().get(MAP)).isEmpty();
    }
}
