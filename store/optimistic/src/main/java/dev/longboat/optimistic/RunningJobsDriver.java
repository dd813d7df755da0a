package dev.longboat.optimistic;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The claims of all queues, stores and clients of this process, whose end hits them together.
/// Safe for concurrent use.
///
/// After crashes, nobody knows which job was the cause. So such *suspects* run one at a time (OC9).
/// Each also waits for the other jobs to end, and keeps new ones from starting, but only briefly,
/// because jobs may be long or wait for each other.
///
/// A shutdown, as by SIGTERM, is no crash. While there are claims, the hook `job-shutdown` stands
/// ready to take their tries back.
final class RunningJobsDriver {
    static final RunningJobsDriver PROCESS = new RunningJobsDriver();

    private static final Duration DRAIN_WAIT = Duration.ofSeconds(10);
    private static final Duration ALONE = Duration.ofSeconds(30);
    private static final Duration REFUND_WAIT = Duration.ofSeconds(3);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition removed = lock.newCondition();
    private final Thread hook = Thread.ofPlatform()
            .name("job-shutdown")
            .inheritInheritableThreadLocals(false)
            .unstarted(this::refundAll);

    /// This and the next two fields are guarded by the lock.
    private final Set<ClaimDriver<?>> claims = new HashSet<>();

    private @Nullable ClaimDriver<?> suspect;
    private Countdown alone = new Countdown(Duration.ZERO);
    private volatile boolean isShuttingDown;

    private RunningJobsDriver() {}

    /// Adds a claim that is about to be made; false for a suspect while another one runs.
    boolean admit(ClaimDriver<?> claim, Countdown timeout) throws InterruptedException {
        lock.lock();
        try {
            if (!claim.isSuspect()) {
                await(() -> suspect == null, alone, timeout);
                add(claim);
                return true;
            } else if (suspect != null && suspect.isRunning() && !claim.supersedes(suspect)) {
                return false;
            }
            suspect = claim;
            alone = new Countdown(ALONE);
            add(claim);
            await(() -> isAlone(claim), new Countdown(DRAIN_WAIT), timeout);
            return true;
        } catch (InterruptedException e) {
            claim.withdraw();
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private boolean isAlone(ClaimDriver<?> claim) {
        return claims.stream()
                .allMatch(other -> !other.isRunning() || other.id().equals(claim.id()));
    }

    private void await(BooleanSupplier condition, Countdown patience, Countdown timeout) throws InterruptedException {
        long nanos = Math.min(patience.leftNanos(), timeout.leftNanos());
        while (nanos > 0 && !condition.getAsBoolean()) {
            nanos = removed.awaitNanos(nanos);
        }
    }

    private void add(ClaimDriver<?> claim) {
        if (claims.add(claim) && claims.size() == 1) {
            changeHooks(() -> Runtime.getRuntime().addShutdownHook(hook));
        }
    }

    void remove(ClaimDriver<?> claim) {
        lock.lock();
        try {
            if (claim.equals(suspect)) {
                suspect = null;
            }
            if (claims.remove(claim) && claims.isEmpty()) {
                changeHooks(() -> Runtime.getRuntime().removeShutdownHook(hook));
            }
            removed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void changeHooks(Runnable change) {
        try {
            change.run();
        } catch (IllegalStateException e) {
            isShuttingDown = true;
        }
    }

    List<ClaimDriver<?>> all() {
        lock.lock();
        try {
            return List.copyOf(claims);
        } finally {
            lock.unlock();
        }
    }

    /// Whether the hook may have passed, so that a new claim must not count.
    boolean isShuttingDown() {
        return isShuttingDown;
    }

    private void refundAll() {
        isShuttingDown = true;
        Structures.await(
                all().stream()
                        .map(claim -> CompletableFuture.runAsync(
                                claim::refund, Thread.ofVirtual().name("job-report")::start))
                        .toList(),
                REFUND_WAIT);
    }

    /// A job that calls `System.exit` must use up its tries, or it would end its workers for ever.
    /// Any thread but `main` may act for a job. A signal does not pass through that method.
    boolean mayHaveCalledExit(ClaimDriver<?> claim) {
        return isInExit(claim.runner())
                || Thread.getAllStackTraces().entrySet().stream()
                        .anyMatch(thread -> !thread.getKey().getName().equals("main") && hasExit(thread.getValue()));
    }

    static boolean isInExit(Thread thread) {
        return hasExit(thread.getStackTrace());
    }

    private static boolean hasExit(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                        && frame.getMethodName().equals("exit"));
    }
}
