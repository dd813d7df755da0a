package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The contract on a client of a real server.
@Tag("ci")
final class ServedTypedStoreTest extends ClientContract {
    private final int consolePort = Ports.free();
    private final ServedStore server;
    private final LongboatClient store;

    ServedTypedStoreTest(@TempDir Path directory) throws IOException {
        server = ServedStore.start(directory, "--http-port=" + consolePort);
        store = LongboatClient.connect(server.endpoint(), PATIENT);
    }

    @AfterAll
    void close() {
        store.close();
        server.close();
    }

    @Override
    LongboatClient store() {
        return store;
    }

    @Override
    String endpoints() {
        return server.endpoint();
    }

    @Test
    void storeWithoutHistory_returnsAnOldValueThatNoAnswerHolds(@TempDir Path directory) throws IOException {
        String large = "x".repeat(12_000_000);
        try (ServedStore brief = ServedStore.start(directory, "--retention=newest-1");
                LongboatClient client = LongboatClient.connect(brief.endpoint(), PATIENT)) {
            StoreMap<String, String> map = client.map("m/", Codec.TEXT, Codec.TEXT);
            List.of("a", "b", "c").forEach(key -> client.put("m/" + key, large));

            assertThat(Stream.of(map.put("a", "new"), map.replace("b", "new"), map.remove("c"))
                            .map(large::equals))
                    .containsExactly(true, true, true);
        }
    }

    @Test
    void portOfTheConsole_isNamedAsTheMistake() {
        try (LongboatClient wrong = LongboatClient.connect("localhost:" + consolePort, PATIENT)) {
            assertThatThrownBy(() -> wrong.put("k", "v"))
                    .hasMessageContaining("console")
                    .hasMessageNotContaining("Hex");
        }
    }

    /// The heap is so large that no collection comes by itself.
    @Test
    void forgottenCursors_doNotExhaustNativeMemory() throws Exception {
        store.putAll(IntStream.range(0, 300)
                .mapToObj(i -> Operation.put("u/" + i, "x".repeat(10_000)))
                .toList());
        Process program = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx2g",
                        "-Xmn1g",
                        "-XX:MaxDirectMemorySize=256m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Forgetful.class.getName(),
                        server.endpoint())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(program.inputReader().readAllAsString())
                    .contains("found 150, and kept 300")
                    .containsOnlyOnce("neither closed nor read");
        } finally {
            program.destroyForcibly();
        }
    }

    /// A program that closes only one of its cursors. Immutable.
    static final class Forgetful {
        private Forgetful() {}

        public static void main(String[] arguments) {
            try (LongboatClient client = LongboatClient.connect(arguments[0]);
                    RangeCursor kept = client.prefix("u/")) {
                long found = IntStream.range(0, 150)
                        .filter(_ -> client.prefix("u/").stream().findFirst().isPresent())
                        .count();
                System.out.println(
                        "found " + found + ", and kept " + kept.stream().count());
            }
        }
    }
}
