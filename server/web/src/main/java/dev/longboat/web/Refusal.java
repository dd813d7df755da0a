package dev.longboat.web;

import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.proto.v1.ErrorReason;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/// Makes the answers to requests that have failed: a status, and a JSON document with a reason for
/// programs and a message for people. The reasons are those of gRPC. Immutable; holds no state.
public final class Refusal {
    private static final String JSON = "application/json";
    private static final int NO_ROOM = 507;

    private Refusal() {}

    /// Returns the answer to a request that has ended with an exception.
    ///
    /// @param isRead whether the request could change nothing. Otherwise the answer says whether
    ///     something may have changed
    static Answer.Bytes of(Throwable thrown, boolean isRead) {
        // The work was ended from outside. If its client has left, nobody learns of it; otherwise
        // the server is stopping.
        if (thrown instanceof InterruptedException
                || thrown instanceof CancellationException
                || thrown instanceof RejectedExecutionException) {
            Failure stopping = Failure.of(ErrorReason.SERVER_STOPPING, "the server is stopping");
            return of(isRead ? stopping : stopping.perhapsApplied());
        }
        return of(isRead ? Failures.ofRead(thrown) : Failures.ofWrite(thrown));
    }

    private static Answer.Bytes of(Failure failure) {
        Map<String, String> headers = failure.retryAfterMs() > 0
                ? Map.of("Retry-After", String.valueOf(Math.ceilDiv(failure.retryAfterMs(), 1000)))
                : Map.of();
        return new Answer.Bytes(status(failure), JSON, document(failure), headers);
    }

    /// Returns the answer to a request for something that is not there.
    public static Answer.Bytes notFound(String message) {
        return of(404, "NOT_FOUND", message);
    }

    /// Returns the answer to a write whose conditional header does not hold.
    public static Answer.Bytes preconditionFailed(String message) {
        return new Answer.Bytes(412, JSON, document(ErrorReason.CONFLICT.name(), message, "no"), Map.of());
    }

    /// Returns the answer to a request for something that is there, with a method that it lacks.
    ///
    /// @param methods those that it has; `GET` also stands for `HEAD`
    public static Answer.Bytes wrongMethod(Collection<String> methods) {
        String allowed = methods.stream()
                .sorted()
                .map(method -> method.equals("GET") ? "GET, HEAD" : method)
                .collect(Collectors.joining(", "));
        return new Answer.Bytes(
                405, JSON, document("METHOD_NOT_ALLOWED", "only " + allowed, ""), Map.of("Allow", allowed));
    }

    /// Returns the answer to a request whose body is compressed, or only a part.
    static Answer.Bytes encodedBody() {
        String message = "send the whole body uncompressed, without Content-Encoding and Content-Range;"
                + " to store compressed bytes as they are, leave out the header";
        return new Answer.Bytes(
                415, JSON, document("UNSUPPORTED_ENCODING", message, "no"), Map.of("Accept-Encoding", "identity"));
    }

    /// Returns the answer to a request that is refused before it reaches a [Site].
    static Answer.Bytes of(int status, String reason, String message) {
        return new Answer.Bytes(status, JSON, document(reason, message, ""), Map.of());
    }

    private static int status(Failure failure) {
        if (failure.reason() == ErrorReason.DISK_FULL || failure.reason() == ErrorReason.QUOTA_REACHED) {
            return NO_ROOM;
        }
        return switch (failure.code()) {
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ABORTED, ALREADY_EXISTS -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case UNAVAILABLE -> 503;
            case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, UNIMPLEMENTED, INTERNAL, DATA_LOSS -> 500;
        };
    }

    /// Returns the document that describes a failure, in one line.
    static byte[] document(Failure failure) {
        Map<String, String> metadata = failure.metadata();
        String details = metadata.keySet().stream()
                .filter(name -> metadata.containsKey("problem") && !name.equals("applied"))
                .sorted()
                .map(name -> quoted(name) + ": " + quoted(metadata.getOrDefault(name, "")))
                .collect(Collectors.joining(", "));
        return document(failure.reason().name(), failure.message(), metadata.getOrDefault("applied", ""), details);
    }

    private static byte[] document(String reason, String message, String applied) {
        return document(reason, message, applied, "");
    }

    /// @param details the fields from which a page makes a sentence of its own
    private static byte[] document(String reason, String message, String applied, String details) {
        String text = "{\"reason\": " + quoted(reason) + ", \"message\": " + quoted(message)
                + (applied.isEmpty() ? "" : ", \"applied\": " + quoted(applied))
                + (details.isEmpty() ? "" : ", \"details\": {" + details + "}") + "}";
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(letter -> {
            if (letter < ' ') {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", letter));
            } else {
                quoted.append(letter == '"' || letter == '\\' ? "\\" : "").append((char) letter);
            }
        });
        return quoted.append('"').toString();
    }
}
