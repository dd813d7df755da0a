package dev.longboat.client;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Lease;
import dev.longboat.api.StoreException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A lease at a server that a [RenewalDriver] keeps. It is renewed three times in its time to live,
/// and more often while renewals fail. Actions that depend on [#lost] run on the lease's own
/// thread, and may block it. Safe for concurrent use.
record ServerLease(CallDriver calls, Lease lease, RenewalDriver renewals) implements KeptLease {
    static ServerLease begin(CallDriver calls, Duration ttl, Supplier<LeaseTimer.Moment> clock) {
        try {
            return grant(calls, ttl, clock);
        } catch (LongboatException.OutcomeUnknown unknown) {
            if (!calls.hasCluster()) {
                throw unknown;
            }
            // If the first lease exists, it has no keys and ends by itself.
            return grant(calls, ttl, clock);
        }
    }

    private static ServerLease grant(CallDriver calls, Duration ttl, Supplier<LeaseTimer.Moment> clock) {
        LeaseTimer.Moment asked = clock.get();
        Lease lease = calls.run(LeaseCalls.grant(0, ttl));
        RenewalDriver renewals = new RenewalDriver(calls, lease, asked, clock);
        renewals.start();
        return new ServerLease(calls, lease, renewals);
    }

    @Override
    public boolean isHeld() {
        return renewals.isHeld();
    }

    @Override
    public CompletableFuture<StoreException> lost() {
        return renewals.lost().thenApply(failure -> failure);
    }

    @Override
    public boolean hasEnded() {
        return renewals.lost().thenApply(RenewalDriver::isGone).getNow(false);
    }

    /// Does nothing if the lease is already lost. An interrupt does not keep it from revoking the
    /// lease, and stays set.
    @Override
    public void close() {
        if (!renewals.stop()) {
            return;
        }
        try {
            revoke();
        } catch (LongboatException.OutcomeUnknown unknown) {
            if (!calls.hasCluster()) {
                throw unknown;
            }
            revoke(); // A lease can end only once, so another node may be asked too.
        }
    }

    private void revoke() {
        boolean interrupted = Thread.interrupted();
        try {
            LeaseCalls.revokeAll(calls, lease.id(), unused -> {});
        } catch (LongboatException e) {
            if (Thread.currentThread().isInterrupted()) {
                revoke(); // A new interrupt has cancelled the call.
            } else if (!RenewalDriver.isGone(e)) {
                throw e;
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
