package dev.longboat.engine.internal.space;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.optimistic.WorkerKeys;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.StoredKeys;
import java.util.List;

/// What a write does for the jobs of a queue, and so how much of the [Quota]'s reserve it may use.
/// Immutable.
public enum JobStep {
    /// Nothing. This includes adding a job.
    NONE,

    /// It claims a job, changes only the state of one, or grants a lease, which a claim needs.
    CLAIM,

    /// It ends claims, and makes none. Whatever else it writes counts as the job's results.
    FINISH;

    /// Judges a transaction that has been evaluated.
    public static JobStep of(List<Effect> effects) {
        List<Effect> onKeys = effects.stream()
                .filter(it -> it.storedKey()[0] == Keyspace.DATA.id())
                .toList();
        if (onKeys.isEmpty()) {
            return effects.stream().allMatch(it -> StoredKeys.isOwn(it.storedKey())) ? CLAIM : NONE;
        }
        List<Effect> claims =
                onKeys.stream().filter(it -> WorkerKeys.isClaim(it.storedKey())).toList();
        if (claims.isEmpty()) {
            return onKeys.stream().allMatch(it -> WorkerKeys.isState(it.storedKey())) ? CLAIM : NONE;
        }
        return claims.stream().allMatch(it -> it.change() instanceof Change.Delete) ? FINISH : CLAIM;
    }

    /// Judges a transaction whose large values go ahead of its evaluation.
    public static JobStep expectedOf(Transaction transaction) {
        return transaction.then().stream().anyMatch(JobStep::endsClaim) ? FINISH : NONE;
    }

    private static boolean endsClaim(Operation operation) {
        return operation instanceof Operation.Nested nested
                ? expectedOf(nested.transaction()) == FINISH
                : operation instanceof Operation.Delete delete
                        && WorkerKeys.isClaim(delete.keys().storedFrom());
    }
}
