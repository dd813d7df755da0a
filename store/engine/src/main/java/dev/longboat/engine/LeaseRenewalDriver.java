package dev.longboat.engine;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseRights;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.optimistic.Countdown;
import dev.longboat.optimistic.StorePort;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs the thread that renews the lease of a lock or a job. It counts the time to live from before
/// each request, so the lease ends for its holder before it ends in the store. Safe for concurrent
/// use.
final class LeaseRenewalDriver implements StorePort.RenewedLease {
    private static final int RENEWALS_PER_TTL = 5;
    private static final String ENDED = "its lease has ended";

    private final Store store;
    private final Lease lease;
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Countdown life;

    private LeaseRenewalDriver(Store store, Lease lease, Countdown life) {
        this.store = store;
        this.lease = lease;
        this.life = life;
    }

    static LeaseRenewalDriver grant(Store store, Duration ttl) {
        Countdown life = new Countdown(ttl);
        LeaseRenewalDriver driver = new LeaseRenewalDriver(store, EmbeddedLeases.grant(store, ttl), life);
        Thread.ofPlatform().daemon().name("lock-lease").start(driver::keep);
        return driver;
    }

    private void keep() {
        long periodNanos = TimeUnit.NANOSECONDS.convert(lease.ttl()) / RENEWALS_PER_TTL;
        try {
            while (!lost.isDone() && !closed.await(Math.min(periodNanos, life.leftNanos()), TimeUnit.NANOSECONDS)) {
                if (life.isOver()) {
                    lost.complete("its lease was not renewed for " + lease.ttl());
                } else {
                    renew();
                }
            }
        } catch (InterruptedException _) {
            lost.complete("the thread that renews its lease was interrupted");
        }
    }

    private void renew() throws InterruptedException {
        Countdown next = new Countdown(lease.ttl());
        try {
            if (store.renewAsync(lease.id(), LeaseRights.ALL)
                    .get(life.leftNanos(), TimeUnit.NANOSECONDS)
                    .isPresent()) {
                life = next;
            } else {
                lost.complete(ENDED);
            }
        } catch (StoreClosedException _) {
            lost.complete("the store is closed");
        } catch (StoreException | ExecutionException | TimeoutException _) {
            // The next renewal may find a leader.
        }
    }

    @Override
    public long id() {
        return lease.id();
    }

    @Override
    public boolean isHeld() {
        return !lost.isDone() && !life.isOver();
    }

    @Override
    public CompletableFuture<String> lost() {
        return lost;
    }

    @Override
    public boolean hasEnded() {
        return lost.getNow("").equals(ENDED);
    }

    @Override
    public void close() {
        boolean isAlive = closed.getCount() > 0 && !lost.isDone();
        closed.countDown();
        try {
            if (isAlive) {
                EmbeddedLeases.revoke(store, lease.id());
            }
        } catch (InvalidRequestException e) {
            if (e.reason() != InvalidRequestException.Reason.LEASE_NOT_FOUND) {
                throw e;
            }
        }
    }
}
