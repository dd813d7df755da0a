package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.server.config.ConfigException;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: lists of leases that wait for the leader leave readers to others. Method: three real nodes
/// with two readers each. A follower hears nothing once it has asked for a list.
final class LeaseListsTest {
    private final Map<NodeId, ServedNode> nodes = new ConcurrentHashMap<>();

    @BeforeEach
    void found(@TempDir Path root) throws IOException, ConfigException {
        Map<NodeId, Disk> disks = new LinkedHashMap<>();
        for (int i = 0; i < 3; i++) {
            LinuxDisk disk = LinuxDisk.at(root.resolve("node-" + i));
            disk.createRoot();
            disks.put(Node.prepare(disk, new SimRandomness(i)), disk);
        }
        Cluster cluster = new Cluster(new UUID(2, 0), List.copyOf(disks.keySet()));
        for (Map.Entry<NodeId, Disk> each : disks.entrySet()) {
            SimRandomness randomness = new SimRandomness(10 + nodes.size());
            nodes.put(each.getKey(), new ServedNode(cluster, each.getValue(), randomness, this::deliver, 2));
        }
        nodes.values().forEach(node -> node.access.whenCurrent().join());
    }

    private void deliver(NodeId to, byte[] letter) {
        Optional.ofNullable(nodes.get(to)).ifPresent(node -> node.receive(letter));
    }

    @AfterEach
    void closeAll() {
        nodes.values().forEach(ServedNode::close);
    }

    @Test
    @Tag("ci")
    void listsThatWaitForTheLeader_takeOneReaderAtMost() {
        ServedNode follower =
                nodes.values().stream().filter(node -> !node.leads()).findAny().orElseThrow();
        CompletableFuture<Void> arrived = new CompletableFuture<>();
        follower.threads.readers().execute(arrived::join);
        follower.threads.readers().execute(arrived::join);
        ListLeasesRequest request =
                ListLeasesRequest.newBuilder().setAfter(0x4c4c4c4c4c4c4c4cL).build();
        List<CompletableFuture<String>> lists = Stream.generate(
                        () -> follower.visit.ask(LongboatGrpc.getListLeasesMethod(), request))
                .limit(4)
                .toList();
        follower.visit
                .ask(ClusterGrpc.getDescribeMethod(), DescribeNodeRequest.getDefaultInstance())
                .join();
        follower.store().barrier().join(); // The lists have passed theirs by now.
        follower.stopClock();
        follower.holdAfter("LLLLLLLL");
        arrived.complete(null);
        await().until(follower::isHolding);

        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {}, follower.threads.readers());
        await().until(other::isDone);

        follower.release();
        assertThat(lists).allSatisfy(list -> assertThat(list.join()).endsWith("OK"));
    }
}
