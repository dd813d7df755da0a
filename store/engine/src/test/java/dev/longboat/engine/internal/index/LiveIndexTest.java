package dev.longboat.engine.internal.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares all that the index says with the keys of each revision, while commits, scans that stop
/// early, splits, joins and evictions follow each other at random.
final class LiveIndexTest {
    private static final int KEYS = 600;

    /// The live keys of each revision.
    private final List<BitSet> revisions = new ArrayList<>(List.of(new BitSet()));

    private List<Key> keys = List.of();
    private SplittableRandom random = new SplittableRandom(0);
    private LiveIndex index = new LiveIndex(0, 0);
    private int answers;

    @ParameterizedTest(name = "seed {0}, {1} bytes, keys padded by {2}")
    @CsvSource({
        "1,8000,0",
        "2,30000,0",
        "3,60000,300",
        "4,200000,300",
        "5,4000000,300",
        "6,400000,3000",
        "7,9000000,3000"
    })
    void everyAnswer_isThatOfItsRevision_withinTheBudget(long seed, long bytesMax, int padding) {
        random = new SplittableRandom(seed);
        index = new LiveIndex(bytesMax, 0);
        keys = IntStream.rangeClosed(0, KEYS)
                .mapToObj(i -> Key.of("%04d".formatted(i) + "x".repeat(padding)))
                .toList();
        for (int step = 0; step < 1500; step++) {
            commit();
            read();
            assertThat(index.bytes()).isLessThanOrEqualTo(bytesMax);
        }
        assertThat(answers).isGreaterThan(300);
    }

    private void commit() {
        BitSet alive = (BitSet) revisions.getLast().clone();
        Moment at = new Moment(revisions.size(), 0, 1, 1, 0, 0);
        boolean creates = random.nextBoolean();
        Change change = creates ? new Change.Put(at, 1, 1, 0, new Stored.Inline(new byte[0])) : new Change.Delete(at);
        int from = random.nextInt(KEYS);
        int to = Math.min(KEYS, from + random.nextInt(random.nextInt(20) == 0 ? 300 : 6));
        for (int i = from; i < to; i++) {
            if (alive.get(i) != creates) {
                alive.flip(i);
                index.apply(Effect.of(keys.get(i), change, creates ? 1 : -1));
            }
        }
        revisions.add(alive);
    }

    private void read() {
        int newest = revisions.size() - 1;
        int revision = Math.max(0, newest - random.nextInt(1 << random.nextInt(7)));
        LiveIndex.AsOf asOf = new LiveIndex.AsOf(revision, newest);
        boolean counts = random.nextBoolean();
        Order order = counts || random.nextBoolean() ? Order.ASCENDING : Order.DESCENDING;
        int from = random.nextInt(KEYS);
        KeyRange rest = KeyRange.between(
                keys.get(from).bytes(), keys.get(random.nextInt(from, KEYS) + 1).bytes());
        while (!rest.isEmpty()) {
            Stretch stretch =
                    counts ? index.count(rest, asOf) : index.keys(rest, order, asOf, 1 + random.nextInt(KEYS));
            byte[] end = order == Order.ASCENDING
                    ? stretch.range().storedTo()
                    : stretch.range().storedFrom();
            assertThat(stretch.range()).isEqualTo(Stretch.before(end, rest, order));
            assertThat(rest.contains(stretch.range()) && !stretch.range().isEmpty())
                    .isTrue();
            check(stretch, order, asOf);
            rest = Stretch.behind(stretch.range(), rest, order);
        }
    }

    private void check(Stretch stretch, Order order, LiveIndex.AsOf asOf) {
        BitSet alive = revisions.get((int) asOf.revision());
        List<Key> expected = LiveIndex.inOrder(
                alive.stream()
                        .mapToObj(keys::get)
                        .filter(stretch.range()::contains)
                        .toList(),
                order);
        answers += stretch instanceof Stretch.Unknown ? 0 : 1;
        switch (stretch) {
            case Stretch.Listed listed ->
                assertThat(listed.keys().stream().map(Key::ofStored).toList()).isEqualTo(expected);
            case Stretch.Counted counted -> assertThat(counted.count()).isEqualTo(expected.size());
            case Stretch.Unknown unknown -> scan(new ScanReport(index, unknown, order, asOf), expected);
        }
    }

    private void scan(ScanReport report, List<Key> found) {
        try (report) {
            int rowsEach = 1 << random.nextInt(12);
            for (Key key : found) {
                report.passed(key.stored(), true, rowsEach);
                if (random.nextInt(50) == 0) {
                    commit();
                } else if (random.nextInt(100) == 0) {
                    return;
                }
            }
            report.reachedEnd();
        }
    }
}
