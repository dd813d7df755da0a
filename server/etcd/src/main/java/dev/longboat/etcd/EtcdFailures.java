package dev.longboat.etcd;

import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status;

/// Translates our failures into etcd's errors. The code decides whether a client tries again, and
/// the text whether it lists again or logs in again. A failure that etcd does not know keeps our
/// code and our sentence. Holds no state.
public final class EtcdFailures {
    /// The metadata that marks a failure whose message is final, and names its code.
    private static final String CODE = "etcd_code";

    private EtcdFailures() {}

    /// Returns a failure that reaches the client with exactly this code and text.
    public static Failure verbatim(Status.Code code, String text) {
        return Failure.of(ErrorReason.ERROR_REASON_UNSPECIFIED, text, CODE, code);
    }

    /// Returns the exception that ends a call with a [#verbatim] failure.
    static RefusedException refusal(Status.Code code, String text) {
        return new RefusedException(verbatim(code, text));
    }

    /// Returns the status with which a failure ends a call that has one response.
    public static Status of(Failure failure) {
        String code = failure.metadata().get(CODE);
        if (code != null) {
            return Status.Code.valueOf(code).toStatus().withDescription(failure.message());
        }
        if (failure.isApplied()) {
            // Any error of etcd's would say that nothing was written.
            return Status.UNKNOWN.withDescription(failure.message());
        }
        return failure.isPerhapsApplied() ? EtcdError.TIMED_OUT.status() : ofReason(failure);
    }

    /// Returns the status with which a failure ends a stream of responses. What may soon be over is
    /// `UNAVAILABLE`, the only code after which every client resumes its watches.
    ///
    /// @param requiresLeader whether the caller has asked for etcd's "no leader". Clients give up
    ///     their watches when they get that text, so the others get our sentence
    public static Status ofStream(Failure failure, boolean requiresLeader) {
        boolean resumes = switch (failure.reason()) {
            case OVERLOADED, TOO_MANY_FILES -> true;
            case NO_LEADER -> !requiresLeader;
            default -> false;
        };
        return resumes ? Status.UNAVAILABLE.withDescription(failure.message()) : of(failure);
    }

    private static Status ofReason(Failure failure) {
        return switch (failure.reason()) {
            case KEY_EMPTY -> EtcdError.KEY_NOT_PROVIDED.status();
            case KEY_TWICE -> EtcdError.DUPLICATE_KEY.status();
            case VALUE_TOO_LARGE -> EtcdError.REQUEST_TOO_LARGE.status();
            case TTL_OUT_OF_RANGE -> EtcdError.LEASE_TTL_TOO_LARGE.status();
            case REVISION_FUTURE -> EtcdError.FUTURE_REVISION.status();
            case REVISION_TRIMMED, REVISION_LOST, VERSION_FORGOTTEN -> EtcdError.COMPACTED.status();
            case LEASE_NOT_FOUND -> EtcdError.LEASE_NOT_FOUND.status();
            case LEASE_EXISTS -> EtcdError.LEASE_EXISTS.status();
            case DISK_FULL, QUOTA_REACHED -> noSpace(failure.message());
            case OVERLOADED, TOO_MANY_FILES -> EtcdError.TOO_MANY_REQUESTS.status();
            case SERVER_STOPPING, STORE_FAILED -> EtcdError.STOPPED.status();
            case NO_LEADER -> EtcdError.NO_LEADER.status();
            case UNAUTHENTICATED -> EtcdError.INVALID_AUTH_TOKEN.status();
            case PERMISSION_DENIED -> EtcdError.PERMISSION_DENIED.status();
            default -> failure.status();
        };
    }

    /// Clients know this error by its exact text. It is longer only where etcd's remedy has been
    /// tried and cannot help.
    private static Status noSpace(String message) {
        int advice = message.indexOf("; --etcd-history all");
        Status status = EtcdError.NO_SPACE.status();
        return advice < 0 ? status : status.withDescription(status.getDescription() + message.substring(advice));
    }
}
