package dev.longboat.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.access.DeniedException;
import dev.longboat.access.OutOfTouchException;
import dev.longboat.access.RefusedChangeException;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.access.UnreadChangeException;
import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.UnfinishedChangeException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Translates the exceptions of the store into the failures that callers are told. Safe for
/// concurrent use.
public final class Failures {
    /// Its name is part of the logs that operators filter, so it does not follow the class.
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.grpc.Failures");

    private static final AtomicLong INCIDENTS = new AtomicLong();

    /// How often each kind of failure has been met. Each damaged file is a kind of its own.
    private static final Map<String, AtomicLong> COUNTS = new ConcurrentHashMap<>();

    private Failures() {}

    /// Returns the failure of a read.
    public static Failure ofRead(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        return switch (cause) {
            case RefusedException refused -> refused.failure();
            case StoreException failed -> ofStore(failed);
            case DeniedException denied ->
                Failure.of(
                        denied.isAnonymous() ? ErrorReason.UNAUTHENTICATED : ErrorReason.PERMISSION_DENIED,
                        String.valueOf(denied.getMessage()));
            case UnauthenticatedException unknown ->
                Failure.of(ErrorReason.UNAUTHENTICATED, String.valueOf(unknown.getMessage()));
            case OutOfTouchException away -> Failure.of(ErrorReason.NO_LEADER, String.valueOf(away.getMessage()));
            case UnreadChangeException unread -> ofStore(unread.failure()).applied();
            case RefusedChangeException refused ->
                Failure.of(
                        switch (refused.reason()) {
                            case INVALID -> ErrorReason.ACCESS_INVALID;
                            case NOT_FOUND -> ErrorReason.ACCESS_NOT_FOUND;
                            case CHANGED -> ErrorReason.CONFLICT;
                        },
                        String.valueOf(refused.getMessage()));
            default -> incident(cause);
        };
    }

    /// Returns the failure of a write, which also says whether the write may have been applied.
    /// This is uncertain only if the store failed or the leader was lost during the write, or the
    /// server has an error (G4). Whoever reads after a commit must mark that failure as applied.
    public static Failure ofWrite(Throwable thrown) {
        Failure failure = ofRead(thrown);
        if (failure.isApplied() || failure.isPerhapsApplied()) {
            return failure;
        }
        return switch (failure.reason()) {
            case STORE_FAILED, INTERNAL_ERROR -> failure.perhapsApplied();
            default -> failure.notApplied();
        };
    }

    private static Failure ofStore(StoreException failed) {
        String message = String.valueOf(failed.getMessage());
        return switch (failed) {
            case InvalidRequestException invalid ->
                Failure.of(ErrorReason.valueOf(invalid.reason().name()), message, keyOf(invalid));
            case RevisionException revision -> ofRevision(revision, message);
            case ResourceExhaustedException exhausted -> ofExhausted(exhausted, message);
            case CorruptionException corrupt ->
                logged(Failure.of(ErrorReason.CORRUPTION, message, placeOf(corrupt)), corrupt);
            case CompressionException _ -> counted(Failure.of(ErrorReason.COMPRESSION_MISSING, message));
            case StoreClosedException _ ->
                Failure.of(ErrorReason.SERVER_STOPPING, "the server is stopping: " + message);
            case StoreFailedException _ -> logged(Failure.of(ErrorReason.STORE_FAILED, message), failed);
            case NotLeadingException lost -> {
                Throwable reason = Objects.requireNonNullElse(lost.getCause(), lost);
                Failure failure = Failure.of(ErrorReason.NO_LEADER, String.valueOf(reason.getMessage()));
                yield lost.perhapsDone() ? failure.perhapsApplied() : failure;
            }
            case UnfinishedChangeException part ->
                Failure.of(reasonOf(Objects.requireNonNull(part.getCause())), message, "change", part.change())
                        .perhapsApplied();
            default -> incident(failed);
        };
    }

    private static ErrorReason reasonOf(Throwable stop) {
        return stop instanceof CancellationException
                ? ErrorReason.CALLER_SILENT
                : ofRead(stop).reason();
    }

    private static Object[] keyOf(InvalidRequestException invalid) {
        return invalid.key()
                .map(key -> new Object[] {"key", Base64.getEncoder().encodeToString(key.bytes())})
                .orElse(new Object[0]);
    }

    private static Object[] placeOf(CorruptionException corrupt) {
        return corrupt.getCause() instanceof DamagedFileException damaged
                ? new Object[] {"file", damaged.file(), "offset", damaged.offset()}
                : new Object[0];
    }

    private static Failure ofRevision(RevisionException revision, String message) {
        ErrorReason reason = switch (revision.reason()) {
            case FUTURE -> ErrorReason.REVISION_FUTURE;
            case TRIMMED -> ErrorReason.REVISION_TRIMMED;
            case LOST -> ErrorReason.REVISION_LOST;
            case FORGOTTEN -> ErrorReason.VERSION_FORGOTTEN;
            case AMBIGUOUS -> ErrorReason.TIME_AMBIGUOUS;
        };
        String limit = switch (revision.reason()) {
            case FUTURE -> "newest";
            case TRIMMED, FORGOTTEN -> "oldest";
            case LOST -> "resumed";
            case AMBIGUOUS -> "revision_max";
        };
        Failure failure = Failure.of(reason, message, "revision", revision.asked(), limit, revision.limit());
        return revision.prefix()
                .map(prefix -> failure.with("prefix", new String(prefix.bytes(), UTF_8)))
                .orElse(failure);
    }

    private static Failure ofExhausted(ResourceExhaustedException exhausted, String message) {
        return switch (exhausted.reason()) {
            case DISK_FULL ->
                counted(Failure.of(ErrorReason.DISK_FULL, message, figures(exhausted, "free_bytes", "needed_bytes")));
            case QUOTA_REACHED ->
                counted(Failure.of(
                        ErrorReason.QUOTA_REACHED, message, figures(exhausted, "used_bytes", "quota_bytes")));
            case TOO_MANY_LEASES ->
                Failure.of(ErrorReason.TOO_MANY_LEASES, message, figures(exhausted, "leases", "leases_max"));
            case TOO_MANY_FILES -> counted(Failure.of(ErrorReason.TOO_MANY_FILES, message));
            case OVERLOADED -> {
                Failure overloaded = Failure.overloaded("bytes of the store", 0);
                yield new Failure(overloaded.reason(), message, overloaded.metadata(), overloaded.retryAfterMs());
            }
        };
    }

    private static Object[] figures(ResourceExhaustedException exhausted, String actual, String limit) {
        return exhausted.actual() < 0
                ? new Object[0]
                : new Object[] {actual, exhausted.actual(), limit, exhausted.limit()};
    }

    /// Reports an exception that must not happen. The log has the whole exception under a number,
    /// and the caller gets the number.
    static Failure incident(Throwable cause) {
        long incident = INCIDENTS.incrementAndGet();
        LOGGER.log(System.Logger.Level.ERROR, "incident " + incident, cause);
        return Failure.of(
                ErrorReason.INTERNAL_ERROR,
                "an error of the server, incident " + incident + " in its log",
                "incident",
                incident);
    }

    /// Logs like [#counted], with the whole exception.
    private static Failure logged(Failure failure, Throwable cause) {
        long count = count(failure);
        if (Long.bitCount(count) == 1) {
            LOGGER.log(System.Logger.Level.WARNING, failure.message() + " (failure " + count + ")", cause);
        }
        return failure;
    }

    private static long count(Failure failure) {
        String kind = failure.reason() + " " + failure.metadata().getOrDefault("file", "");
        return COUNTS.computeIfAbsent(kind, _ -> new AtomicLong()).incrementAndGet();
    }

    /// Logs the first failure of its kind, the second, the fourth and so on, because a client that
    /// tries again and again must not fill the log, least of all on a full disk.
    public static Failure counted(Failure failure) {
        long count = count(failure);
        if (Long.bitCount(count) == 1) {
            LOGGER.log(
                    System.Logger.Level.WARNING, "{0}, refusal {1}: {2}", failure.reason(), count, failure.message());
        }
        return failure;
    }
}
