package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.Commit;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.web.Turns;
import dev.longboat.web.Visitor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/// Commits a transaction. Immutable; holds no state.
final class TransactionCall {
    private static final System.Logger LOGGER = System.getLogger(TransactionCall.class.getName());

    private TransactionCall() {}

    /// What a transaction has done.
    ///
    /// @param succeeded whether its conditions held
    /// @param revision that of the change; empty if nothing changed (I5)
    /// @param results one for each operation that was run
    private record Outcome(boolean succeeded, Optional<Long> revision, Optional<List<String>> warnings, Rows results) {}

    /// The result of a put.
    private record Stored(long version, Optional<Long> lease) {}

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
            return new Found(
                    true, version.revision(), version.version(), leaseOf(version), version.valueBytes(), content);
        }
    }

    /// The result of a get that has not.
    private record Missing(boolean found) {}

    /// The room for values is taken beforehand, because what is committed must be answered.
    static Object commit(Question question) {
        Transaction transaction = TransactionBody.read(question);
        if (!TransactionBody.hasGet(transaction)) {
            Commit commit = question.commit(transaction);
            return outcome(commit, warnings(question, transaction, commit));
        }
        Visitor visitor = question.request().visitor();
        ConnectionBudget budget = visitor.connectionBudget();
        long reserved = Math.min(Turns.ANSWER_BYTES_MAX, budget.roomMax() / 8);
        if (!budget.tryTake(reserved)) {
            throw new RefusedException(budget.refusal());
        }
        try {
            Commit commit = question.commit(transaction);
            Optional<List<String>> warnings = warnings(question, transaction, commit);
            return visitor.reading().take(() -> outcome(commit, warnings));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the client has left, or the server is stopping");
        } finally {
            budget.give(reserved);
        }
    }

    /// Tells the caller and the log of a delete with an empty prefix, which often comes from a
    /// variable that is not set.
    private static Optional<List<String>> warnings(Question question, Transaction transaction, Commit commit) {
        List<Operation> done = commit.succeeded() ? transaction.then() : transaction.otherwise();
        if (!done.contains(new Operation.Delete(KeyRange.prefix("")))) {
            return Optional.empty();
        }
        String warning = "a delete with an empty prefix has deleted every key";
        if (commit.changed()) {
            warning += "; an undo of revision " + commit.revision() + " brings back those without a time to live";
            String user = question.store().principal().name();
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "POST /transaction" + (user.isEmpty() ? "" : " by " + user) + ": " + warning);
        }
        return Optional.of(List.of(warning));
    }

    private static Outcome outcome(Commit commit, Optional<List<String>> warnings) {
        ValueReading values = ValueReading.asked();
        Rows rows = Rows.main();
        for (OperationResult result : commit.results()) {
            switch (result) {
                case OperationResult.Put put ->
                    rows.end(new Stored(put.written().version(), leaseOf(put.written())));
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
                commit.succeeded(),
                commit.changed() ? Optional.of(commit.revision()) : Optional.empty(),
                warnings,
                rows);
    }

    private static void add(KeyValue pair, ValueReading values, Rows rows) {
        if (!rows.add(Found.of(pair.version(), values.read(pair)))) {
            rows.end(Found.of(pair.version(), ShownValue.OMITTED));
        }
    }

    private static Optional<Long> leaseOf(KeyVersion version) {
        return Json.ifNotZero(version.lease());
    }
}
