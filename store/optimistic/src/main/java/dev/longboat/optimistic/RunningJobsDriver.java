package dev.longboat.optimistic;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The claims of all queues, stores and clients of this process, whose end hits them together.
/// Safe for concurrent use.
///
/// After crashes, nobody knows which job was the cause. So such *suspects* run one at a time (OC9).
/// Each also waits for the other jobs to end, and keeps new ones from starting. All these waits are
/// bounded, because jobs may be long or wait for each other. That for another suspect grows with
/// each crash, so that a job which takes minutes to end its JVM is found too.
///
/// A program's own loop takes only a small part in this, because its jobs may wait for each other
/// with any timeout. Its ordinary jobs wait for no suspect, and its suspects only take turns with
/// those of the same queue.
///
/// A shutdown, as by SIGTERM, is no crash. While there are claims, the hook `job-shutdown` stands
/// ready to take their tries back.
final class RunningJobsDriver {
    static final RunningJobsDriver PROCESS = new RunningJobsDriver();

    private static final Duration DRAIN_WAIT = Duration.ofSeconds(10);
    private static final Duration ALONE = Duration.ofSeconds(30);
    private static final List<Duration> TURNS = List.of(ALONE, Duration.ofMinutes(2), Duration.ofMinutes(8));
    private static final Duration REFUND_WAIT = Duration.ofSeconds(3);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition removed = lock.newCondition();
    private final Thread hook = Thread.ofPlatform()
            .name("job-shutdown")
            .inheritInheritableThreadLocals(false)
            .unstarted(this::refundAll);

    /// Each claim with its age. This and the next field are guarded by the lock.
    private final Map<ClaimDriver, Countdown> claims = new HashMap<>();

    /// The latest suspect of `startWorkers`.
    private @Nullable ClaimDriver suspect;

    private RunningJobsDriver() {}

    /// Adds a claim that is about to be made; false for a suspect during another one's turn.
    boolean admit(ClaimDriver claim, Countdown timeout) throws InterruptedException {
        lock.lock();
        try {
            if (claim.isSuspect()
                    && claims.keySet().stream().anyMatch(other -> claim.takesTurnsWith(other) && hasTurn(other))) {
                return false;
            } else if (claim.isOfLoop()) {
                add(claim);
            } else if (claim.isSuspect()) {
                suspect = claim;
                add(claim);
                await(() -> isAlone(claim), new Countdown(DRAIN_WAIT), timeout);
            } else {
                if (suspect != null) {
                    await(() -> suspect == null, clockOf(suspect), timeout);
                }
                add(claim);
            }
            return true;
        } catch (InterruptedException e) {
            claim.withdraw();
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /// Like [#admit], but false if there are suspects, for whom the caller would have to wait.
    boolean admitAtOnce(ClaimDriver claim) {
        lock.lock();
        try {
            boolean isAdmitted = suspect == null && !claim.isSuspect();
            if (isAdmitted) {
                add(claim);
            }
            return isAdmitted;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasTurn(ClaimDriver claim) {
        Duration turn = TURNS.get(Math.clamp(claim.before().crashes() - 2L, 0, TURNS.size() - 1));
        return claim.isRunning() && clockOf(claim).elapsed().compareTo(turn) < 0;
    }

    private Countdown clockOf(ClaimDriver claim) {
        return Objects.requireNonNull(claims.get(claim));
    }

    private boolean isAlone(ClaimDriver claim) {
        return claims.keySet().stream()
                .allMatch(other -> !other.isRunning() || other.id().equals(claim.id()));
    }

    private void await(BooleanSupplier condition, Countdown patience, Countdown timeout) throws InterruptedException {
        long nanos = Math.min(patience.leftNanos(), timeout.leftNanos());
        while (nanos > 0 && !condition.getAsBoolean()) {
            nanos = removed.awaitNanos(nanos);
        }
    }

    private void add(ClaimDriver claim) {
        if (claims.put(claim, new Countdown(ALONE)) == null && claims.size() == 1) {
            changeHooks(() -> Runtime.getRuntime().addShutdownHook(hook));
        }
    }

    void remove(ClaimDriver claim) {
        lock.lock();
        try {
            if (claim.equals(suspect)) {
                suspect = null;
            }
            if (claims.remove(claim) != null && claims.isEmpty()) {
                changeHooks(() -> Runtime.getRuntime().removeShutdownHook(hook));
            }
            removed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Returns false if the shutdown has begun.
    private static boolean changeHooks(Runnable change) {
        try {
            change.run();
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    List<ClaimDriver> all() {
        lock.lock();
        try {
            return List.copyOf(claims.keySet());
        } finally {
            lock.unlock();
        }
    }

    /// Whether the hook may have passed, so that a new claim must not count.
    static boolean isShuttingDown() {
        return !changeHooks(() -> Runtime.getRuntime().removeShutdownHook(Thread.currentThread()));
    }

    private void refundAll() {
        Structures.await(
                all().stream()
                        .map(claim -> CompletableFuture.runAsync(
                                claim::refund, Thread.ofVirtual().name("job-report")::start))
                        .toList(),
                REFUND_WAIT);
    }

    /// Whether the JVM shuts down for another reason than a signal.
    static boolean isEndingItself() {
        return isShuttingDown()
                && Thread.getAllStackTraces().values().stream()
                        .flatMap(Arrays::stream)
                        .noneMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
    }

    static boolean isInExit(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                        && frame.getMethodName().equals("exit"));
    }
}
