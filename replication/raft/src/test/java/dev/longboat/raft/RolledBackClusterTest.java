package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backs up the nodes of a cluster by turns, before and after all its disks are rolled back.
@Tag("ci")
final class RolledBackClusterTest {
    private final Map<NodeId, Node> nodes = new ConcurrentHashMap<>();
    private final Randomness randomness = new SimRandomness(21);
    private final List<Store> stores = new ArrayList<>();

    @TempDir
    private Path root;

    private record Ahead(Duration lead) implements Clock {
        @Override
        public long wallMillis() {
            return Clock.system().wallMillis() + lead.toMillis();
        }

        @Override
        public long monotonicNanos() {
            return Clock.system().monotonicNanos();
        }
    }

    @Test
    void noNodeReplacesABackupOfTheUndoneFuture_thoughThatPastIsTrimmed() throws IOException {
        Path backup = root.resolve("backup");
        start("live", 0, 1);
        stores.getFirst().backup(backup);
        stop();
        try (Stream<Path> files = Files.walk(root.resolve("live"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file, root.resolve("old").resolve(root.resolve("live").relativize(file)));
            }
        }
        start("live", 1, 1);
        trim();
        stores.forEach(store -> assertThat(store.backup(backup).revision()).isEqualTo(store.revision()));
        stop();

        start("old", 2, 10);
        stop();
        start("old", 3, 2);
        trim();

        stores.forEach(
                store -> assertThatThrownBy(() -> store.backup(backup)).hasMessageContaining("may lack changes"));
    }

    private void start(String folder, int hour, int puts) throws IOException {
        Map<NodeId, Disk> disks = new LinkedHashMap<>();
        for (int i = 0; i < 3; i++) {
            LinuxDisk disk = LinuxDisk.at(root.resolve(folder + "/" + i));
            disk.createRoot();
            disks.put(Node.prepare(disk, randomness), disk);
        }
        Cluster cluster = new Cluster(new UUID(2, 1), List.copyOf(disks.keySet()));
        Clock clock = new Ahead(Duration.ofHours(hour));
        long startMillis = clock.wallMillis();
        Network network =
                (to, envelope) -> Optional.ofNullable(nodes.get(to)).ifPresent(node -> node.receive(envelope));
        for (Disk disk : disks.values()) {
            Node node = Node.open(
                    cluster, new NodePorts(disk, clock, randomness, network), NodeOptions.of(StoreOptions.tiny()));
            nodes.put(node.id(), node);
            stores.add(node.store());
        }
        for (int i = 0; i < puts; i++) {
            eventually(() -> stores.getFirst().put("key", folder).revision() > 0);
        }
        stores.forEach(store -> eventually(() -> new StoreImages(store.core()).noteStart(startMillis)));
    }

    private void trim() {
        stores.getFirst().trimTo(stores.getFirst().revision());
        for (Store store : stores) {
            store.barrier().join();
            store.space().vacuum().join();
        }
    }

    private static void eventually(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(HangTimeout.DURATION)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(condition);
    }

    @AfterEach
    void stop() {
        nodes.values().forEach(Node::close);
        nodes.clear();
        stores.clear();
    }
}
