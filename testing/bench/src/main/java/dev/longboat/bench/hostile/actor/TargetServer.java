package dev.longboat.bench.hostile.actor;

import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// An `lbserver` that serves all its APIs, to which actors connect. Safe for concurrent use.
///
/// @param settings how it was started
public record TargetServer(ServerProcess process, int textPort, int httpPort, ServerSettings settings)
        implements Closeable {
    /// How long a server may take to end after its connections have ended.
    private static final Duration LAST_BREATH = Duration.ofSeconds(1);

    /// Starts a server and waits until it answers.
    ///
    /// @throws IOException when it ends instead; the message has the end of its log
    public static TargetServer start(ServerSettings settings) throws IOException {
        int textPort = Ports.free();
        int httpPort = Ports.free();
        List<String> arguments = new ArrayList<>(settings.arguments());
        arguments.addAll(List.of("--text-port=" + textPort, "--http-port=" + httpPort));
        ServerProcess process = ServerProcess.start(settings.arguments(arguments.toArray(String[]::new)));
        try {
            process.process().awaitLog("ready on .*:" + process.port()); // gRPC answers before HTTP does.
        } catch (IOException e) {
            process.close();
            throw e;
        }
        return new TargetServer(process, textPort, httpPort, settings);
    }

    /// Returns the address at which the server answers gRPC.
    public String endpoint() {
        return process.endpoint();
    }

    /// Returns whether the server has ended, or ends within a second. That would explain why a call
    /// has failed.
    public boolean hasEnded() {
        try {
            return process.awaitEnd(LAST_BREATH).isPresent();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /// Returns the line of the log that says why the server ended.
    public String lastWords() throws IOException {
        List<String> lines = Files.readString(settings.log(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .toList();
        return lines.stream()
                .filter(line -> line.contains("OutOfMemoryError"))
                .findFirst()
                .orElse(lines.isEmpty() ? "" : lines.getLast());
    }

    @Override
    public void close() {
        process.close();
    }
}
