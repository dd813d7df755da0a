package dev.longboat.s3;

import dev.longboat.disk.Clock;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;

/// Repeats the requests of one bucket through an outage, with growing pauses, and logs it. The
/// SDK's own retries are off, because they count attempts and not time. Confined to one thread at a
/// time.
///
/// @param place names the bucket and its service in messages
record S3Retries(
        String place, KnownBucket known, S3Timeouts timeouts, Clock clock, Sleeper sleeper, System.Logger log) {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /// Single failures are normal at S3, so of those that are no stalls only every fifth is logged.
    private static final int FAILURES_PER_WARNING = 5;

    /// Waits between two attempts.
    interface Sleeper {
        void sleep(Duration time) throws InterruptedException;
    }

    /// Returns the result of the first attempt that succeeds.
    ///
    /// @param action what the request does, such as `read backups/1`
    <T> T send(String action, Supplier<T> request) throws BucketException {
        Outage outage = null;
        while (true) {
            try {
                T result = request.get();
                known.noteResponse();
                if (outage != null && outage.wasLogged) {
                    log.log(System.Logger.Level.INFO, place + " responds again");
                }
                return result;
            } catch (SdkException | UncheckedIOException | IllegalArgumentException | IllegalStateException e) {
                if (outage == null) {
                    outage = new Outage();
                }
                outage.pauseOrGiveUp(action, e);
            }
        }
    }

    /// The failures of one request.
    private final class Outage {
        private final long startNanos = clock.monotonicNanos();
        private Duration pause = FIRST_PAUSE;
        private int failures;
        private boolean wasLogged;

        void pauseOrGiveUp(String action, RuntimeException thrown) throws BucketException {
            S3Failure failure = S3Failure.of(thrown);
            String message = place + ": cannot " + action + ": " + failure.reason();
            if (failure.kind() == S3Failure.Kind.PERMANENT) {
                known.forgetKeys();
                throw new BucketException(message, thrown, false);
            }
            failures++;
            if (failure.kind() == S3Failure.Kind.BUSY) {
                known.noteResponse();
            }
            boolean hasResponded = known.hasResponded();
            Duration left = (hasResponded ? timeouts.outage() : timeouts.firstContact())
                    .minusNanos(clock.monotonicNanos() - startNanos);
            if (!left.isPositive()) {
                throw new BucketException(message + " (tried " + failures + " times)", thrown, true);
            }
            if (failure.kind() == S3Failure.Kind.STALLED || (hasResponded && failures % FAILURES_PER_WARNING == 0)) {
                wasLogged = true;
                log.log(
                        System.Logger.Level.WARNING,
                        message + "; trying again for up to " + Math.ceilDiv(left.toMillis(), 1000) + " s");
            }
            try {
                sleeper.sleep(Collections.min(List.of(pause, left)));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new BucketException(message + " (interrupted)", thrown, true);
            }
            pause = Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX));
        }
    }
}
