package dev.longboat.optimistic;

import dev.longboat.api.Key;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The locks that one store or client holds or is releasing. While locks are being taken, the
/// thread `lock-rounds` visits them at short intervals. Safe for concurrent use.
///
/// A lock that is held in two rounds gets its guard, so a brief one costs no thread and no watch.
///
/// The threads of this process learn of a release before those of others, and would pass a lock
/// around for ever. So after the release of a lock that was held in a round, they give others a
/// *head start*.
final class HeldLocksDriver {
    private static final long ROUND_MILLIS = 40;
    private static final int IDLE_ROUNDS_MAX = 25;
    private static final long HEAD_START_NANOS_MIN = Duration.ofMillis(1).toNanos();
    private static final long HEAD_START_NANOS_MAX = Duration.ofMillis(200).toNanos();

    private final Map<Key, LockDriver> locks = new ConcurrentHashMap<>();
    private final Map<Key, Countdown> headStarts = new ConcurrentHashMap<>();
    private final AtomicBoolean isMakingRounds = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean hasNews;

    @Nullable
    LockDriver get(Key key) {
        return locks.get(key);
    }

    /// Returns the locks that are neither lost nor closed.
    List<LockDriver> all() {
        return locks.values().stream().filter(lock -> !lock.hasEnded()).toList();
    }

    /// Of two locks with one key, the earlier one has been lost without noticing it.
    void add(LockDriver lock) {
        LockDriver other = locks.put(lock.key(), lock);
        if (other != null && other.token() > lock.token() && !other.hasEnded()) {
            locks.replace(lock.key(), lock, other);
            lock.loseKey();
        } else if (other != null) {
            other.loseKey();
        }
        noteNews();
    }

    void remove(LockDriver lock) {
        locks.remove(lock.key(), lock);
    }

    /// @param release how long the release has taken, which tells how far away the store is
    void giveHeadStart(Key key, Duration release) {
        long nanos = Math.clamp(2 * release.toNanos(), HEAD_START_NANOS_MIN, HEAD_START_NANOS_MAX);
        headStarts.put(key, new Countdown(Duration.ofNanos(nanos)));
        noteNews();
    }

    /// Waits until a lock is worth asking for: no thread here has it, and others had their chance.
    void awaitTurn(Key key, Countdown timeout) throws InterruptedException {
        LockDriver holder = locks.get(key);
        if (holder != null) {
            holder.awaitGone(timeout);
        }
        Countdown headStart = headStarts.get(key);
        if (headStart != null) {
            var unused = closed.await(Math.min(headStart.leftNanos(), timeout.leftNanos()), TimeUnit.NANOSECONDS);
        }
    }

    void close() {
        closed.countDown();
    }

    private void noteNews() {
        hasNews = true;
        if (!isMakingRounds.get() && isMakingRounds.compareAndSet(false, true)) {
            Thread.ofPlatform()
                    .daemon()
                    .name("lock-rounds")
                    .inheritInheritableThreadLocals(false)
                    .start(this::makeRounds);
        }
    }

    private void makeRounds() {
        try {
            for (int idle = 0; idle < IDLE_ROUNDS_MAX && !closed.await(ROUND_MILLIS, TimeUnit.MILLISECONDS); idle++) {
                if (hasNews) {
                    idle = 0;
                    makeRound();
                }
            }
        } catch (InterruptedException e) {
            // A new thread goes on if there is something left to do.
        } finally {
            isMakingRounds.set(false);
            if (hasNews && closed.getCount() > 0) {
                noteNews();
            }
        }
    }

    private void makeRound() {
        hasNews = false;
        headStarts.values().removeIf(Countdown::isOver);
        boolean isDone = headStarts.isEmpty();
        for (LockDriver lock : locks.values()) {
            isDone &= lock.visit();
        }
        if (!isDone) {
            hasNews = true;
        }
    }
}
