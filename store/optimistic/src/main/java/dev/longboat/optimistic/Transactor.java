package dev.longboat.optimistic;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// Runs the transactions of one store or client, each until it commits. Safe for concurrent use.
///
/// The backoff is a multiple of the time that the failed attempt took, so it fits a local disk and
/// a distant cluster alike. Backoff alone would starve the losers, because the winner never pauses.
/// So a transaction that keeps losing *claims* what it has read while it tries again, and younger
/// ones that would overwrite that back off without a commit. Claims only serve fairness: nobody
/// waits for one, and it is always the store that decides about a conflict.
public final class Transactor {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_NANOS_MIN = Duration.ofMillis(1).toNanos();
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    /// The longest pause after each loss, in times of an attempt. Claims begin after the last.
    private static final List<Integer> PAUSE_FACTORS = List.of(8, 32, 128);

    private final Pacing pacing;
    private final AtomicLong tickets = new AtomicLong();

    /// What is claimed, by the tickets of the transactions. A lower ticket is older.
    private final Map<Long, ReadSet> claims = new ConcurrentHashMap<>();

    public Transactor() {
        this(new PacingDriver());
    }

    public Transactor(Pacing pacing) {
        this.pacing = pacing;
    }

    /// What a function has returned, and the revision of its changes, or 0 if there are none.
    public record Result<T>(T value, long revision) {}

    /// Runs a function until its writes are committed. Any exception of the function or of the
    /// commit ends the transaction.
    public <P, T> Result<T> run(Backend<P> backend, Function<Attempt<P>, T> function) {
        return new Run<>(backend, function).untilCommitted();
    }

    /// One transaction with all its attempts. Confined to its thread.
    private final class Run<P, T> {
        private final Backend<P> backend;
        private final Function<Attempt<P>, T> function;
        private final long ticket = tickets.incrementAndGet();
        private final long beganNanos = pacing.nanos();
        private ReadSet lastReads = new ReadSet();
        private long attemptNanosMax;
        private int attempts;

        Run(Backend<P> backend, Function<Attempt<P>, T> function) {
            this.backend = backend;
            this.function = function;
        }

        Result<T> untilCommitted() {
            Optional<Result<T>> result = attempt();
            while (result.isEmpty()) {
                backOff();
                result = attempts < PAUSE_FACTORS.size() ? attempt() : attemptWithClaim();
            }
            return result.get();
        }

        /// Tries twice, because the first attempt may lose to a commit that was under way already.
        private Optional<Result<T>> attemptWithClaim() {
            try {
                claims.put(ticket, lastReads);
                return attempt().or(() -> {
                    claims.put(ticket, lastReads);
                    return attempt();
                });
            } finally {
                claims.remove(ticket);
            }
        }

        private Optional<Result<T>> attempt() {
            long startNanos = pacing.nanos();
            Attempt<P> attempt = new Attempt<>(backend);
            attempts++;
            lastReads = attempt.reads();
            try {
                T value = apply(attempt);
                return commit(attempt).map(revision -> new Result<>(value, revision));
            } catch (RuntimeException e) {
                if (attempt.isStale()) { // A stale attempt has sent no commit.
                    return Optional.empty();
                }
                throw e;
            } finally {
                backend.release();
                attemptNanosMax = Math.max(attemptNanosMax, pacing.nanos() - startNanos);
            }
        }

        private T apply(Attempt<P> attempt) {
            try {
                return function.apply(attempt);
            } finally {
                attempt.end();
            }
        }

        private Optional<Long> commit(Attempt<P> attempt) {
            if (attempt.isStale()) {
                return Optional.empty();
            }
            if (attempt.writes().isEmpty()) {
                return Optional.of(0L);
            }
            if (attempt.reads().isTooLarge()) {
                throw backend.failure(
                        Backend.Reason.TOO_LARGE,
                        "a transaction that writes may read at most " + ReadSet.CHECKS_MAX
                                + " keys and ranges: give its ranges a limit, and do the work in several");
            }
            return mustYield(attempt)
                    ? Optional.empty()
                    : backend.commit(attempt.reads(), attempt.writes().values());
        }

        /// Late in its time a transaction ignores claims, so a function that hangs fails no other.
        private boolean mustYield(Attempt<P> attempt) {
            return elapsedNanos() < TIMEOUT.toNanos() / 2
                    && claims.entrySet().stream()
                            .anyMatch(claim ->
                                    claim.getKey() < ticket && claim.getValue().conflictsWith(attempt.writes()));
        }

        private void backOff() {
            if (elapsedNanos() >= TIMEOUT.toNanos()) {
                throw backend.failure(
                        Backend.Reason.CONFLICT,
                        "the transaction has written nothing, because what it read kept changing for "
                                + TIMEOUT.toSeconds() + " s (attempts: " + attempts
                                + "): read fewer keys, and write only through the function's argument");
            }
            int factor = PAUSE_FACTORS.get(Math.min(attempts, PAUSE_FACTORS.size()) - 1);
            try {
                pacing.pause(Math.clamp(attemptNanosMax * factor, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw backend.failure(
                        Backend.Reason.INTERRUPTED,
                        "interrupted after a conflict; the transaction has written nothing");
            }
        }

        private long elapsedNanos() {
            return pacing.nanos() - beganNanos;
        }
    }
}
