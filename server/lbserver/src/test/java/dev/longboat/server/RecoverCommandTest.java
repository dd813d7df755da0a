package dev.longboat.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeOptions;
import dev.longboat.raft.NodePorts;
import dev.longboat.raft.NodeStatus;
import dev.longboat.testkit.SimRandomness;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the commands that start no server say about the directory of a node, and how they exit.
final class RecoverCommandTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    @Tag("ci")
    void stoppedNode_isReadAndRecovered_andEveryRefusalSaysWhy() throws IOException {
        String target = directory.resolve("single").toString();
        try (Node node = openNode()) {
            Awaitility.await().until(() -> node.status().role() == NodeStatus.Role.LEADING);
            node.store().put(Key.of("greeting"), new byte[1]);
            check(ExitCode.DATA_LOCKED, "stop the node first", "recover", "--to", target);
            check(ExitCode.DATA_LOCKED, "is in use", "verify");
        }

        check(ExitCode.STOPPED, "verdict sound", "verify");
        check(ExitCode.STOPPED, "read    store-1/IDENTITY", "doctor");
        check(ExitCode.STOPPED, "greeting", "dump");
        check(ExitCode.DATA_FOREIGN, "examined but not repaired", "doctor", "--repair");
        check(ExitCode.USAGE, "recover needs --to", "recover");
        check(ExitCode.STOPPED, "kept    revision 2, which", "recover", "--to", target);
        check(ExitCode.USAGE, "name a place that is new or empty", "recover", "--to", target);
        check(ExitCode.USAGE, "needs --node and --cluster", "config", "check", "--found-from", target);
    }

    @Test
    @Tag("ci")
    void damagedSingleStore_isSalvaged_andOnlyALossMakesTheExitCode65() throws IOException {
        Path data = directory.resolve("node");
        Path whole = directory.resolve("whole");
        Path rest = directory.resolve("rest");
        check(ExitCode.DATA_FOREIGN, "there is no such directory", "recover", "--to", whole.toString());
        try (Store store = Store.open(data, StoreOptions.tiny())) {
            store.put("first", "a value to damage");
            store.put("second", "stays");
            check(ExitCode.DATA_LOCKED, "stop the server first", "recover", "--to", whole.toString());
        }
        Files.move(data.resolve("manifest"), directory.resolve("gone"));
        check(ExitCode.STOPPED, "kept    2 keys", "recover", "--to", whole.toString());
        assertThat(whole.resolve("LOSSES")).doesNotExist();

        Path segment = data.resolve("journal/00000001.seg");
        String bytes = Files.readString(segment, ISO_8859_1);
        Files.writeString(segment, bytes.replace("to damage", "TO DAMAGE"), ISO_8859_1);
        check(ExitCode.DATA_DAMAGED, "UNCERTAIN \"first\"", "recover", "--to", rest.toString());
        assertThat(rest.resolve("LOSSES")).content().contains("\"first\"");
        try (Store store = Store.open(rest, StoreOptions.tiny())) {
            assertThat(store.get("second").orElseThrow().value().text()).isEqualTo("stays");
        }
    }

    @Test
    void nodeWhoseStoreDoesNotOpen_isSalvaged() throws IOException {
        try (Node node = openNode()) {
            Awaitility.await().until(() -> node.status().role() == NodeStatus.Role.LEADING);
            node.store().put("greeting", "hello");
        }
        Files.move(directory.resolve("node/store-1/manifest"), directory.resolve("gone"));
        Path single = directory.resolve("single");
        check(ExitCode.DATA_DAMAGED, "so it is salvaged", "recover", "--to", single.toString());
        try (Store store = Store.open(single, StoreOptions.tiny())) {
            assertThat(store.get("greeting").orElseThrow().value().text()).isEqualTo("hello");
        }
    }

    /// Whoever deleted the old store would delete the node too.
    @Test
    void nodeWithinTheStoreThatItIsFoundedFrom_isRefused() {
        check(
                ExitCode.USAGE,
                "give --data another directory",
                "config",
                "check",
                "--node=n1",
                "--cluster=n1=127.0.0.1:7001",
                "--found-from=" + directory);
    }

    private Node openNode() throws IOException {
        Disk disk = LinuxDisk.at(Files.createDirectory(directory.resolve("node")));
        return Node.open(
                new Cluster(new UUID(1, 1), List.of(Node.prepare(disk, new SimRandomness(1)))),
                new NodePorts(disk, Clock.system(), new SimRandomness(2), (_, _) -> {}),
                NodeOptions.of(StoreOptions.builder()
                        .memoryBytes(16 << 20)
                        .ballastBytes(0)
                        .build()));
    }

    private void check(ExitCode expected, String text, String... arguments) {
        printed.reset();
        PrintStream stream = new PrintStream(printed, true, UTF_8);
        ExitCode code = new LbServer(Map.of("LB_DATA", directory.resolve("node").toString()), stream, stream)
                .execute(arguments);
        assertThat(printed.toString(UTF_8)).contains(text);
        assertThat(code).isEqualTo(expected);
    }
}
