package dev.longboat.interop;

import dev.longboat.rig.Child;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One of some [Servers]. It can be ended, and started again with the same data and ports. Safe for
/// concurrent use, if only one thread starts and ends it.
final class Server implements Closeable {
    private static final Duration START_MAX = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Product.Node node;
    private final Program command;
    private final Path directory;
    private volatile Child process;

    /// Starts a server, and does not wait for it.
    Server(Product.Node node, Program command, Path directory) throws IOException {
        this.node = node;
        this.command = command;
        this.directory = directory;
        this.process = command.start(log());
    }

    /// Returns the port of the etcd API on `127.0.0.1`.
    int port() {
        return node.etcdPort();
    }

    /// Returns the URL of the etcd API.
    String url() {
        return node.url();
    }

    /// Returns the port of `longboat.v1` on `127.0.0.1`, for `lbclient`.
    int nativePort() {
        return node.nativePort();
    }

    Path data() {
        return directory.resolve("data");
    }

    Path log() {
        return directory.resolve("log");
    }

    /// Returns the process of the last start.
    Child process() {
        return process;
    }

    /// Returns an `etcdctl` that talks to this server alone.
    Program etcdctl() {
        Program etcdctl = Program.etcd("etcdctl").with("--endpoints=" + url(), "--command-timeout=30s");
        return node.tls()
                .map(files -> etcdctl.with("--cacert=" + files.certificate("ca"))
                        .with("--cert=" + files.certificate("client"), "--key=" + files.key("client")))
                .orElse(etcdctl);
    }

    /// Kills the server with SIGKILL, and returns when it is gone.
    void kill() {
        process.kill();
    }

    /// Starts the server after its end, and does not wait for it.
    void start() throws IOException {
        process = command.start(log());
    }

    /// Starts the server after its end, and waits until it is ready.
    void restart() throws IOException {
        start();
        awaitReady();
    }

    /// Waits until the server has answered a linearizable read.
    ///
    /// @throws IOException when it ends instead, or takes too long
    void awaitReady() throws IOException {
        while (true) {
            try {
                etcdctl().run("endpoint", "health", "--command-timeout=2s");
                return;
            } catch (IOException e) {
                if (!process.isAlive() || process.sinceStart().compareTo(START_MAX) > 0) {
                    throw process.failure("has not become ready (" + e.getMessage() + ")");
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    /// Returns whether the server runs and says that it leads.
    boolean isLeader() throws IOException {
        if (!process.isAlive()) {
            return false;
        }
        JsonNode status = JsonMapper.shared()
                .readTree(etcdctl().run("endpoint", "status", "--write-out=json"))
                .at("/0/Status");
        return status.path("leader").equals(status.at("/header/member_id"));
    }

    /// Kills the server if it runs.
    @Override
    public void close() {
        process.close();
    }

    /// Returns its name, such as `n1`.
    @Override
    public String toString() {
        return node.name();
    }
}
