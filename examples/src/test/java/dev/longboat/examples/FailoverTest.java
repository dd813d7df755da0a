package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Session;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.FaultyProxy;
import dev.longboat.rig.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program on three real nodes notices neither a dead leader nor a bad network (K7, K18).
final class FailoverTest {
    private static final int THREADS = 8;
    private static final Duration HANG = Duration.ofMinutes(5);

    /// How soon a cluster answers again depends on the machine, so the benchmarks measure that.
    private static final ClientOptions PATIENT =
            ClientOptions.DEFAULTS.deadline(HANG).idleDeadline(HANG);

    @TempDir
    private Path directory;

    private Cluster found() throws IOException {
        Cluster cluster =
                Cluster.found(directory, SerializableClusterTest.launcher(directory, "dev.longboat.server.LbServer"));
        awaitLeader(cluster);
        return cluster;
    }

    private static Node awaitLeader(Cluster cluster) throws IOException {
        await().atMost(HANG)
                .until(() ->
                        cluster.nodes().stream().allMatch(node -> node.state().getTakesWriteIds()));
        return cluster.awaitWhole();
    }

    /// One cluster serves all checks, because its start takes most of the time.
    @Test
    @Tag("ci")
    void watchesMissNothing_andWritesHappenOnce() throws Exception {
        try (Cluster cluster = found()) {
            watchAtEveryNode(cluster);
            writeThroughFaultyProxies(cluster);
            incrementThroughKills(cluster, 2);
        }
    }

    @Test
    @Tag("long")
    void eightThreads_incrementThroughTwentyKillsOfTheLeader_withoutAnException() throws Exception {
        try (Cluster cluster = found()) {
            incrementThroughKills(cluster, 20);
        }
    }

    private static void watchAtEveryNode(Cluster cluster) {
        try (LongboatClient writer = LongboatClient.connect(cluster.endpoints(), PATIENT)) {
            watchNextPuts(writer, writer);
            for (Node node : cluster.nodes()) {
                try (LongboatClient watcher = LongboatClient.connect(node.endpoint(), PATIENT)) {
                    watchNextPuts(watcher, writer);
                }
            }
        }
    }

    private static void watchNextPuts(LongboatClient watcher, LongboatClient writer) {
        for (int i = 0; i < 25; i++) {
            try (Watch watch = watcher.watch(WatchQuery.key("watched"))) {
                long revision = writer.put("watched", "").revision();
                WatchBatch batch = watch.next();
                while (batch.revision() < revision) {
                    batch = watch.next();
                }
                assertThat(batch.events()).extracting(WatchEvent::revision).containsExactly(revision);
            }
        }
    }

    private static void writeThroughFaultyProxies(Cluster cluster) throws IOException {
        Node leader = cluster.awaitWhole();
        try (FaultyProxy toLeader = new FaultyProxy(leader.endpoint(), 4, 1);
                FaultyProxy toFollower =
                        new FaultyProxy(cluster.others(leader).getFirst().endpoint(), 4, 2);
                LongboatClient one = LongboatClient.connect(toFollower.endpoint(), PATIENT);
                LongboatClient both =
                        LongboatClient.connect(toLeader.endpoint() + "," + toFollower.endpoint(), PATIENT)) {
            writeByCalls(one, Key.of("one"));
            writeByCalls(both, Key.of("both"));
            writeByStreams(both, Key.of("streams"));
            assertThat(List.of(toLeader.faults(), toFollower.faults())).allMatch(faults -> faults > 0);
        }
    }

    /// Each result shows that the writes before it were applied once.
    private static void writeByCalls(LongboatClient client, Key key) {
        for (int i = 0; i < 12; i++) {
            Value value = Value.of("value " + i);
            assertThat(client.put(key, value).version()).isEqualTo(1);
            OperationResult.Put second = (OperationResult.Put) client.commitAsync(
                            Transaction.of(Operation.put(key, Value.EMPTY)).keepingPrevious())
                    .join()
                    .results()
                    .getFirst();
            assertThat(second.previous().map(KeyValue::value)).contains(value);
            Transaction third = Transaction.when(Condition.on(key).version(Condition.Is.EQUAL, 2))
                    .then(Operation.put(key, value));
            assertThat(client.commit(third).succeeded()).isTrue();
            assertThat(client.delete(key)).isTrue();
        }
    }

    private static void writeByStreams(LongboatClient client, Key key) {
        List<Long> versions = new ArrayList<>();
        try (Session session = client.session()) {
            for (int i = 0; i < 10; i++) {
                List.of(session.put(key, Value.EMPTY), session.put(key, Value.EMPTY))
                        .forEach(put -> versions.add(put.join().written().version()));
                versions.add(
                        client.put(key, Value.wrap(new byte[(1 << 20) + 1])).version());
            }
        }
        assertThat(versions).isEqualTo(LongStream.rangeClosed(1, 30).boxed().toList());
    }

    private static void incrementThroughKills(Cluster cluster, int kills) throws Exception {
        AtomicLong done = new AtomicLong();
        AtomicBoolean isOver = new AtomicBoolean();
        try (LongboatClient client = LongboatClient.connect(cluster.endpoints(), PATIENT);
                ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                String counter = "counter/" + i / 2;
                workers.add(threads.submit(() -> {
                    while (!isOver.get()) {
                        client.increment(counter, 1);
                        done.incrementAndGet();
                    }
                }));
            }
            try {
                for (int i = 0; i < kills; i++) {
                    Node leader = awaitLeader(cluster);
                    awaitProgress(done, workers);
                    leader.process().kill();
                    awaitProgress(done, workers);
                    leader.start();
                }
            } finally {
                isOver.set(true);
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
            assertThat(client.prefix("counter/").stream()
                            .mapToLong(pair -> Long.parseLong(pair.value().text()))
                            .sum())
                    .isEqualTo(done.get());
        }
    }

    private static void awaitProgress(AtomicLong done, List<Future<?>> workers) {
        long wanted = done.get() + 4 * THREADS;
        await().atMost(HANG)
                .until(() -> done.get() >= wanted || workers.stream().anyMatch(Future::isDone));
    }
}
