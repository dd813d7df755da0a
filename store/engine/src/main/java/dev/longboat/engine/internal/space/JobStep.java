package dev.longboat.engine.internal.space;

import dev.longboat.api.Keyspace;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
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

    /// It ends a claim. Whatever else it writes counts as the job's results.
    FINISH;

    /// Judges a transaction that has been evaluated.
    public static JobStep of(List<Effect> effects) {
        boolean isOnlyQueue = true;
        boolean hasClaim = false;
        int addedJobs = 0;
        for (Effect effect : effects) {
            byte[] key = effect.storedKey();
            if (StoredKeys.isOwn(key) || key[0] == Keyspace.SITES.id()) {
                continue; // These are rows of leases, and notes of a site.
            }
            if (WorkerKeys.isClaim(key)) {
                if (effect.change() instanceof Change.Delete) {
                    return FINISH;
                }
                hasClaim = true;
            } else if (WorkerKeys.isState(key)) {
                addedJobs += effect.keysDelta();
            } else {
                isOnlyQueue = false;
            }
        }
        boolean isOnlyNotes = effects.stream().allMatch(effect -> effect.storedKey()[0] == Keyspace.SITES.id());
        return hasClaim || (isOnlyQueue && addedJobs <= 0 && !isOnlyNotes) ? CLAIM : NONE;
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
