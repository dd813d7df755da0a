package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.engine.internal.lsm.TransactionBudget;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"1000, 0", "0, 12000"})
    void longSlice_leavesRoomInTheBatchForOthers_butTwoFillIt(int yields, int liveKeys) {
        for (boolean isSecond : new boolean[] {false, true}) {
            budget.begin(TransactionBudget.Limit.WHOLE);
            budget.slice(yields);
            IntStream.range(0, liveKeys).forEach(_ -> budget.meet(10));
            assertThatThrownBy(() -> budget.scanned(1L << 50)).isInstanceOf(TransactionBudget.YieldException.class);
            budget.end();
            assertThat(budget.isBatchFull()).isEqualTo(isSecond);
        }
    }

    private void repeat(int count, Runnable transaction) {
        for (int i = 0; i < count; i++) {
            budget.begin(TransactionBudget.Limit.SHORT);
            transaction.run();
            budget.end();
        }
    }
}
