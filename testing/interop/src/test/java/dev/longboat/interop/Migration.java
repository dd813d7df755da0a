package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The steps of `docs/migration.md`, with the real programs. Confined to one thread.
final class Migration implements Closeable {
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);
    private static final Pattern FOLLOWING = Pattern.compile("stage=following revision=(\\d+)");

    private final Servers longboat;
    private final Path directory;
    private final Program lbclient;
    private final Program importing;
    private Child follower;

    /// Starts `lbclient import --follow`.
    Migration(Servers etcd, Servers longboat, Path directory) throws IOException {
        this.longboat = longboat;
        this.directory = directory;
        String nodes = longboat.all().stream()
                .map(node -> "127.0.0.1:" + node.nativePort())
                .collect(Collectors.joining(","));
        this.lbclient = Program.ours("lbclient").with("--endpoint=" + nodes, "--output=raw", "--timeout=1m");
        this.importing = lbclient.with("import", url(etcd));
        this.follower = importing.with("--follow").start(directory.resolve("follow.log"));
    }

    private static String url(Servers etcd) {
        return "etcd://" + etcd.urls().replace("http://", "");
    }

    static JsonNode json(Server server, String... arguments) throws IOException {
        return JsonMapper.shared()
                .readTree(server.etcdctl().with("--write-out=json").run(arguments));
    }

    static long revision(Server server) throws IOException {
        return json(server, "get", "any").at("/header/revision").asLong();
    }

    Program lbclient() {
        return lbclient;
    }

    /// Returns what all runs of the following import have said.
    String log() throws IOException {
        return Files.readString(directory.resolve("follow.log"));
    }

    /// Ends the following import with SIGKILL.
    void kill() {
        follower.kill();
    }

    void resume() throws IOException {
        follower = importing.with("--follow").start(directory.resolve("follow.log"));
    }

    /// Waits until the copy has a revision of etcd.
    void awaitCopied(long revision) {
        await("the copy of revision " + revision)
                .atMost(WAIT_MAX)
                .pollInterval(Duration.ofMillis(250))
                .failFast("The import has ended; its log is in " + directory, () -> !follower.isAlive())
                .until(() -> {
                    Matcher checkpoint =
                            FOLLOWING.matcher(longboat.first().etcdctl().run("get", ".longboat/import/checkpoint"));
                    return checkpoint.find() && Long.parseLong(checkpoint.group(1)) >= revision;
                });
    }

    /// Runs `lbclient import --finish`, and returns its report.
    String finish(String... options) throws IOException {
        return importing.with("--finish").run(options);
    }

    /// Waits until the following import has ended by itself, and returns its exit code.
    int awaitEnd() throws InterruptedException {
        return follower.awaitEnd(WAIT_MAX).orElseThrow();
    }

    /// Starts all members of an etcd anew from its snapshot, with a revision past Longboat's.
    void raiseRevision(Servers etcd) throws IOException {
        String snapshot = directory.resolve("etcd.db").toString();
        etcd.first().etcdctl().run("snapshot", "save", snapshot);
        Map<String, String> peers = new HashMap<>();
        for (JsonNode member : json(etcd.first(), "member", "list").path("members")) {
            peers.put(member.path("name").asString(), member.at("/peerURLs/0").asString());
        }
        Program restore = Program.etcd("etcdutl")
                .with("snapshot", "restore", snapshot, "--mark-compacted")
                .with("--bump-revision=" + (revision(longboat.first()) + 1_000_000_000))
                .with("--initial-cluster="
                        + peers.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")));
        etcd.all().forEach(Server::kill);
        for (Server member : etcd.all()) {
            Files.move(member.data(), member.data().resolveSibling("data.old"));
            restore.run(
                    "--data-dir=" + member.data(),
                    "--name=" + member,
                    "--initial-advertise-peer-urls=" + peers.get(member.toString()));
            member.start();
        }
        for (Server member : etcd.all()) {
            member.awaitReady();
        }
    }

    /// Runs `lbclient export --to`, and returns its report.
    String exportTo(Servers etcd) throws IOException {
        return lbclient.run("export", "--to=" + url(etcd));
    }

    @Override
    public void close() {
        follower.close();
    }
}
