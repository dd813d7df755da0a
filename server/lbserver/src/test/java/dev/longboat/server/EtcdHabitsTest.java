package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: whoever starts the server as if it were etcd is told what to do instead.
final class EtcdHabitsTest {
    @TempDir
    Path folder;

    private static String errors(ExitCode expected, Map<String, String> environment, String... arguments) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        assertThat(new LbServer(environment, out, out).execute(arguments)).isEqualTo(expected);
        return text.toString(StandardCharsets.UTF_8);
    }

    @Test
    void flags_getTheirCounterparts_alsoInAFile() throws IOException {
        Path file = Files.writeString(
                folder.resolve("etcd.yaml"), "quota-backend-bytes: 0\nclient-transport-security:\n  cert-file: a\n");

        assertThat(errors(
                        ExitCode.USAGE,
                        Map.of(),
                        "--data-dir",
                        "d",
                        "--experimental-watch-progress-notify-interval=5s",
                        "--config=" + file))
                .contains(
                        "--data-dir; it is an option of etcd: use --data",
                        "use --etcd-progress",
                        "use --quota",
                        "use --tls-cert,");
    }

    @Test
    void variables_getAWarning_unlessTheyAreOfAService() {
        assertThat(errors(
                        ExitCode.STOPPED,
                        Map.of("ETCD_MAX_TXN_OPS", "9", "ETCD_NEW", "", "ETCD_SERVICE_HOST", "a"),
                        "config",
                        "print"))
                .contains(
                        "ETCD_MAX_TXN_OPS is ignored; it is an option of etcd: use --etcd-txn-max",
                        "ETCD_NEW is ignored")
                .doesNotContain("ETCD_SERVICE_HOST");
    }

    @Test
    void dataDirectory_getsTheStepsOfAnImport() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("member/snap")).resolve("db"));

        assertThat(errors(ExitCode.USAGE, Map.of(), "config", "check", "--data=" + folder))
                .contains("lbclient import etcd://");
    }
}
