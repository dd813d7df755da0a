package dev.longboat.client;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import dev.longboat.api.Outcome;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import io.grpc.protobuf.StatusProto;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Turns the status of a failed call into the exception that the caller sees. The difficult case is
/// a failed write, see [#outcome]. Immutable.
final class Failures {
    private static final Pattern TRANSPORT_DEADLINE = Pattern.compile("(CallOptions|ClientCall|Context) deadline");

    /// How gRPC describes a stream that has ended without a status, as when a proxy cuts it.
    private static final Pattern CUT_STREAM =
            Pattern.compile("RST_STREAM|GOAWAY|unexpected EOS|end-of-stream mid-frame|missing GRPC status in response");

    /// The trailer in which a [RoutedCall] says at which node it has failed.
    static final Metadata.Key<String> NODE = Metadata.Key.of("longboat-node", Metadata.ASCII_STRING_MARSHALLER);

    /// The trailer that marks a refusal of a certificate which the client has since replaced.
    private static final Metadata.Key<String> RENEWED =
            Metadata.Key.of("longboat-renewed", Metadata.ASCII_STRING_MARSHALLER);

    private Failures() {}

    /// Returns the exception for a call through `channel` that failed with `thrown`.
    ///
    /// @param sent whether any part of the call may have reached the server
    static LongboatException of(Throwable thrown, Effect effect, boolean sent, ManagedChannel channel) {
        Status status = Status.fromThrowable(thrown);
        if (status.getCause() instanceof LongboatException known) {
            return known; // The client threw it while it read the answer.
        }
        Metadata trailers = Status.trailersFromThrowable(thrown);
        String server = trailers != null && trailers.containsKey(NODE) ? trailers.get(NODE) : channel.authority();
        com.google.rpc.Status rich = StatusProto.fromStatusAndTrailers(status, trailers);
        boolean serverSpoke = rich.getDetailsCount() > 0;
        if (!serverSpoke && channel.isShutdown()) {
            return local(Code.CANCELLED, "the client is closed", effect, sent);
        }
        if (deepest(thrown) instanceof OutOfMemoryError lack) {
            String message =
                    "the client is out of memory; are ranges or watches left open? (" + lack.getMessage() + ")";
            return of(Code.RESOURCE_EXHAUSTED, message, rich, effect, sent, thrown);
        }
        Optional<String> unsafe = serverSpoke || (sent && effect == Effect.WRITE && Encryption.isGarbled(thrown))
                ? Optional.empty()
                : Encryption.fault(thrown);
        if (unsafe.isPresent()) { // No call begins before the connection is safe.
            return of(Code.UNAVAILABLE, server + ": " + unsafe.get(), rich, effect, false, thrown);
        }
        Code code = !serverSpoke && isLostConnection(status) ? Code.UNAVAILABLE : status.getCode();
        String message = message(code, rich, thrown);
        if (!serverSpoke && message.startsWith("HTTP status code ")) { // The headers and the page follow.
            message = "a web server answered, with "
                    + message.lines().findFirst().orElseThrow() + "; is this the port of the console, or of a proxy?";
            if (code == Code.PERMISSION_DENIED || code == Code.UNAUTHENTICATED) {
                code = Code.FAILED_PRECONDITION; // The address is wrong, not the user or the rights.
            }
        } else if (!serverSpoke && code == Code.UNIMPLEMENTED) {
            message = "the server does not have this call: upgrade it, or check that it is a Longboat server ("
                    + message + ")";
            code = Code.FAILED_PRECONDITION;
        }
        return of(code, serverSpoke ? message : server + ": " + message, rich, effect, sent, thrown);
    }

    /// Returns whether gRPC has another code for what is a lost connection: one that closes just as
    /// a call begins, or a stream that a proxy cuts because it has lost the server.
    private static boolean isLostConnection(Status status) {
        Code code = status.getCode();
        return status.getCause() instanceof ClosedChannelException
                || ((code == Code.INTERNAL || code == Code.CANCELLED || code == Code.UNKNOWN)
                        && CUT_STREAM
                                .matcher(String.valueOf(status.getDescription()))
                                .find());
    }

    /// Returns the exception for an operation that the server refused within a session.
    static LongboatException of(com.google.rpc.Status rich, Effect effect) {
        Code code = Status.fromCodeValue(rich.getCode()).getCode();
        Throwable origin = StatusProto.toStatusRuntimeException(rich);
        return of(code, message(code, rich, origin), rich, effect, true, origin);
    }

    /// Returns the exception for a failure that the client itself has found, in a call that has
    /// certainly changed nothing.
    static LongboatException local(Code code, String message) {
        return local(code, message, Effect.READ, false);
    }

    /// Like [#local(Code, String)], for any call.
    ///
    /// @param sent whether any part of the call may have reached the server
    static LongboatException local(Code code, String message, Effect effect, boolean sent) {
        com.google.rpc.Status bare = com.google.rpc.Status.getDefaultInstance();
        Throwable origin = code.toStatus().withDescription(message).asRuntimeException();
        return of(code, message, bare, effect, sent, origin);
    }

    /// Returns the exception for a write that the server has applied, but whose answer this client
    /// does not understand.
    static LongboatException answerLost(String message) {
        Throwable origin = Code.INTERNAL.toStatus().withDescription(message).asRuntimeException();
        return new LongboatException.AnswerLost(new LongboatException.Cause(message, "", Map.of(), origin));
    }

    /// Returns the exception for a watch that has come back to a store with fewer revisions.
    static LongboatException replaced(long heard, long newest) {
        String message = "the watch had reached revision " + heard + ", but the store is now at " + newest
                + ", so it was wiped or replaced: read the keys again";
        Throwable origin = Code.OUT_OF_RANGE.toStatus().withDescription(message).asRuntimeException();
        return new LongboatException.InvalidRequest(
                new LongboatException.Cause(message, ErrorReason.REVISION_FUTURE.name(), Map.of(), origin));
    }

    /// Returns the exception for a call that was not sent, because no node of a cluster answers.
    static LongboatException noNode(String troubles) {
        return local(Code.UNAVAILABLE, "no node can be reached (" + troubles + ")");
    }

    /// Returns the exception for a call that was not sent, because it has waited in vain for a node
    /// of a cluster to become ready.
    static LongboatException noLeader(String troubles) {
        String message = "no node is ready (" + troubles + ")";
        return new LongboatException.Unavailable(new LongboatException.Cause(
                message, ErrorReason.NO_LEADER.name(), Map.of(), new TimeoutException(message)));
    }

    /// Returns a refusal of credentials as a passing failure. Such a refusal has changed nothing,
    /// unless it says otherwise.
    static StatusException asUnavailable(Status refusal, Metadata trailers) {
        ErrorInfo.Builder info = ErrorInfo.newBuilder().putMetadata("applied", "no");
        errorInfo(refusal, trailers).ifPresent(told -> info.putAllMetadata(told.getMetadataMap()));
        Metadata mark = new Metadata();
        mark.put(RENEWED, "yes");
        return StatusProto.toStatusException(
                com.google.rpc.Status.newBuilder()
                        .setCode(Code.UNAVAILABLE.value())
                        .setMessage("the client connects again with its renewed certificate, after: "
                                + refusal.getDescription())
                        .addDetails(Any.pack(info.build()))
                        .build(),
                mark);
    }

    /// Returns whether [#asUnavailable] has made a failure.
    static boolean isOfFormerCertificate(Throwable thrown) {
        Metadata trailers = Status.trailersFromThrowable(thrown);
        return trailers != null && trailers.containsKey(RENEWED);
    }

    /// Returns whether the server has ended a session with the word that its unanswered requests
    /// were not begun.
    static boolean saysNotApplied(Status status, Metadata trailers) {
        return errorInfo(status, trailers)
                .filter(info -> info.getMetadataOrDefault("applied", "").equals("no"))
                .isPresent();
    }

    /// Returns whether a cluster has said that the write with an id was not applied and never will
    /// be. Its repetition is not limited by the number of attempts.
    static boolean isVoidAttempt(LongboatException failure) {
        return failure.reason().equals(ErrorReason.WRITE_NOT_APPLIED.name());
    }

    /// Like [#isVoidAttempt(LongboatException)]. A node that says so is well.
    static boolean isVoidAttempt(Status status, Metadata trailers) {
        return errorInfo(status, trailers)
                .filter(info -> info.getReason().equals(ErrorReason.WRITE_NOT_APPLIED.name()))
                .isPresent();
    }

    /// Returns whether a call has ended because its caller gave up or closed the client.
    static boolean isCancellation(LongboatException failure) {
        Status status = Status.fromThrowable(failure);
        return status.getCode() == Code.CANCELLED && !isLostConnection(status);
    }

    /// Returns whether a call has used up its time by waiting for a node.
    static boolean hasWaited(LongboatException failure) {
        return failure.getCause() instanceof TimeoutException;
    }

    /// Returns whether the same call may be sent again: it changed nothing, and it may succeed next
    /// time (K1).
    static boolean mayRepeat(LongboatException failure) {
        if (failure instanceof LongboatException.Unavailable) {
            return Encryption.fault(failure.getCause()).isEmpty();
        }
        return failure instanceof LongboatException.ResourceExhausted
                && failure.reason().equals(ErrorReason.OVERLOADED.name());
    }

    private static LongboatException of(
            Code code, String message, com.google.rpc.Status rich, Effect effect, boolean sent, Throwable origin) {
        ErrorInfo info = errorInfo(rich);
        String reason = info == null ? "" : info.getReason();
        Map<String, String> details = info == null ? Map.of() : info.getMetadataMap();
        var cause = new LongboatException.Cause(message, reason, details, origin);
        return switch (effect == Effect.WRITE ? outcome(code, details, sent) : Outcome.NOT_APPLIED) {
            case APPLIED -> new LongboatException.AnswerLost(cause);
            case UNKNOWN -> new LongboatException.OutcomeUnknown(cause);
            case NOT_APPLIED -> withoutEffect(code, cause);
        };
    }

    /// Returns whether a failed write was applied all the same. The server says so in the details
    /// of the failure. If there are no details, a write has certainly not been applied only if it
    /// was not sent, or if the status is one that is given before a request is looked at (K2).
    private static Outcome outcome(Code code, Map<String, String> details, boolean sent) {
        return switch (details.getOrDefault("applied", "")) {
            case "yes" -> Outcome.APPLIED;
            case "no" -> Outcome.NOT_APPLIED;
            case "unknown" -> Outcome.UNKNOWN;
            default -> sent && mayComeLate(code) ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
        };
    }

    /// Returns whether a failure with this code may have come after the write was applied. Such a
    /// status has no details: it comes from the transport, or from a server that met an unexpected
    /// error. The other codes are only given before a request is looked at.
    private static boolean mayComeLate(Code code) {
        return switch (code) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, INTERNAL, UNKNOWN, DATA_LOSS, OK -> true;
            case RESOURCE_EXHAUSTED -> true; // The transport says so of an answer that is too long.

            case INVALID_ARGUMENT,
                    OUT_OF_RANGE,
                    NOT_FOUND,
                    FAILED_PRECONDITION,
                    ALREADY_EXISTS,
                    ABORTED,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    UNIMPLEMENTED -> false;
        };
    }

    private static LongboatException withoutEffect(Code code, LongboatException.Cause cause) {
        return switch (code) {
            case INVALID_ARGUMENT, OUT_OF_RANGE, NOT_FOUND, FAILED_PRECONDITION, ALREADY_EXISTS ->
                new LongboatException.InvalidRequest(cause);
            case UNAVAILABLE -> new LongboatException.Unavailable(cause);
            case DEADLINE_EXCEEDED -> new LongboatException.DeadlineExceeded(cause);
            case RESOURCE_EXHAUSTED -> new LongboatException.ResourceExhausted(cause);
            case ABORTED -> new LongboatException.Conflict(cause);
            case PERMISSION_DENIED, UNAUTHENTICATED -> new LongboatException.NotPermitted(cause);
            case CANCELLED -> new LongboatException.Cancelled(cause);
            case INTERNAL, UNKNOWN, DATA_LOSS, UNIMPLEMENTED, OK -> new LongboatException.ServerFault(cause);
        };
    }

    private static Optional<ErrorInfo> errorInfo(Status status, Metadata trailers) {
        try {
            return Optional.ofNullable(errorInfo(StatusProto.fromStatusAndTrailers(status, trailers)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // The details are damaged, or belong to another status.
        }
    }

    private static @Nullable ErrorInfo errorInfo(com.google.rpc.Status rich) {
        for (Any detail : rich.getDetailsList()) {
            if (detail.is(ErrorInfo.class)) {
                try {
                    return detail.unpack(ErrorInfo.class);
                } catch (InvalidProtocolBufferException e) {
                    return null; // Damaged details are ignored. The status is still valid.
                }
            }
        }
        return null;
    }

    /// Returns the message for the caller. Usually that is the server's own message. If the
    /// transport failed, its innermost cause is the most useful ("Connection refused"). If the
    /// deadline has passed, the transport's internal timings are left out.
    private static String message(Code code, com.google.rpc.Status rich, Throwable origin) {
        String said = rich.getMessage();
        if (code == Code.DEADLINE_EXCEEDED && TRANSPORT_DEADLINE.matcher(said).lookingAt()) {
            return "no answer within the deadline";
        }
        String inner = deepest(origin).getMessage();
        if (origin.getCause() == null || inner == null || inner.isEmpty()) {
            return said.isEmpty() ? code.name() : said;
        }
        return said.isEmpty() || said.equals("io exception") ? inner : said + ": " + inner;
    }

    private static Throwable deepest(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return cause == null ? thrown : deepest(cause);
    }

    /// Returns the exception for a request that the client itself finds impossible.
    static LongboatException invalid(ErrorReason reason, String message) {
        return new LongboatException.InvalidRequest(cause(Code.INVALID_ARGUMENT, reason, message));
    }

    static LongboatException.Cause cause(Code code, ErrorReason reason, String message) {
        return new LongboatException.Cause(
                message, reason.name(), Map.of(), code.toStatus().asRuntimeException());
    }
}
