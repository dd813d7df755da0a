package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// `lbserver --follow` keeps its copy of etcd 3.5.16 through the faults of months.
final class ServerFollowSuiteTest {
    private static final String CHECKPOINT = ".longboat/import/checkpoint";
    private static final String LOCK = ".longboat/import/lock";
    private static final String MAP = "/registry/configmaps/kube-system/a";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static void awaitValue(Server copy, String key, String start) {
        await().atMost(HangTimeout.DURATION)
                .pollInterval(Duration.ofMillis(400))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(copy.etcdctl().run("get", key, "--print-value-only"))
                        .startsWith(start));
    }

    private static void copies(Servers etcd, Server copy, String value) throws IOException {
        etcd.first().etcdctl().run("put", "key", value);
        awaitValue(copy, "key", value);
    }

    private static String url(Servers etcd) {
        return "etcd://127.0.0.1:" + etcd.first().port();
    }

    @Test
    void cluster_followsAtItsLeader_yieldsToAnImport_andEndsWithTheFinish() throws Exception {
        try (Servers etcd = Servers.start(Product.ETCD, directory.resolve("etcd"), 1);
                Servers longboat =
                        Servers.start(Product.LONGBOAT, directory.resolve("longboat"), 3, "--follow=" + url(etcd))) {
            copies(etcd, longboat.first(), "first");
            Server leader = longboat.leader();
            leader.kill();
            copies(etcd, longboat.leader(), "second");
            leader.restart();
            try (Migration migration = new Migration(etcd, longboat, directory)) {
                awaitValue(leader, LOCK, "FOLLOW");
                copies(etcd, leader, "third");
                assertThat(leader.etcdctl().run("get", LOCK)).contains("FOLLOW");
                migration.kill();
                copies(etcd, leader, "fourth");
                assertThat(Migration.json(leader, "get", "key")
                                .at("/kvs/0/version")
                                .asInt())
                        .isEqualTo(4);
                assertThat(migration.finish()).contains("keys_corrected=0");
            }
            leader.etcdctl().run("put", "key", "in use");
            etcd.first().etcdctl().run("put", "key", "straggler");
            leader.kill();
            leader.restart();
            assertThat(leader.etcdctl().run("get", "key")).endsWith("in use");
            assertThat(leader.etcdctl().run("get", ".longboat/import/", "--prefix"))
                    .contains("stage=finished")
                    .doesNotContain("stopped", "gap/");
        }
    }

    /// The renewal replaces the CA too, so that the old files are of no use at once.
    @Test
    void server_takesUpRenewedCertificates_andWritesBack() throws Exception {
        Certificates files = Certificates.issue(directory.resolve("pki"));
        Files.createSymbolicLink(files.directory().resolve("server-ca.crt"), Path.of("ca.crt")); // As in k3s.
        String password = Files.writeString(directory.resolve("password"), "a long password")
                .toString();
        int port = Ports.free(1).getFirst();
        Program lbclient = Program.ours("lbclient")
                .with("--endpoint=127.0.0.1:" + port)
                .withVariables(Map.of("XDG_CONFIG_HOME", directory.toString()));
        Path log = directory.resolve("log");
        try (Servers etcd = Servers.startWithTls(Product.ETCD, directory.resolve("etcd"), files)) {
            Program etcdctl = etcd.first().etcdctl();
            etcdctl.run("put", "/registry/namespaces/kube-system", object("system"));
            etcdctl.run("put", MAP, object("map"));
            etcd.first().kill();
            try (Child _ = Program.ours("lbserver")
                    .with("--data=" + directory.resolve("data"), "--port=" + port, "--http-port=off", "--ballast=0")
                    .with(
                            "--follow=" + url(etcd),
                            "--follow-certs=" + files.directory(),
                            "--follow-write",
                            "--root-password-file=" + password)
                    .start(log)) {
                awaitLine(log, "waiting: no answer from etcd");
                etcd.first().restart();
                awaitLine(log, "the copy is complete");
                lbclient.run("login", "root", "--password-file=" + password);
                takesBack(etcdctl, lbclient);

                etcd.first().kill();
                Certificates.issue(files.directory());
                etcd.first().restart();
                takesBack(etcdctl, lbclient);
                assertThat(lbclient.run("audit")).contains("etcd-write", MAP);
            }
        }
    }

    private static void takesBack(Program etcdctl, Program lbclient) throws IOException {
        String deleted = JsonMapper.shared()
                .readTree(etcdctl.run("del", MAP, "--write-out=json"))
                .at("/header/revision")
                .toString();
        await().atMost(HangTimeout.DURATION)
                .until(() -> lbclient.run("get", CHECKPOINT).contains("revision=" + deleted + " "));
        assertThat(lbclient.run("kube", "changes")).contains("undo --burst").doesNotContain("--into");
        assertThat(lbclient.run("kube", "restore", "cm", "a", "-n", "kube-system", "--yes"))
                .contains("1 of 1");
        assertThat(etcdctl.run("get", MAP)).endsWith(object("map"));
    }

    private static void awaitLine(Path log, String text) {
        await().atMost(HangTimeout.DURATION)
                .untilAsserted(() -> assertThat(log).content().contains(text));
    }

    private static String object(String uid) {
        return "{\"apiVersion\": \"v1\", \"kind\": \"Any\", \"metadata\": {\"uid\": \"" + uid + "\"}}";
    }
}
