package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The remote example runs against a server in a process of its own. It prints what its comments
/// promise (X1), and does so again on the data that it has left (X2).
final class RemoteStoreTest {
    @TempDir
    private Path directory;

    @Test
    @Tag("ci")
    void example_saysWhatItPromises_andAgainOverWhatItLeft() throws IOException {
        try (ServedStore server = ServedStore.start(directory)) {
            assertThat(said(server)).containsExactly(Expected.lines(1));
            assertThat(said(server)).containsExactly(Expected.lines(2));
        }
    }

    private List<String> said(ServedStore server) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RemoteStore.run(server.endpoint(), new PrintStream(bytes, true, UTF_8));
        return bytes.toString(UTF_8).lines().toList();
    }
}
