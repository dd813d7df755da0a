package dev.longboat.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A lease that this process renews in the background until it is closed. It is renewed three times
/// in its time to live, and more often while renewals fail. It can still be lost if the server
/// cannot be reached for too long. Then its keys end, and another process may take over what they
/// stood for.
///
/// The holder learns that the lease is lost before the server ends it: [#lost] completes, and
/// [#isHeld] returns false. But a process that was suspended may find out only when it runs again.
/// So call `isHeld()` before each step that only the holder may take. A step that has already begun
/// can still take effect too late. To guard against that, send the revision of the lease's key
/// along as a fencing token, so that the receiver can refuse a revision lower than one it has
/// already seen.
///
/// ```java
/// try (KeptLease lease = client.keepLease(Duration.ofSeconds(10))) {
///     client.put(Operation.put("service/a", "10.0.0.7:80").living(lease.lifetime()));
///     lease.lost().thenRun(this::stop);
///     serve();
/// }
/// ```
///
/// Safe for concurrent use.
public final class KeptLease implements AutoCloseable {
    private final LongboatClient client;
    private final CallDriver calls;
    private final Lease lease;
    private final RenewalDriver renewals;

    private KeptLease(LongboatClient client, CallDriver calls, Lease lease, RenewalDriver renewals) {
        this.calls = calls;
        this.client = client;
        this.lease = lease;
        this.renewals = renewals;
    }

    static KeptLease begin(LongboatClient client, CallDriver calls, Duration ttl, Supplier<LeaseTimer.Moment> clock) {
        try {
            return grant(client, calls, ttl, clock);
        } catch (LongboatException.OutcomeUnknown unknown) {
            if (!calls.hasCluster()) {
                throw unknown;
            }
            // If the first lease exists, it has no keys and ends by itself.
            return grant(client, calls, ttl, clock);
        }
    }

    private static KeptLease grant(
            LongboatClient client, CallDriver calls, Duration ttl, Supplier<LeaseTimer.Moment> clock) {
        LeaseTimer.Moment asked = clock.get();
        Lease lease = client.grant(ttl);
        RenewalDriver renewals = new RenewalDriver(calls, lease, asked, clock);
        renewals.start();
        return new KeptLease(client, calls, lease, renewals);
    }

    /// Returns the lease as it was granted.
    public Lease lease() {
        return lease;
    }

    /// Returns the lifetime for keys that are to end with this lease.
    public Lifetime lifetime() {
        return Lifetime.ofLease(lease.id());
    }

    /// Returns whether the lease is certainly still alive, by the clocks of this machine. Makes no
    /// call to the server. If in doubt it returns false: for example, if the wall clock jumps ahead
    /// by more than the time to live, it returns false until the next renewal.
    public boolean isHeld() {
        return renewals.isHeld();
    }

    /// Returns whether the lease is still alive at `at` if it is not renewed again.
    boolean isHeld(LeaseTimer.Moment at) {
        return renewals.isHeld(at);
    }

    /// Returns a future that completes when the lease is lost, with the reason. The lease has then
    /// ended, or is about to end because it was not renewed for its whole time to live. Actions
    /// that depend on the future run on this lease's own thread and may block it. The future never
    /// completes if the lease was closed first.
    public CompletableFuture<LongboatException> lost() {
        return renewals.lost().copy();
    }

    /// Stops the renewals and revokes the lease, so that its keys end now. Does nothing if the
    /// lease is already lost. An interrupt does not keep it from that, and stays set.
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
            client.revoke(lease.id());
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
