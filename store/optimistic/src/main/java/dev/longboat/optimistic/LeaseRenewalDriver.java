package dev.longboat.optimistic;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Lease;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs the thread that renews a lease in a store of this process. It counts the time to live from
/// before each request, so the lease ends for its holder before it ends in the store. Safe for
/// concurrent use.
public final class LeaseRenewalDriver implements KeptLease {
    private static final int RENEWALS_PER_TTL = 5;
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

    private final Lease lease;
    private final Lessor lessor;
    private final CompletableFuture<StoreException> lost = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Countdown life;

    /// The store that has the lease. Safe for concurrent use.
    public interface Lessor {
        Lease grant(Duration ttl);

        /// Completes with nothing if the lease has ended.
        CompletableFuture<Optional<Duration>> renew(long lease);

        void revoke(long lease);
    }

    private LeaseRenewalDriver(Lessor lessor, Duration ttl) {
        this.lessor = lessor;
        this.life = new Countdown(ttl);
        this.lease = lessor.grant(ttl);
    }

    /// Grants a lease, and begins to renew it.
    public static KeptLease grant(Lessor lessor, Duration ttl) {
        LeaseRenewalDriver driver = new LeaseRenewalDriver(lessor, ttl);
        Thread.ofPlatform().daemon().name("lock-lease").start(driver::keep);
        return driver;
    }

    private void keep() {
        long periodNanos = TimeUnit.NANOSECONDS.convert(lease.ttl()) / RENEWALS_PER_TTL;
        long restNanos = periodNanos;
        try {
            while (!lost.isDone() && !closed.await(Math.min(restNanos, life.leftNanos()), TimeUnit.NANOSECONDS)) {
                if (life.isOver()) {
                    lose(NotLeadingException.before().withMessage("its lease was not renewed for " + lease.ttl()));
                } else {
                    restNanos = renew() ? periodNanos : Math.min(periodNanos, RETRY_NANOS);
                }
            }
        } catch (InterruptedException e) {
            lose(new StoreClosedException("the thread that renews its lease was interrupted"));
        }
    }

    /// Returns false if the store has not answered. The next renewal may find a leader.
    private boolean renew() throws InterruptedException {
        Countdown next = new Countdown(lease.ttl());
        try {
            if (lessor.renew(lease.id())
                    .get(life.leftNanos(), TimeUnit.NANOSECONDS)
                    .isEmpty()) {
                lose(new InvalidRequestException(
                        InvalidRequestException.Reason.LEASE_NOT_FOUND, "its lease has ended"));
            } else if (!life.isOver()) { // A holder that was told of the end must not see it undone.
                life = next;
            }
            return true;
        } catch (StoreException | ExecutionException | TimeoutException e) {
            if (e instanceof StoreClosedException end) {
                lose(end);
            }
            return false;
        }
    }

    private void lose(StoreException reason) {
        if (closed.getCount() > 0) {
            lost.complete(reason);
        }
    }

    @Override
    public Lease lease() {
        return lease;
    }

    @Override
    public boolean isHeld() {
        return closed.getCount() > 0 && !lost.isDone() && !life.isOver();
    }

    @Override
    public CompletableFuture<StoreException> lost() {
        return lost.copy();
    }

    @Override
    public boolean hasEnded() {
        return lost.isDone() && lost.resultNow() instanceof InvalidRequestException;
    }

    @Override
    public void close() {
        boolean isAlive = closed.getCount() > 0 && !lost.isDone();
        closed.countDown();
        try {
            if (isAlive) {
                lessor.revoke(lease.id());
            }
        } catch (InvalidRequestException e) {
            if (e.reason() != InvalidRequestException.Reason.LEASE_NOT_FOUND) {
                throw e;
            }
        }
    }
}
