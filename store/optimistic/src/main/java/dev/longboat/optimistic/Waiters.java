package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The threads of one store or client that wait for a lock or for the head of a queue. Safe for
/// concurrent use.
///
/// A waiter tries, watches from the revision of that try, and tries again after a change, so it
/// misses nothing (OC5). Those that want the same keys stand in a line, and only the first does
/// this. So any number of threads cost the store one watch, and a change wakes one of them.
final class Waiters {
    private final StorePort port;
    private final Map<List<Object>, Line> lines = new ConcurrentHashMap<>();

    private volatile boolean isClosed;

    private record Line(Semaphore head, int length) {}

    /// What a try has got, or else the revision at which there was nothing to get.
    ///
    /// @param recheck when to try again even without a change
    record Try<T>(Optional<T> result, long revision, Duration recheck) {
        static <T> Try<T> got(T result) {
            return new Try<>(Optional.of(result), 0, Countdown.ENDLESS);
        }

        static <T> Try<T> missedAt(long revision) {
            return new Try<>(Optional.empty(), revision, Countdown.ENDLESS);
        }
    }

    /// Makes one try.
    interface Trying<T> {
        Try<T> get() throws InterruptedException;
    }

    Waiters(StorePort port) {
        this.port = port;
    }

    /// Lets the caches know at once that their store is closed.
    void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }

    /// Deletes the first key of a span as soon as there is one.
    ///
    /// @param action makes the result, in the same transaction
    <T> Optional<T> take(Span span, boolean reverse, Duration timeout, Function<KeyValue, T> action)
            throws InterruptedException {
        if (span.isEmpty()) {
            return Optional.empty();
        }
        Function<Attempt, Try<T>> taking = attempt -> attempt.take(span, reverse)
                .map(pair -> Try.got(action.apply(pair)))
                .orElseGet(() -> Try.missedAt(attempt.backend().revision()));
        return await(
                span,
                new Countdown(timeout),
                () -> port.transactor().run(port, false, taking).result());
    }

    /// Tries at least once, and again whenever the span has changed, until the timeout.
    <T> Optional<T> await(Span span, Countdown timeout, Trying<T> trying) throws InterruptedException {
        refuseInTransaction();
        return awaitInLine(span, "", timeout, trying);
    }

    private <T> Optional<T> awaitInLine(Span span, Object kind, Countdown countdown, Trying<T> trying)
            throws InterruptedException {
        List<Object> name = List.of(ByteBuffer.wrap(span.from()), ByteBuffer.wrap(span.to()), kind);
        Line alone = new Line(new Semaphore(1, true), 1);
        Semaphore head = lines.merge(name, alone, (line, added) -> new Line(line.head(), line.length() + 1))
                .head();
        boolean isFirst = false;
        try {
            isFirst = head.tryAcquire(countdown.leftNanos(), TimeUnit.NANOSECONDS);
            return repeat(span, countdown, trying);
        } finally {
            if (isFirst) {
                head.release();
            }
            lines.computeIfPresent(name, (same, line) -> line.length() == 1 ? null : new Line(head, line.length() - 1));
        }
    }

    /// Like [#await], for things of which many threads can each get one at the same time. So only
    /// the wait for one stands in the line, and no try does.
    ///
    /// @param kind equal for the threads that can use the same things, and so share a line
    /// @param finding has a result if it is worth another try
    <T> Optional<T> awaitOneOfMany(
            Span span, Object kind, Countdown countdown, Trying<T> trying, Trying<Boolean> finding)
            throws InterruptedException {
        refuseInTransaction();
        Optional<T> got;
        do {
            got = repeat(span, countdown, () -> Try.got(trying.get())).flatMap(Try::result);
        } while (got.isEmpty()
                && !countdown.isOver()
                && awaitInLine(span, kind, countdown, finding).isPresent());
        return got;
    }

    private void refuseInTransaction() {
        if (port.transactor().isRunning()) {
            throw new IllegalStateException("a transaction sees one revision and may run again, so it cannot wait:"
                    + " take a lock or claim a job before it, and use takeFirst without a timeout in it");
        }
    }

    private <T> Optional<T> repeat(Span span, Countdown countdown, Trying<T> trying) throws InterruptedException {
        while (!Thread.interrupted()) {
            try {
                Try<T> tried = trying.get();
                if (tried.result().isPresent() || countdown.isOver()) {
                    return tried.result();
                }
                awaitChange(span, tried.revision(), countdown.atMost(tried.recheck()));
            } catch (RuntimeException e) {
                if (!isPassedOver(e, countdown)) {
                    throw e;
                }
                countdown.pause();
            }
        }
        throw new InterruptedException("interrupted while waiting; nothing was taken");
    }

    /// Whether a failed try is repeated, or gives way to the interrupt that has caused it.
    private boolean isPassedOver(RuntimeException failure, Countdown countdown) {
        boolean isInterrupted = Thread.currentThread().isInterrupted();
        return switch (port.kindOf(failure)) {
            case CONFLICT -> !countdown.isOver();
            case UNAVAILABLE -> isInterrupted || (countdown.isEndless() ? port.outwaitsOutages() : !countdown.isOver());
            case ABORTED -> isInterrupted;
            case OUTCOME_UNKNOWN, OTHER -> false;
        };
    }

    /// A watch fails if its history is trimmed, or the store is gone. The next try tells which.
    private void awaitChange(Span span, long revision, Countdown countdown) throws InterruptedException {
        try {
            port.awaitChange(span, revision, countdown);
        } catch (RuntimeException e) {
            countdown.pause();
        }
    }
}
