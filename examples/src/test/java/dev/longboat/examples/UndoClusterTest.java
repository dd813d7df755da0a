package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.cli.LbClient;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Cluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `lbclient` finds a delete and takes it back in a real cluster that has lost its leader since.
@Tag("ci")
final class UndoClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void deleteOfSeveralRevisions_isFoundAndUndone_underANewLeader() throws IOException {
        try (Cluster cluster = Cluster.found(
                        directory, SerializableClusterTest.launcher(directory, "dev.longboat.server.LbServer"));
                LongboatClient client = LongboatClient.connect(cluster.endpoints(), ClientContract.PATIENT)) {
            await().atMost(PATIENCE).ignoreExceptions().until(client::keepsNotes);
            client.putAll(IntStream.range(0, 3000)
                    .mapToObj(i -> Operation.put("f/" + i, "v"))
                    .toList());
            String change = run(cluster, 0, "del --prefix f/ -m cleanup --for ada")
                    .replaceFirst("(?s).*lbclient undo (\\d+).*", "$1");
            client.put("f/7", "theirs");
            cluster.awaitWhole().process().kill();
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> client.get("f/7").isPresent());

            assertThat(run(cluster, 0, "history --prefix f/"))
                    .containsPattern("\n" + change + " .* ada +0 +0 +3000 +cleanup\n");
            assertThat(run(cluster, 5, "undo " + change)).contains("f/7");
            assertThat(client.count(RangeQuery.prefix("f/"))).isOne();
            run(cluster, 0, "undo " + change + " --skip-conflicts");
            assertThat(client.count(RangeQuery.prefix("f/"))).isEqualTo(3000);
        }
    }

    private String run(Cluster cluster, int exitCode, String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int code = LbClient.run(
                List.of(line.split(" ")),
                new ProcessEnvironment(
                        InputStream.nullInputStream(),
                        out,
                        new PrintStream(out, true, UTF_8),
                        Map.of("LB_ENDPOINT", cluster.endpoints(), "LB_TIMEOUT", "2m", "HOME", directory.toString()),
                        false,
                        false,
                        false,
                        ZoneOffset.UTC,
                        Words.ENGLISH));
        assertThat(code).as("%s: %s", line, out).isEqualTo(exitCode);
        return out.toString(UTF_8);
    }
}
