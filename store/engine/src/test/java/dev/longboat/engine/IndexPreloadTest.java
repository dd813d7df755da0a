package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.index.LiveIndex;
import dev.longboat.engine.internal.index.Stretch;
import dev.longboat.engine.internal.read.IndexPreload;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The index learns of a drained queue that nobody has read, and of little else (E25). The queue
/// lies between two folders of live keys. Its puts and deletes are in different tables.
@Tag("ci")
final class IndexPreloadTest {
    private static final KeyRange QUEUE = KeyRange.prefix("queue/");
    private static final int JOBS = 12_000;
    private static final int LEFT = 20;

    private final SimDisk disk = new SimDisk();
    private Store store = open(false);

    private Store open(boolean threads) {
        StoreOptions options = StoreOptions.builder()
                .memoryBytes(256 << 20)
                .blockBytes(512)
                .zeroAheadBytes(0)
                .ballastBytes(0)
                .build();
        return Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(7), threads), options);
    }

    @BeforeEach
    void fill() throws IOException {
        put(keys("a/", 0, 1000));
        put(keys("z/", 0, 1000));
        put(jobs(0, JOBS));
        store.parts.flush();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void afterAStart_findsTheQueue_andKeepsNeitherItsBlocksNorItsNeighbours() throws IOException {
        drainAndRestart(false);
        IndexPreload preload = new IndexPreload(store.parts.reads());
        assertThat(isKnown(QUEUE)).isFalse();

        run(preload);

        assertThat(isKnown(QUEUE)).isTrue();
        assertThat(isKnown(KeyRange.prefix("a/8"))).isFalse();
        assertThat(isKnown(KeyRange.prefix("z/8"))).isFalse();
        assertThat(store.parts.blockCache().statistics().entries())
                .isLessThan(store.statistics().tableBytes() / 512 / 10);
        assertThat(list()).isEqualTo(jobs(0, LEFT));
    }

    @Test
    void whileTheQueueIsDrained_findsItByTheDeletes() {
        IndexPreload preload = new IndexPreload(store.parts.reads());
        run(preload);
        delete(jobs(JOBS / 2, JOBS));
        run(preload);
        assertThat(isKnown(QUEUE)).isFalse();

        delete(jobs(LEFT, JOBS / 2));
        run(preload);

        assertThat(isKnown(QUEUE)).isTrue();
        assertThat(list()).isEqualTo(jobs(0, LEFT));
    }

    @Test
    void deletesAmongLiveKeys_areNotAllFollowedUp() {
        List<Key> many = keys("m/", 0, 90_000);
        put(many);
        IndexPreload preload = new IndexPreload(store.parts.reads());
        run(preload);
        delete(IntStream.range(0, many.size() / 3)
                .mapToObj(i -> many.get(3 * i))
                .toList());

        int steps = 0;
        while (preload.step(Pace.FREE)) {
            steps++;
        }

        assertThat(steps).isBetween(1, many.size() / 3 / LiveIndex.DELETES_PER_SAMPLE);
    }

    @Test
    void writesBetweenItsSlices_areAllListed() throws IOException {
        drainAndRestart(false);
        IndexPreload preload = new IndexPreload(store.parts.reads());
        int first = 0;
        for (; preload.step(Pace.FREE); first++) {
            delete(jobs(first, first + 1));
            put(jobs(first + LEFT, first + LEFT + 1));
        }

        assertThat(isKnown(QUEUE)).isTrue();
        assertThat(list()).isEqualTo(jobs(first, first + LEFT));
    }

    @Test
    void failedRead_hidesNoKey() throws IOException {
        drainAndRestart(false);
        IndexPreload preload = new IndexPreload(store.parts.reads());
        disk.plan(Fault.nth(CallKind.READ, 200, FaultEffect.inputOutput()));

        run(preload);
        assertThat(isKnown(QUEUE)).isFalse();
        run(preload);

        assertThat(list()).isEqualTo(jobs(0, LEFT));
    }

    @Test
    void storeWithThreads_doesItByItself() throws IOException {
        drainAndRestart(true);

        await().until(() -> isKnown(QUEUE));

        assertThat(list()).isEqualTo(jobs(0, LEFT));
    }

    private void drainAndRestart(boolean threads) throws IOException {
        delete(jobs(LEFT, JOBS));
        store.parts.flush();
        store.close();
        store = open(threads);
    }

    private static void run(IndexPreload preload) {
        for (int steps = 0; preload.step(Pace.FREE); steps++) {
            assertThat(steps).isLessThan(10_000);
        }
    }

    private boolean isKnown(KeyRange range) {
        Stretch first =
                store.parts.state().liveIndex().count(range, new LiveIndex.AsOf(store.revision(), store.revision()));
        return first instanceof Stretch.Counted && first.range().equals(range);
    }

    private List<Key> list() {
        List<Key> found = new ArrayList<>();
        try (Snapshot now = store.snapshot();
                KeyCursor keys = now.keys(QUEUE, Order.ASCENDING)) {
            while (keys.next()) {
                found.add(keys.current().key());
            }
        }
        return found;
    }

    private static List<Key> jobs(int from, int to) {
        return keys("queue/", from, to);
    }

    private static List<Key> keys(String folder, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> Key.of(folder + Long.toHexString(new SplittableRandom(number).nextLong())))
                .sorted()
                .toList();
    }

    private void put(List<Key> keys) {
        commit(keys, key -> new Operation.Put(key, NewValue.of(new byte[1])));
    }

    private void delete(List<Key> keys) {
        commit(keys, key -> new Operation.Delete(KeyRange.only(key)));
    }

    private void commit(List<Key> keys, Function<Key, Operation> change) {
        keys.stream()
                .map(change)
                .gather(Gatherers.windowFixed(100))
                .forEach(batch -> store.commit(Transaction.of(batch.toArray(Operation[]::new))));
    }
}
