package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests nodes with their own threads, on real files and clocks. Messages go straight to their
/// receivers.
final class NodeTest {
    private static final NodeOptions OPTIONS = new NodeOptions(StoreOptions.tiny(), 16 << 10, 16 << 10);

    private final Randomness randomness = new SimRandomness(20);
    private final Map<NodeId, Disk> disks = new HashMap<>();
    private final Map<NodeId, Node> nodes = new ConcurrentHashMap<>();
    private final Path root;
    private final Cluster cluster;

    NodeTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.cluster = new Cluster(new UUID(2, 0), List.of(prepare(), prepare(), prepare()));
    }

    @AfterEach
    void closeAll() {
        nodes.values().forEach(Node::close);
        nodes.values().forEach(node -> assertThat(node.ended()).isCompleted());
    }

    @Test
    @Tag("ci")
    void writesOfManyThreads_outliveTheirLeader_andReachANewNode() throws IOException {
        for (NodeId founder : cluster.founders()) {
            open(founder);
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            CompletableFuture.allOf(IntStream.range(0, 80)
                            .mapToObj(i -> CompletableFuture.runAsync(() -> put(i), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
        Node first = atLeader(node -> node);
        first.close();
        put(80);
        Node fresh = open(prepare());
        reform(new Reform.Add(fresh.id()), members -> members.learners().contains(fresh.id()));
        reform(new Reform.Promote(fresh.id()), members -> members.voters().contains(fresh.id()));
        open(first.id());

        for (Node node : nodes.values()) {
            eventually(() -> {
                for (int i = 0; i <= 80; i++) {
                    assertThat(node.store().get("key/" + i).map(found -> Values.nameOf(found.value())))
                            .contains(value(i));
                }
                return Optional.of(node);
            });
        }
        assertThat(disk(fresh.id()).list("")).doesNotContain("store-1");
    }

    @Test
    @Tag("ci")
    void nodeWithoutAMajority_refusesChanges_asNotDone() throws IOException {
        Node node = open(cluster.founders().getFirst());

        assertThatThrownBy(() -> node.store().put("key", "value"))
                .isInstanceOfSatisfying(
                        NotLeadingException.class,
                        refusal -> assertThat(refusal.perhapsDone()).isFalse());
        assertThat(node.reform(new Reform.Add(new NodeId(7))).join()).isInstanceOf(Reform.Outcome.Refused.class);
    }

    @Test
    void letter_inTheNameOfAnotherNode_isDropped() throws IOException {
        Node node = open(cluster.founders().getFirst());
        NodeId sender = cluster.founders().get(1);
        Function<Integer, byte[]> voteRequest = term -> MessageCodec.encode(new Envelope(
                cluster.id(), sender, node.id(), new Message.RequestVote(term, EntryId.NONE, false, true)));

        node.receive(cluster.founders().get(2), voteRequest.apply(9));
        node.receive(sender, voteRequest.apply(5));

        Awaitility.await().until(() -> node.status().term() > 0);
        assertThat(node.status().term()).isEqualTo(5);
    }

    @Test
    @Tag("ci")
    void reform_thatWouldLoseTheMajorityOrTheLeader_isRefused() throws IOException {
        NodeId one = open(cluster.founders().get(0)).id();
        NodeId other = open(cluster.founders().get(1)).id();
        NodeId absent = cluster.founders().get(2);
        NodeId learner = prepare();
        reform(new Reform.Add(learner), members -> members.learners().contains(learner));

        awaitRefusal(Reform.Remove::new, " leads");
        awaitRefusal(leader -> new Reform.Remove(leader.equals(one) ? other : one), "no majority would answer");
        awaitRefusal(_ -> new Reform.Promote(learner), "has not caught up");
        awaitRefusal(_ -> new Reform.HandOver(absent), "has not caught up");
        awaitRefusal(_ -> new Reform.HandOver(learner), "is no voter");
    }

    @Test
    void replica_isNotOpenedAlone() throws IOException {
        Node node = open(cluster.founders().getFirst());
        node.close();

        for (Disk disk : List.of(disk(node.id()), new Subtree(disk(node.id()), "store-1"))) {
            assertThatThrownBy(
                            () -> Store.open(new StorePorts(disk, new SimClock(), randomness, false), OPTIONS.store()))
                    .isInstanceOf(StoreFormatException.class);
        }
    }

    /// Shows RA5.
    @Test
    void directory_ofAnotherCluster_orWithoutItsStoreOrItsVote_isRefused() throws IOException {
        NodeId id = cluster.founders().getFirst();
        open(id).close();

        assertThatThrownBy(() -> Node.open(new Cluster(cluster.id(), List.of(id)), ports(id), OPTIONS))
                .isInstanceOf(ForeignFormatException.class);
        disk(id).delete("store-1/IDENTITY");
        assertThatThrownBy(() -> open(id)).hasMessageContaining("the store is gone");
        disk(id).delete(NodeFile.NAME);
        assertThatThrownBy(() -> open(id)).hasMessageContaining("neither empty nor");
    }

    private NodeId prepare() throws IOException {
        LinuxDisk disk = LinuxDisk.at(root.resolve("node-" + disks.size()));
        disk.createRoot();
        NodeId id = Node.prepare(disk, randomness);
        disks.put(id, disk);
        return id;
    }

    private Disk disk(NodeId id) {
        return Objects.requireNonNull(disks.get(id));
    }

    private NodePorts ports(NodeId id) {
        return new NodePorts(
                disk(id),
                Clock.system(),
                randomness,
                (to, envelope) -> Optional.ofNullable(nodes.get(to)).ifPresent(node -> node.receive(envelope)));
    }

    private Node open(NodeId id) throws IOException {
        Node node = Node.open(cluster, ports(id), OPTIONS);
        nodes.put(id, node);
        return node;
    }

    private static String value(int number) {
        return number + "x" + (number % 10 == 0 ? 20_000 : 100);
    }

    private void put(int number) {
        atLeader(node -> node.store().put(Key.of("key/" + number), Values.of(value(number))));
    }

    private void reform(Reform reform, Predicate<Members> isMade) {
        eventually(() -> leader().map(node -> {
                    node.reform(reform).join();
                    return node.status().members();
                })
                .filter(isMade));
    }

    private void awaitRefusal(Function<NodeId, Reform> ofLeader, String reason) {
        eventually(() -> leader().map(
                        node -> node.reform(ofLeader.apply(node.id())).join())
                .filter(outcome -> outcome instanceof Reform.Outcome.Refused(var told) && told.endsWith(reason)));
    }

    private Optional<Node> leader() {
        return nodes.values().stream()
                .filter(node -> node.status().role() == NodeStatus.Role.LEADING)
                .findAny();
    }

    private <T> T atLeader(Function<Node, T> call) {
        return eventually(() -> leader().map(call));
    }

    /// Tries until there is a result, because a busy machine may cause an election at any time.
    private static <T> T eventually(Supplier<Optional<T>> attempt) {
        return Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsMatching(e -> e instanceof NotLeadingException || e instanceof StoreClosedException)
                .until(attempt::get, Optional::isPresent)
                .orElseThrow();
    }
}
