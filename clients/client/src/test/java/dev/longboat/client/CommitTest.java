package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The results of a transaction are those that an embedded store gives.
final class CommitTest {
    private static final KeyRange FOLDER = KeyRange.prefix("f/");

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void previousValues_comeWhenAskedFor_alsoOfRangesAndNestedTransactions() {
        List.of("a", "b", "f/1", "f/2").forEach(key -> client.put(key, "old " + key));
        Transaction inner = Transaction.of(new Operation.Delete(FOLDER), Operation.delete("b"));

        List<OperationResult> results = client.commit(
                        Transaction.of(new Operation.Nested(inner), Operation.put("a", "new"))
                                .keepingPrevious())
                .results();

        assertThat(((OperationResult.Nested) results.getFirst()).results())
                .map(result -> ((OperationResult.Delete) result)
                        .previous().stream().map(pair -> pair.value().text()).toList())
                .containsExactly(List.of("old f/1", "old f/2"), List.of("old b"));
        assertThat(((OperationResult.Put) results.getLast()).previous().map(KeyValue::value))
                .contains(Value.of("old a"));
    }

    @Test
    void previousValues_thatWereNotAskedFor_throw() {
        client.put("f/1", "old");
        assertThatIllegalStateException().isThrownBy(client.put(Operation.put("f/1", "new"))::previous);

        var deleted = (OperationResult.Delete) client.commit(Transaction.of(new Operation.Delete(FOLDER)))
                .results()
                .getFirst();

        assertThat(deleted.keys()).isEqualTo(1);
        assertThatIllegalStateException().isThrownBy(deleted::previous);
    }

    @Test
    void changed_saysWhetherARevisionWasTaken() {
        Transaction clear = Transaction.of(new Operation.Nested(Transaction.of(new Operation.Delete(FOLDER))));
        Transaction put = Transaction.of(Operation.put("f/1", "v"));
        Transaction delete = Transaction.of(Operation.delete("f/1"));
        Transaction read = Transaction.of(Operation.get("f/1"));

        assertThat(List.of(clear, delete, put, read, clear, put, delete))
                .map(transaction -> client.commit(transaction).changed())
                .containsExactly(false, false, true, false, true, true, true);
    }

    @Test
    void ranges_areCompared_counted_andReadBackwards() {
        client.put("f/1", "v");
        long last = client.put("f/2", "v").revision();

        Commit commit = client.commit(
                Transaction.when(new Condition.Numeric(FOLDER, Condition.Field.REVISION, Condition.Is.LESS, last))
                        .otherwise(new Operation.Count(FOLDER), new Operation.Range(FOLDER, Order.DESCENDING, 1)));

        assertThat(commit.results())
                .containsExactly(
                        new OperationResult.Count(2),
                        new OperationResult.Range(List.of(client.get("f/2").orElseThrow()), true));
    }

    @ParameterizedTest
    @EnumSource(Condition.Is.class)
    void negativeOperand_isBelowEveryField(Condition.Is is) {
        assertThat(client.commit(Transaction.when(Condition.on("absent").lease(is, -1)))
                        .succeeded())
                .isEqualTo(is == Condition.Is.GREATER || is == Condition.Is.NOT_EQUAL);
    }
}
