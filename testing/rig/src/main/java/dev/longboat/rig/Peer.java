package dev.longboat.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A server of another project that we run beside ours. Immutable.
public enum Peer {
    /// etcd with a single node. It syncs a write before it answers.
    ETCD("etcd", "etcd-server", 128 + 15), // etcd ends by sending SIGTERM to itself.

    /// Redis with a log that is synced before every answer and never rewritten.
    REDIS("redis-server", "redis-server", 0);

    /// After how many entries etcd 3.4 and 3.5 take a snapshot by default.
    private static final int ETCD_SNAPSHOT_ENTRIES = 100_000;

    private final String program;
    private final String debianPackage;

    /// The exit code after SIGTERM.
    final int stopped;

    Peer(String program, String debianPackage, int stopped) {
        this.program = program;
        this.debianPackage = debianPackage;
        this.stopped = stopped;
    }

    /// Returns the options with which to start the server on an existing directory.
    List<String> options(int port, Path data) throws IOException {
        return switch (this) {
            case ETCD -> {
                int peerPort = Ports.free();
                List<String> options = etcdOptions(port, peerPort, data);
                options.add("--initial-cluster=default=http://127.0.0.1:" + peerPort);
                yield options;
            }
            case REDIS -> {
                List<String> options = new ArrayList<>(
                        List.of("--bind 127.0.0.1 --appendonly yes --appendfsync always --auto-aof-rewrite-percentage 0"
                                .split(" ")));
                options.addAll(List.of("--save", "", "--port", Integer.toString(port), "--dir", data.toString()));
                yield options;
            }
        };
    }

    /// Returns the options of a node of etcd, to which the caller may add more.
    static List<String> etcdOptions(int port, int peerPort, Path data) {
        String clients = "http://127.0.0.1:" + port;
        String peers = "http://127.0.0.1:" + peerPort;
        return new ArrayList<>(List.of(
                "--data-dir=" + data,
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--quota-backend-bytes=8589934592",
                "--max-request-bytes=16777216",
                "--auto-compaction-retention=0",
                "--log-level=error"));
    }

    /// Connects a client to the server on this port.
    public Connection connect(int port) {
        return switch (this) {
            case ETCD -> new EtcdConnection("127.0.0.1:" + port);
            case REDIS -> new RedisConnection(port);
        };
    }

    /// Describes for a reader how the server is run.
    private String words() {
        return switch (this) {
            case ETCD ->
                "--quota-backend-bytes 8589934592 --max-request-bytes 16777216 --auto-compaction-retention"
                        + " 0, otherwise defaults; an answered put is synced, reads are linearizable; etcdserverpb.KV by"
                        + " bare gRPC, one connection for each client";
            case REDIS ->
                "appendonly yes, appendfsync always, save \"\", auto-aof-rewrite-percentage 0; Jedis, one connection"
                        + " for each client";
        };
    }

    /// Returns the file of the server: the one that a property such as `longboat.bench.etcd` names,
    /// or else the one that `scripts/etcd-tool` or `scripts/tool` has installed, or else the one on
    /// the path.
    public String executable() {
        return executable(System.getenv());
    }

    /// The scripts install below `HOME`, which in a container need not be the account's home.
    String executable(Map<String, String> environment) {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        String cache = environment.getOrDefault("XDG_CACHE_HOME", "");
        Path installed =
                Path.of(cache.isEmpty() ? home + "/.cache" : cache, "longboat", "tools", program, "bin", program);
        return System.getProperty(
                "longboat.bench." + this, Files.isExecutable(installed) ? installed.toString() : program);
    }

    /// Returns the version of the server, its durability, and its other unusual settings.
    public String settings() {
        return Tool.of(executable(), "--version").firstLine().orElse(program + " of an unknown version") + ", "
                + words();
    }

    /// Returns why the server cannot run here; empty when it can.
    public Optional<String> missing() {
        String file = executable();
        if (file.contains("/")) {
            return Files.isExecutable(Path.of(file)) ? Optional.empty() : Optional.of("there is no " + file);
        }
        return Tool.missing(file).map(why -> why + " (Debian: apt-get install " + debianPackage + ")");
    }

    /// Starts the server on an existing directory, and does not wait for it.
    ///
    /// @param log the file to which its output is appended
    public ServerProcess launch(Path data, Path log) throws IOException {
        return launchForBatches(1, data, log);
    }

    /// Like [#launch(Path, Path)], for a server that is written in transactions of `batch` pairs.
    public ServerProcess launchForBatches(int batch, Path data, Path log) throws IOException {
        int port = Ports.free();
        Child child = start(optionsForBatches(batch, port, data), log);
        return new ServerProcess(child, data, port, stopped, "", (_, _) -> connect(port));
    }

    /// etcd counts transactions between its snapshots, and a start reads the log since the last
    /// one. So it is told to take them after as many pairs as it would with single puts.
    List<String> optionsForBatches(int batch, int port, Path data) throws IOException {
        List<String> options = options(port, data);
        if (this == ETCD && batch > 1) {
            options.add("--snapshot-count=" + Math.ceilDiv(ETCD_SNAPSHOT_ENTRIES, batch));
        }
        return options;
    }

    Child start(List<String> options, Path log) throws IOException {
        return new Child(
                Stream.concat(Stream.of(executable()), options.stream()).toList(), Map.of(), log);
    }

    /// Returns the name of the server, such as `etcd`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
