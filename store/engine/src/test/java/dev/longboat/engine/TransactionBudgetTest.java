package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the cost of one transaction for all writers is limited, and that the limit holds
/// while the transaction is evaluated (E15).
final class TransactionBudgetTest {
    private static final Key KEY = Key.of("key");

    /// Reading a value of almost 4,096 bytes this many times is more than a transaction may do.
    private static final int LOOKS = 9000;

    private final Store store = Store.open(
            new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false),
            StoreOptions.tiny().withMemoryBytes(8 << 20));

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    @Tag("ci")
    void comparingTooManyKeys_isRefusedWithNothingDone_andSaysWhatToDo() {
        fill(3000);
        long revision = store.revision();
        Condition all = new Condition.Numeric(KeyRange.all(), Condition.Field.VERSION, Condition.Is.EQUAL, 1);
        List<Operation> put = List.of(new Operation.Put(KEY, NewValue.of(new byte[1])));

        assertThatThrownBy(() -> store.commit(new Transaction(Collections.nCopies(100, all), put, put)))
                .isInstanceOfSatisfying(
                        InvalidRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(InvalidRequestException.Reason.TRANSACTION_TOO_LARGE))
                .hasMessageContainingAll("250000 rows", "Sweep");

        assertThat(store.revision()).isEqualTo(revision);
        assertThat(holds(all, 50)).isTrue();
    }

    @Test
    void count_isNotChargedForEachKey() {
        fill(3000);
        List<Operation> counts = Collections.nCopies(100, new Operation.Count(KeyRange.all()));

        assertThat(store.commit(Transaction.of(counts.toArray(Operation[]::new)))
                        .results())
                .containsOnly(new OperationResult.Count(3000));
    }

    /// A transaction that contains another one many times takes little memory, but would take a
    /// very long time.
    @Test
    void nestedTransactionsWithoutEnd_areRefused() {
        Transaction inner = Transaction.of(Collections.nCopies(1000, new Operation.Count(KeyRange.only(KEY)))
                .toArray(Operation[]::new));
        Transaction middle = Transaction.of(
                Collections.nCopies(1000, new Operation.Nested(inner)).toArray(Operation[]::new));

        assertThatThrownBy(() -> store.commit(middle))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("250000 rows");
    }

    @Test
    void valueOfAnotherLength_isToldApart_withoutReadingIt() {
        store.put(KEY, new byte[4000]);
        assertThat(holds(Condition.on(KEY).value(Condition.Is.EQUAL, new byte[3999])))
                .isFalse();
        assertThat(holds(compared(Condition.Is.NOT_EQUAL, new byte[4001]))).isTrue();

        assertThatThrownBy(() -> holds(Condition.on(KEY).value(Condition.Is.EQUAL, new byte[4000])))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("compares more than 33554432 bytes");
    }

    /// The value lies in five pieces, and the first one decides.
    @Test
    void orderOfALongValue_isToldByItsFirstPieces() {
        byte[] value = new byte[20_000];
        Arrays.fill(value, (byte) 5);
        store.put(KEY, value);
        byte[] lower = value.clone();
        lower[10] = 4;
        for (byte[] operand : List.of(new byte[] {4}, new byte[] {5, 5, 5}, new byte[0], lower)) {
            assertThat(holds(compared(Condition.Is.GREATER, operand), 5000)).isTrue();
            assertThat(holds(compared(Condition.Is.LESS, operand), 5000)).isFalse();
        }
        assertThat(holds(compared(Condition.Is.LESS, Arrays.copyOf(value, 20_001)), 1))
                .isTrue();
        assertThat(holds(Condition.on(KEY).value(Condition.Is.EQUAL, value), 1)).isTrue();
    }

    /// Versions that were removed together are skipped together, so that neither a read nor the
    /// next put goes through all of them.
    @Test
    void keyWithAPurgedPast_isTrimmedAndErased_atTheCostOfWhatIsLeft() {
        List<Long> revisions = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            revisions.add(store.put(KEY, new byte[0]).revision());
        }
        store.commit(Transaction.of(new Operation.Purge(KeyRange.only(KEY))));
        long left = store.put(KEY, new byte[1]).revision();
        Operation.Erase gone = new Operation.Erase(KEY, revisions.getFirst());

        assertThat(store.commit(Transaction.of(Collections.nCopies(1000, gone).toArray(Operation[]::new)))
                        .changed())
                .isFalse();
        assertThat(store.get(KEY).orElseThrow().version().revision()).isEqualTo(left);
    }

    private boolean holds(Condition condition) {
        return holds(condition, LOOKS);
    }

    private boolean holds(Condition condition, int times) {
        return store.commit(new Transaction(Collections.nCopies(times, condition), List.of(), List.of()))
                .succeeded();
    }

    private static Condition compared(Condition.Is relation, byte[] operand) {
        return new Condition.Content(KeyRange.only(KEY), relation, operand);
    }

    private void fill(int keys) {
        List<Operation> puts = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            puts.add(new Operation.Put(Key.of("k" + i), NewValue.of(new byte[1])));
            if (puts.size() == 100) {
                store.commit(Transaction.of(puts.toArray(Operation[]::new)));
                puts.clear();
            }
        }
    }
}
