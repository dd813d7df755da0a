package dev.longboat.console;

import dev.longboat.api.Commit;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failure;
import dev.longboat.calls.LeaseIds;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.Optional;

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
        Duration ttl = question.store()
                .renewAsync(lease)
                .join()
                .orElseThrow(() -> new RefusedException(
                        Failure.of(ErrorReason.LEASE_NOT_FOUND, "there is no lease " + lease, "lease", lease)));
        return new Granted(lease, ttl.toMillis());
    }

    /// What a revocation has done.
    ///
    /// @param keys how many keys it deleted
    /// @param more true if the lease goes on, because it has more keys than one revocation deletes
    private record Revocation(long keys, Optional<Boolean> more) {}

    static Object revoke(Question question) {
        Commit commit = question.commit(Transaction.of(new Operation.Revoke(lease(question))));
        OperationResult.Revoke revoked =
                (OperationResult.Revoke) commit.results().getFirst();
        return new Revocation(revoked.previous().size(), Json.ifTrue(!revoked.ended()));
    }

    private static long lease(Question question) {
        return question.number("lease", 0, 1, Long.MAX_VALUE);
    }
}
