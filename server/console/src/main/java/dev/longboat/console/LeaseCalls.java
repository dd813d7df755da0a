package dev.longboat.console;

import dev.longboat.access.SharedLeases;
import dev.longboat.api.Commit;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failures;
import dev.longboat.calls.LeaseIds;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.time.Duration;

/// Grants, renews and revokes leases. Immutable; holds no state.
final class LeaseCalls {
    private LeaseCalls() {}

    /// A lease that has its whole time to live ahead.
    private record Granted(long lease, long ttlMs) {}

    static Object grant(Question question) {
        long ttlMs = question.duration("ttl")
                .orElseThrow(() -> Json.malformed("the ttl is missing"))
                .toMillis();
        long lease = LeaseIds.draw(question.store());
        var _ = question.commit(Transaction.of(new Operation.Grant(lease, ttlMs)));
        return new Granted(lease, ttlMs);
    }

    static Object renew(Question question) {
        long lease = lease(question);
        Duration ttl = SharedLeases.await(
                        reader -> question.store().sharedLeases().renew(lease, reader))
                .orElseThrow(() -> new RefusedException(
                        ErrorReason.LEASE_NOT_FOUND, "there is no lease " + lease, "lease", lease));
        return new Granted(lease, ttl.toMillis());
    }

    /// What a revocation has done.
    ///
    /// @param keys how many keys it deleted
    private record Revocation(long keys) {}

    /// Revokes batch by batch. None ends a lease that has got the same id meanwhile.
    static Object revoke(Question question) {
        long keys = 0;
        for (long grantedBy = Long.MAX_VALUE; ; ) {
            Commit commit;
            try {
                commit = question.commit(
                        Transaction.of(new Operation.Revoke(lease(question), Operation.Revoke.KEYS_MAX, grantedBy)));
            } catch (RuntimeException e) {
                if (keys > 0 && Failures.ofWrite(e).reason() == ErrorReason.LEASE_NOT_FOUND) {
                    return new Revocation(keys); // Its time was up meanwhile, and the store has ended the rest.
                }
                throw e;
            }
            OperationResult.Revoke revoked =
                    (OperationResult.Revoke) commit.results().getFirst();
            keys += revoked.previous().size();
            grantedBy = commit.storeRevision();
            if (revoked.ended()) {
                return new Revocation(keys);
            }
        }
    }

    private static long lease(Question question) {
        return question.number("lease", 0, 1, Long.MAX_VALUE);
    }
}
