package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.inspect.StoreDoctor;
import dev.longboat.engine.internal.inspect.StoreDump;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.ClusterSeed;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeOptions;
import dev.longboat.raft.NodePorts;
import dev.longboat.raft.NodeStatus;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The stores and backups of every release found a cluster, and its nodes give a store again.
final class RecordedPassagesTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(16 << 20).ballastBytes(0).build();

    @TempDir
    private Path directory;

    static Stream<Recording> sources() {
        return Recording.named(
                Effort.isLong()
                        ? "(?!cluster|restored|repository|archive|salvaged|diverged|live-copy|known-damage|retention).*"
                        : "killed|backup-incremental");
    }

    static Stream<Recording> clusters() {
        return Recording.named("cluster.*");
    }

    @ParameterizedTest
    @MethodSource("sources")
    @Tag("ci")
    void storeOrBackup_ofARelease_foundsACluster(Recording recording) throws IOException {
        boolean isBackup = recording.name().startsWith("backup-");
        Path source = recording.unpack(directory).resolve(isBackup ? "backup" : "data");
        Map<Path, String> before = sums(source);
        Disk disk = LinuxDisk.at(Files.createDirectory(directory.resolve("node")));
        Cluster cluster = new Cluster(new UUID(1, 1), List.of(Node.prepare(disk, new SimRandomness(2))));

        Recovered seed = ClusterSeed.make(LinuxDisk.at(source), ports(disk), _ -> {});

        assertThat(sums(source)).isEqualTo(before);
        assertThat(seed.damage()).isEmpty();
        Path single = isBackup ? directory.resolve("restored") : source;
        if (isBackup) {
            StoreRestore.restore(source, single);
        }
        NodePorts ports = new NodePorts(disk, Clock.system(), new SimRandomness(3), (_, _) -> {});
        try (Store original = open(single);
                Node node = Node.open(cluster, ports, NodeOptions.of(OPTIONS))) {
            await().atMost(Processes.PATIENCE).until(() -> node.status().role() == NodeStatus.Role.LEADING);
            assertThat(StoreContents.keysUpTo(node.store(), seed.lastRevision()))
                    .isEqualTo(StoreContents.keysUpTo(original, seed.lastRevision()));
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    @Tag("ci")
    void node_ofARelease_isReadAndRecovered_andStaysAsItIs(Recording recording) throws IOException {
        Path node = recording.unpack(directory).resolve("n2");
        Map<Path, String> before = sums(node);
        List<String> lines = new ArrayList<>();

        long revision = StoreVerifier.verify(node, _ -> {}).revision();
        assertThat(StoreDoctor.examine(node, false, lines::add).isSound()).isTrue();
        StoreDump.describe(node, lines::add);
        Recovered recovered = StoreRecovery.recover(node, directory.resolve("single"), _ -> {});

        assertThat(sums(node)).isEqualTo(before);
        assertThat(lines).anyMatch(line -> line.contains("note: term "));
        assertThat(recovered.lastRevision()).isEqualTo(revision);
        try (Store store = open(directory.resolve("single"))) {
            assertThat(store.get("kept").orElseThrow().value().text()).isEqualTo("last");
        }
    }

    private static Map<Path, String> sums(Path root) throws IOException {
        Map<Path, String> sums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                sums.put(file, Files.isDirectory(file) ? "" : Recording.sha256(Files.readAllBytes(file)));
            }
        }
        return sums;
    }

    private static Store open(Path data) {
        return Store.open(ports(LinuxDisk.at(data)), OPTIONS);
    }

    /// The clock stands still, so that no lease ends.
    private static StorePorts ports(Disk disk) {
        return new StorePorts(disk, new SimClock(), new SimRandomness(1), false);
    }
}
