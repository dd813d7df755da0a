package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.internal.lsm.TransactionBudget;
import org.junit.jupiter.api.Test;

/// Tests that transactions which only read cannot make a batch long, for which writers would wait.
final class BatchCostTest {
    private final TransactionBudget budget = new TransactionBudget(() -> {});

    @Test
    void manyCheapReads_fillABatch_butAsManyWritesDoNot() {
        repeat(200, () -> budget.write(20));
        assertThat(budget.isBatchFull()).isFalse();

        repeat(200, budget::lookUp);
        assertThat(budget.isBatchFull()).isTrue();
    }

    @Test
    void scansOfRangesThatTheIndexLacks_makeABatchCostly() {
        repeat(1, () -> budget.scanned(1000));
        assertThat(budget.isBatchCostly()).isFalse();

        repeat(1, () -> budget.scanned(1000));
        assertThat(budget.isBatchCostly()).isTrue();
    }

    private void repeat(int count, Runnable transaction) {
        for (int i = 0; i < count; i++) {
            budget.begin(TransactionBudget.Limit.SHORT);
            transaction.run();
            budget.end();
        }
    }
}
