package dev.longboat.browser;

import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.server.LbServer;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// An `lbserver` with a console, in a process of its own. It can be killed and started again under
/// an open page, because its addresses stay. Confined to one thread.
final class ConsoleServer implements AutoCloseable {
    /// The program, whose other commands tests may run.
    static final OwnProgram PROGRAM = new OwnProgram(LbServer.class);

    private static final Duration START_MAX = HangTimeout.DURATION;

    /// The longest value that a client can send at once.
    private static final int LONG_BYTES = 4 << 20;

    private final Path data;
    private final List<String> more;
    private final int port;
    private final int pagePort;
    private int starts;
    private Child process;

    /// Starts a server on a directory, which may be new, and waits until it is ready.
    ///
    /// @param more options besides the usual ones
    ConsoleServer(Path data, String... more) throws IOException {
        this.data = data;
        this.more = List.of(more);
        this.port = Ports.reserve(1).getFirst();
        this.pagePort = Ports.reserve(1).getFirst();
        this.process = started(1);
    }

    private Child started(int start) throws IOException {
        Path log = data.resolveSibling("server-" + start + ".log");
        Files.deleteIfExists(log); // Another server may have had this directory.
        Child child = new Child(PROGRAM.command(options()), Map.of(), log);
        await().pollInSameThread()
                .atMost(START_MAX)
                .until(() -> !child.isAlive() || Files.readString(log).contains("ready on "));
        if (!child.isAlive()) {
            throw child.failure("ended");
        }
        starts = start;
        return child;
    }

    /// Returns the options with which the server runs.
    List<String> options() {
        Stream<String> usual =
                Stream.of("--data=" + data, "--memory=64MiB", "--port=" + port, "--http-port=" + pagePort);
        return Stream.concat(usual, more.stream()).toList();
    }

    /// Returns the address for clients, as `host:port`.
    String endpoint() {
        return "localhost:" + port;
    }

    /// Returns the address of the page, with a slash at the end.
    String page() {
        return "http://localhost:" + pagePort + "/";
    }

    /// Connects a client, for a server without users.
    LongboatClient client() {
        return client("");
    }

    /// Connects a client.
    ///
    /// @param token says who it is
    LongboatClient client(String token) {
        return LongboatClient.connect(
                endpoint(),
                ClientOptions.DEFAULTS.deadline(HangTimeout.DURATION).withToken(token));
    }

    /// Makes the server write long values until it remembers a call as a slow one.
    ///
    /// @param token says who writes
    void answerSlowly(String token) {
        ClientOptions options = ClientOptions.DEFAULTS
                .deadline(HangTimeout.DURATION)
                .withToken(token)
                .streamThresholdBytes(LONG_BYTES);
        try (LongboatClient client = LongboatClient.connect(endpoint(), options)) {
            await().pollInSameThread().until(() -> {
                client.put(Key.of("catalogue/poster.tif"), Value.wrap(new byte[LONG_BYTES]));
                return !client.monitor().slowCalls(Duration.ZERO, 1).isEmpty();
            });
        }
    }

    /// Ends the server with SIGKILL.
    void kill() {
        process.kill();
    }

    /// Stops the server with SIGSTOP.
    void freeze() throws IOException, InterruptedException {
        process.freeze();
    }

    void thaw() throws IOException {
        process.thaw();
    }

    /// Starts a server at the same addresses that never gets a store, and so answers 503: it is a
    /// new node whose two peers do not exist.
    void startWaiting() throws IOException {
        List<Integer> peers = Ports.reserve(3);
        List<String> options = List.of(
                "--data=" + data.resolveSibling("waiting"),
                "--memory=64MiB",
                "--port=" + port,
                "--http-port=" + pagePort,
                "--node=a",
                "--cluster=a=127.0.0.1:%d,b=127.0.0.1:%d,c=127.0.0.1:%d".formatted(peers.toArray()));
        process = new Child(PROGRAM.command(options), Map.of(), data.resolveSibling("waiting.log"));
    }

    /// Starts the server again, and waits until it is ready.
    void startAgain() throws IOException {
        process = started(starts + 1);
    }

    @Override
    public void close() {
        process.close();
    }
}
