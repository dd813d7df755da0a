package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.Commit;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.web.Turns;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/// Commits a transaction. Immutable; holds no state.
final class TransactionCall {
    private TransactionCall() {}

    /// What a transaction has done.
    ///
    /// @param succeeded whether its conditions held
    /// @param revision that of the change; empty if nothing changed (I5)
    /// @param results one for each operation that was run
    private record Outcome(boolean succeeded, Optional<Long> revision, Rows results) {}

    /// The result of a put.
    private record Stored(long version, Optional<Long> lease) {}

    /// The result of an increment.
    private record Added(long sum, long version, Optional<Long> lease) {}

    /// The result of a delete.
    private record Deleted(long deleted) {}

    /// The result of a get that has found its key. The key is left out, so the row is short.
    private record Found(
            boolean found,
            long revision,
            long version,
            Optional<Long> lease,
            long valueBytes,
            @JsonUnwrapped ShownValue content) {
        static Found of(KeyVersion version, ShownValue content) {
            Optional<Long> lease = Json.ifNotZero(version.lease());
            return new Found(true, version.revision(), version.version(), lease, version.valueBytes(), content);
        }
    }

    /// The result of a get that has not.
    private record Missing(boolean found) {}

    /// The room for values is taken beforehand, because what is committed must be answered.
    static Object commit(Question question) {
        Transaction transaction = TransactionBody.read(question);
        if (!TransactionBody.hasGet(transaction)) {
            return outcome(question.commit(transaction));
        }
        ConnectionBudget budget = question.budget();
        long reserved = Math.min(Turns.ANSWER_BYTES_MAX, budget.roomMax() / 8);
        if (!budget.tryTakeOnTop(reserved)) {
            throw new RefusedException(budget.refusal());
        }
        try {
            Commit commit = question.commit(transaction);
            return question.visitor().reading().take(() -> outcome(commit));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the client has left, or the server is stopping");
        } finally {
            budget.give(reserved);
        }
    }

    private static Outcome outcome(Commit commit) {
        ValueReading values = ValueReading.asked();
        Rows rows = Rows.main();
        for (OperationResult result : commit.results()) {
            switch (result) {
                case OperationResult.Put put ->
                    rows.end(new Stored(
                            put.written().version(),
                            Json.ifNotZero(put.written().lease())));
                case OperationResult.Increment(KeyVersion written, long sum) ->
                    rows.end(new Added(sum, written.version(), Json.ifNotZero(written.lease())));
                case OperationResult.Delete delete ->
                    rows.end(new Deleted(delete.previous().size()));
                case OperationResult.Get get ->
                    get.found().ifPresentOrElse(pair -> add(pair, values, rows), () -> rows.end(new Missing(false)));
                case OperationResult.Removed _,
                        OperationResult.Grant _,
                        OperationResult.Revoke _,
                        OperationResult.Range _,
                        OperationResult.Count _,
                        OperationResult.Nested _ -> throw new IllegalStateException("no body asks for " + result);
            }
        }
        return new Outcome(
                commit.succeeded(), commit.changed() ? Optional.of(commit.revision()) : Optional.empty(), rows);
    }

    private static void add(KeyValue pair, ValueReading values, Rows rows) {
        if (!rows.add(Found.of(pair.version(), values.read(pair)))) {
            rows.end(Found.of(pair.version(), ShownValue.OMITTED));
        }
    }
}
