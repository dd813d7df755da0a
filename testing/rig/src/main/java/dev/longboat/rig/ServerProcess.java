package dev.longboat.rig;

import dev.longboat.api.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;

/// A server in a process of its own, either ours or a [Peer], on a port of the loopback interface.
/// Safe for concurrent use.
public final class ServerProcess implements Target {
    /// How long a server of ours may take to serve its first read.
    public static final Duration START_MAX = Duration.ofSeconds(60);

    private static final Key ANY = Key.of("first read");
    private static final Duration POLL = Duration.ofMillis(2);

    /// Connects clients to the server.
    public interface Entry {
        /// Connects one client, as [Target#connect] does.
        Connection connect(String door, int window) throws IOException;
    }

    private final Child child;
    private final Path directory;
    private final int port;
    private final int stopped;
    private final String summary;
    private final Entry entry;
    private volatile Duration startup = Duration.ZERO;

    /// @param directory the directory of its store
    /// @param stopped   the exit code that it has after SIGTERM
    /// @param summary   how it is run, for a reader
    public ServerProcess(Child child, Path directory, int port, int stopped, String summary, Entry entry) {
        this.child = child;
        this.directory = directory;
        this.port = port;
        this.stopped = stopped;
        this.summary = summary;
        this.entry = entry;
    }

    /// Starts an `lbserver` and waits until it has served a read of `key`. All its doors are open
    /// by then.
    ///
    /// @throws IOException when it ends instead; the message has the end of its log
    public static ServerProcess start(ServerSettings settings, Key key) throws IOException {
        return launch(settings).awaited(key, START_MAX);
    }

    /// Starts an `lbserver` and waits until it has served a read.
    public static ServerProcess start(ServerSettings settings) throws IOException {
        return start(settings, ANY);
    }

    /// Starts an `lbserver` with the etcd API and a console, and does not wait for it. Its port and
    /// its connections are those of that API.
    public static ServerProcess launchEtcdApi(ServerSettings given) throws IOException {
        int port = Ports.free();
        ServerSettings settings = given.arguments("--etcd-port=" + port, "--http-port=0");
        Child child = new Child(settings.command(0), settings.environment(), settings.log());
        return new ServerProcess(child, settings.data(), port, 0, "", (_, _) -> Peer.ETCD.connect(port));
    }

    /// Starts an `lbserver` and does not wait for it.
    public static ServerProcess launch(ServerSettings settings) throws IOException {
        if (!Files.isExecutable(settings.launcher())) {
            throw new IOException("no " + settings.launcher() + "; start this program with bin/lbbench");
        }
        int port = Ports.free();
        Child child = new Child(settings.command(port), settings.environment(), settings.log());
        return new ServerProcess(
                child,
                settings.data(),
                port,
                0,
                settings.summary(),
                (door, window) -> Door.named(door).open("localhost:" + port, window));
    }

    /// Waits until the server has served a read, and returns the server. If that fails, the server
    /// is killed.
    ///
    /// @throws IOException when it ends by itself, or takes longer than `most`
    public ServerProcess awaited(Key key, Duration most) throws IOException {
        try {
            awaitRead(key, most);
            return this;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Waits until the server has served a read.
    ///
    /// @throws IOException when it ends instead, or takes too long; the message has the end of its
    ///     log
    public void awaitRead() throws IOException {
        awaitRead(ANY, START_MAX);
    }

    private void awaitRead(Key key, Duration most) throws IOException {
        child.await("did not answer", most, POLL, () -> Ports.isOpen(port) && serves(key));
        startup = child.sinceStart();
    }

    private boolean serves(Key key) {
        try (Connection connection = connect("", 1)) {
            connection.read(key.text()).join();
            return true;
        } catch (IOException | CompletionException _) {
            return false; // The server still loads its store.
        }
    }

    /// Returns the address of the server, as `host:port`.
    public String endpoint() {
        return "localhost:" + port;
    }

    public int port() {
        return port;
    }

    public String summary() {
        return summary;
    }

    public Child process() {
        return child;
    }

    public boolean isAlive() {
        return child.isAlive();
    }

    @Override
    public long pid() {
        return child.pid();
    }

    /// Returns the directory of its store.
    public Path directory() {
        return directory;
    }

    @Override
    public Duration startup() {
        return startup;
    }

    @Override
    public Connection connect(String door, int window) throws IOException {
        return entry.connect(door, window);
    }

    /// Waits for the server to end by itself.
    ///
    /// @return its exit code; empty when it still runs after `most`
    public OptionalInt awaitEnd(Duration most) throws InterruptedException {
        return child.awaitEnd(most);
    }

    @Override
    public void kill() {
        child.kill();
    }

    @Override
    public void stop() throws IOException {
        child.stop(stopped);
    }

    @Override
    public void close() {
        child.close();
    }
}
