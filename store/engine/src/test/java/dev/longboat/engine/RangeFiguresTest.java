package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.api.Tally;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How much a range holds is counted if it has few rows, and otherwise estimated from the indexes
/// of the tables and a sample.
final class RangeFiguresTest {
    private static final int KEYS = 20_000;
    private static final int BATCH = 1000;
    private static final double PERCENT = 15;

    private final Store store = Store.open(
            new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false),
            StoreOptions.defaults().toBuilder().memtableRowsMax(7000).build());

    @AfterEach
    void close() {
        store.close();
    }

    private static Key key(int number) {
        return Key.of("folder/%06d".formatted(number));
    }

    /// Puts every `step`th key.
    private void fill(int step, int valueBytes) {
        for (int from = 0; from < KEYS; from += BATCH * step) {
            List<Operation> puts = new ArrayList<>();
            for (int i = from; i < Math.min(KEYS, from + BATCH * step); i += step) {
                puts.add(new Operation.Put(key(i), NewValue.of(new byte[valueBytes])));
            }
            store.commit(Transaction.of(puts.toArray(Operation[]::new)));
        }
    }

    private static void assertEstimated(Snapshot snapshot, KeyRange range) {
        Tally exact = snapshot.tally(range, Long.MAX_VALUE);
        assertThat(exact.isExact()).isTrue();
        assertThat(exact.keys()).isEqualTo(snapshot.count(range)).isPositive();
        Tally estimate = snapshot.tally(range, 2000);
        assertThat(estimate.isExact()).isFalse();
        assertThat(estimate.keys()).isCloseTo(exact.keys(), withinPercentage(PERCENT));
        assertThat(estimate.valueBytes()).isCloseTo(exact.valueBytes(), withinPercentage(PERCENT));
    }

    /// Some keys have more versions than others, and a part of them is deleted in the end.
    @Test
    @Tag("ci")
    void estimates_areNear_nowAndInThePast() {
        fill(1, 20);
        fill(2, 30);
        long then = store.revision();
        fill(2, 40);
        fill(3, 10);
        store.sweep(KeyRange.between(key(KEYS / 2).bytes(), key(KEYS * 5 / 8).bytes()), new Sweep.Delete());
        store.put("other", "this is in another folder");
        KeyRange part = KeyRange.between(key(KEYS / 3).bytes(), key(KEYS).bytes());
        try (Snapshot now = store.snapshot();
                Snapshot past = store.snapshot(View.at(then))) {
            assertEstimated(now, KeyRange.all());
            assertEstimated(now, part);
            assertEstimated(past, KeyRange.all());
            assertEstimated(past, part);
        }
    }

    /// When only a few of today's keys existed, the rows of the others do not blur the estimate.
    @Test
    @Tag("ci")
    void estimateOfTheEarlyPast_isNearToo() {
        long then = store.revision() + 3;
        for (int i = 0; i < 3; i++) {
            fill(1, 20);
        }
        try (Snapshot past = store.snapshot(View.at(then))) {
            assertThat(past.tally(KeyRange.all(), Long.MAX_VALUE).keys()).isEqualTo(3 * BATCH);
            Tally estimate = past.tally(KeyRange.all(), 500);
            assertThat(estimate.isExact()).isFalse();
            assertThat(estimate.keys()).isCloseTo(3L * BATCH, withinPercentage(2 * PERCENT));
        }
    }

    @Test
    void rangeWithFewRows_isCounted_howeverLargeTheStore() {
        fill(1, 20);
        store.put(key(5), new byte[7]);
        KeyRange few = KeyRange.between(key(0).bytes(), key(10).bytes());
        try (Snapshot now = store.snapshot()) {
            assertThat(now.tally(few, 11)).isEqualTo(new Tally(10, 9 * 20 + 7, true));
            assertThat(now.tally(KeyRange.prefix("nothing"), 0)).isEqualTo(Tally.NONE);
            assertThat(now.tally(KeyRange.between("b", "a"), 0)).isEqualTo(Tally.NONE);
        }
    }
}
