package dev.longboat.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.bench.Launcher;
import dev.longboat.bench.LbBench;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.junit.EtcdExtension;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The load of `lbbench kubernetes` at a small size, and what its checks notice.
@Tag("ci")
final class KubernetesExperimentTest {
    @RegisterExtension
    final EtcdExtension server = new EtcdExtension();

    private int filled() {
        int port = server.endpoint().getPort();
        new History(1, 0, History.Mix.HEARTBEATS).fill(port);
        return port;
    }

    @Test
    void history_hasTheWritesOfItsTime() throws InterruptedException {
        int port = server.endpoint().getPort();
        new History(2, 120, History.Mix.HEARTBEATS).fill(port);

        try (EtcdClient client = new EtcdClient(port)) {
            assertThat(versions(client, Kind.LEASE)).containsExactly(721L, 721L);
            assertThat(versions(client, Kind.POD)).hasSize(60).containsOnly(1L);
        }
        assertThat(new SteadyWrites(2, 500, 0.1).play(port, true, 0).cells()).containsKeys("p99_ms", "list_s");
    }

    @Test
    void mixOfAll_hasEveryKind_andTheEventsOfAnHour() {
        int port = server.endpoint().getPort();
        new History(2, 120, History.Mix.ALL).fill(port);

        try (EtcdClient client = new EtcdClient(port)) {
            assertThat(versions(client, Kind.LEASE)).containsExactly(721L, 721L);
            assertThat(versions(client, Kind.STATUS)).containsExactly(24L, 24L);
            assertThat(versions(client, Kind.POD)).hasSize(60).contains(2L);
            assertThat(versions(client, Kind.EVENT)).hasSize(25).containsOnly(1L);
        }
    }

    @Test
    void keptData_areFilledOnce_andServeNoOtherHistory(@TempDir Path directory) throws IOException {
        try (Launcher launcher = new Launcher(directory)) {
            String line = "kubernetes --nodes=1 --minutes=1 --seconds=0.01 --warm-up=0 --scenes=filled"
                    + " --server-options=-Xms8m --systems=new=" + launcher.file()
                    + " --keep=" + directory.resolve("kept") + " --out=" + directory;
            for (String scene : List.of("just filled", "reopened")) {
                assertThat(LbBench.program().execute(line.split(" "))).isZero();
                assertThat(new Results(directory).rows(Sheet.KUBERNETES))
                        .map(row -> row.text("system") + ": " + row.text("scene"))
                        .containsExactly("new: " + scene);
            }
            assertThat(launcher.starts()).isNotEmpty().containsOnly("-Xms8m");
            assertThat(refusal(line + " --mix=all")).contains("has the data of --nodes 1 --minutes 1 --mix heartbeats");

            Files.delete(directory.resolve("kept/new/filled"));

            assertThat(refusal(line)).contains("no finished filling");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --systems=redis       | is not longboat, etcd or NAME=FILE
            --systems=etcd=x      | is not longboat, etcd or NAME=FILE
            --systems=../up=x     | is not longboat, etcd or NAME=FILE
            --systems=etcd,etcd   | different names
            --systems=old=missing | missing is no program
            --mix=some            | HEARTBEATS
            --keep=pom.xml        | is no directory
            """)
    void wrongOption_isExplained(String option, String explanation) {
        assertThat(refusal("kubernetes " + option)).contains(explanation);
    }

    private static String refusal(String line) {
        StringWriter errors = new StringWriter();
        assertThat(LbBench.program().setErr(new PrintWriter(errors)).execute(line.split(" ")))
                .isEqualTo(2);
        return errors.toString();
    }

    private static List<Long> versions(EtcdClient client, Kind kind) {
        return KVGrpc.newBlockingStub(client.channel())
                .range(RangeRequest.newBuilder()
                        .setKey(kind.key(0))
                        .setRangeEnd(kind.end())
                        .build())
                .getKvsList()
                .stream()
                .map(KeyValue::getVersion)
                .toList();
    }

    @Test
    void list_noticesMissingKeysAndShortValues() {
        int port = filled();
        PodList list = new PodList(30, 7);
        assertThat(list.run(port)).isPositive();
        try (EtcdClient client = new EtcdClient(port)) {
            write(client, EtcdClient.deleteOp(Kind.POD.key(29)));
            assertThatThrownBy(() -> list.run(port)).hasMessageContaining("29 Pods instead of 30");
            write(client, EtcdClient.deleteOp(Kind.POD.key(7)));
            assertThatThrownBy(() -> list.run(port))
                    .hasMessageContaining(Kind.POD.key(7).toStringUtf8());
            write(client, EtcdClient.putOp(Kind.POD.key(0), ByteString.EMPTY));
            assertThatThrownBy(() -> list.run(port)).hasStackTraceContaining("wrong value");
        }
    }

    private static void write(EtcdClient client, RequestOp operation) {
        client.txn(TxnRequest.newBuilder().addSuccess(operation));
    }

    @Test
    void watch_noticesAMissedEvent() {
        try (EtcdClient client = new EtcdClient(filled())) {
            SteadyWrites writes = new SteadyWrites(1, 1000, 0.002);
            List<SteadyWrites.Written> all = new ArrayList<>(writes.run(client::begin, 0));
            CheckedWatch late = new CheckedWatch();
            late.begin(client);
            all.addAll(writes.run(client::begin, 0));

            assertThatThrownBy(() -> late.expect(all.stream().map(SteadyWrites.Written::change)))
                    .hasMessageContaining("instead of");
        }
    }

    @Test
    void write_toALostKey_endsTheRun() {
        int port = filled();
        assertThatThrownBy(() -> new SteadyWrites(2, 1000, 0.01).play(port, false, 0))
                .hasMessageContaining("did not find");
    }

    @ParameterizedTest
    @CsvSource({"1 1 1 1, 3.001", "900 400 50 1, 4.05", "1 900 400 200 1 900, 4.7", "900 1 900 1, Infinity"})
    void recovery_lastsFromTheKillToTheFirstSecondWithoutABacklog(String waitsMillis, double seconds) {
        List<SteadyWrites.Written> written = new ArrayList<>();
        CheckedWatch.Change change = CheckedWatch.Change.of(1, ByteString.EMPTY, ByteString.EMPTY);
        for (String wait : waitsMillis.split(" ", -1)) {
            long dueMillis = 10_000 + 500L * written.size();
            written.add(new SteadyWrites.Written(change, dueMillis * 1_000_000, Long.parseLong(wait) * 1_000_000));
        }

        assertThat(new SteadyWrites(1, 2, 1).secondsUntilCalm(7_000_000_000L, written))
                .isEqualTo(seconds);
    }

    @Test
    void table_comparesWithEtcdInTheSameScene() {
        Rows figures = new Rows(List.of(row("a", "longboat", 6), row("b", "longboat", 5), row("a", "etcd", 2)));

        assertThat(KubernetesExperiment.table(figures).rows())
                .map(line -> String.join(" ", line).strip())
                .containsExactly("a: longboat 6.00", "a: longboat ÷ etcd 3.00", "a: etcd 2.00", "b: longboat 5.00");
    }

    @Test
    void repeatedScene_hasItsRange_andTheRatioOfTheMedians() {
        Rows figures = new Rows(List.of(
                row("a", "longboat", 6), row("a", "longboat", 9), row("a", "longboat", 4), row("a", "etcd", 2)));

        assertThat(KubernetesExperiment.table(figures).rows())
                .map(line -> String.join(" ", line).strip())
                .containsExactly("a: longboat 6.00 (4.00–9.00)", "a: longboat ÷ etcd 3.00", "a: etcd 2.00");
    }

    private static Row row(String scene, String system, double millis) {
        return Row.EMPTY.with("scene", scene).with("system", system).with("p50_ms", millis);
    }
}
