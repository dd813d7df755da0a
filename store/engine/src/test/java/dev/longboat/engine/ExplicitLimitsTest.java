package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.MemoryDisk;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The store adapts only limits that a program has left open. One that it has set is kept, even if
/// it has the value of the default.
final class ExplicitLimitsTest {
    private static final StoreOptions DEFAULTS = StoreOptions.inMemory();

    private final SimClock clock = new SimClock();

    @Test
    @Tag("ci")
    void rowLimit_ifSet_isNotCutShortByTransactions() {
        assertThat(tablesAfterSinglePuts(options -> options)).isOne();
        assertThat(tablesAfterSinglePuts(options -> options.memtableRowsMax(DEFAULTS.memtableRowsMax())))
                .isZero();
    }

    @Test
    void fanIn_ifSet_holdsInABurstToo() {
        assertThat(mergesInABurst(options -> options)).isZero();
        assertThat(mergesInABurst(options -> options.mergeFanIn(DEFAULTS.mergeFanIn())))
                .isPositive();
    }

    private int tablesAfterSinglePuts(UnaryOperator<StoreOptions.Builder> choice) {
        try (Store store = open(choice.apply(DEFAULTS.toBuilder()))) {
            for (int i = 0; i < 33_000; i++) {
                store.put("k" + i, "v");
            }
            return store.statistics().tables();
        }
    }

    private long mergesInABurst(UnaryOperator<StoreOptions.Builder> choice) {
        try (Store store = open(choice.apply(DEFAULTS.toBuilder().memtableRowsMax(5000)))) {
            for (int batch = 0; batch < 6; batch++) {
                Operation[] puts = new Operation[5000];
                String prefix = batch + "/";
                Arrays.setAll(puts, i -> Operation.put(prefix + i, "v"));
                var _ = store.commit(Transaction.of(puts));
                clock.advance(Duration.ofMillis(200));
            }
            return store.statistics().compactions();
        }
    }

    private Store open(StoreOptions.Builder options) {
        return Store.open(new StorePorts(new MemoryDisk(), clock, new SimRandomness(7), false), options.build());
    }
}
