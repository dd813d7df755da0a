package dev.longboat.calls;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.protobuf.StatusProto;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// An error as a caller sees it: a status, a reason from the interface and the numbers of the case.
/// Immutable.
///
/// @param reason why the request failed; decides the status
/// @param message one sentence for people, without its middle when it names something long
/// @param metadata the numbers and names, as `longboat.proto` lists them for the reason, without
///     the long ones
/// @param retryAfterMs the milliseconds after which to try again, or 0 for no such advice
public record Failure(ErrorReason reason, String message, Map<String, String> metadata, long retryAfterMs) {
    private static final String DOMAIN = "longboat.dev";
    private static final Metadata.Key<com.google.rpc.Status> DETAILS = Metadata.Key.of(
            "grpc-status-details-bin", ProtoUtils.metadataMarshaller(com.google.rpc.Status.getDefaultInstance()));

    /// The most characters of the message and of each value of the metadata. Clients accept 8 KiB
    /// of trailers, in which a character can take 13 bytes.
    private static final int TEXT_MAX = 500;

    public Failure {
        if (message.length() > TEXT_MAX) {
            int end = TEXT_MAX / 2 - 1;
            message = message.substring(0, end) + "…" + message.substring(message.length() - end);
        }
        metadata = metadata.entrySet().stream()
                .filter(entry -> entry.getValue().length() <= TEXT_MAX)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns a failure whose metadata is given as names and values in turn.
    public static Failure of(ErrorReason reason, String message, Object... namesAndValues) {
        Map<String, String> metadata = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            metadata.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
        }
        return new Failure(reason, message, metadata, 0);
    }

    /// Returns the failure that says that too much is in flight. The same call may succeed soon.
    public static Failure overloaded(String limit, long limitValue) {
        return new Failure(
                ErrorReason.OVERLOADED,
                "the server is at its limit of " + limitValue + " " + limit + ", try again",
                Map.of("limit", limit),
                50);
    }

    /// Returns the failure of something that has too many bytes.
    ///
    /// @param found says how many, such as `the key has 70000 bytes`
    /// @param advice ends the message; may be empty
    public static Failure tooLong(ErrorReason reason, String found, long bytes, long bytesMax, String advice) {
        String message = found + ", at most " + bytesMax + " are allowed" + advice;
        return of(reason, message, "bytes", bytes, "bytes_max", bytesMax);
    }

    /// Returns the failure with which a call was ended; empty if its status is not one of ours.
    public static Optional<Failure> sent(Status status, Metadata trailers) {
        com.google.rpc.Status sent = StatusProto.fromStatusAndTrailers(status, trailers);
        return sent.getDetailsList().stream()
                .filter(detail -> detail.is(ErrorInfo.class))
                .map(Failure::unpack)
                .map(info ->
                        new Failure(ErrorReason.valueOf(info.getReason()), sent.getMessage(), info.getMetadataMap(), 0))
                .findFirst();
    }

    private static ErrorInfo unpack(Any detail) {
        try {
            return detail.unpack(ErrorInfo.class);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the details of a failure cannot be read", e);
        }
    }

    /// Returns this failure, marked as that of a write that certainly changed nothing.
    public Failure notApplied() {
        return with("applied", "no");
    }

    /// Returns this failure, marked as that of a write that may have been applied.
    public Failure perhapsApplied() {
        return with("applied", "unknown");
    }

    /// Returns this failure, marked as that of a write that is done but cannot be answered.
    public Failure applied() {
        return isApplied()
                ? this
                : new Failure(reason, "the write is done, but cannot be answered: " + message, metadata, 0)
                        .with("applied", "yes");
    }

    /// Returns whether the write is done and only its answer failed.
    public boolean isApplied() {
        return "yes".equals(metadata.get("applied"));
    }

    /// Returns whether it is unknown if the write is done.
    public boolean isPerhapsApplied() {
        return "unknown".equals(metadata.get("applied"));
    }

    Failure with(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(metadata);
        all.put(name, value);
        return new Failure(reason, message, all, retryAfterMs);
    }

    /// The status code that belongs to the reason.
    public Status.Code code() {
        return switch (reason) {
            case KEY_EMPTY,
                    KEY_TOO_LONG,
                    VALUE_TOO_LARGE,
                    CHUNK_TOO_LARGE,
                    NUMBER_OUT_OF_RANGE,
                    TTL_OUT_OF_RANGE,
                    SELECTOR_MISSING,
                    VALUE_NOT_NUMBER,
                    OPERATION_MISSING,
                    CONDITION_INVALID,
                    VIEW_IN_TRANSACTION,
                    KEY_TWICE,
                    TRANSACTION_TOO_LARGE,
                    TRANSACTION_TOO_DEEP,
                    STREAM_OUT_OF_ORDER,
                    LENGTH_MISMATCH,
                    SESSION_ID_INVALID,
                    MESSAGE_MALFORMED,
                    ACCESS_INVALID -> Status.Code.INVALID_ARGUMENT;
            case REVISION_FUTURE, REVISION_TRIMMED, REVISION_LOST, VERSION_FORGOTTEN, TIME_AMBIGUOUS ->
                Status.Code.OUT_OF_RANGE;
            case LEASE_NOT_FOUND, ACCESS_NOT_FOUND -> Status.Code.NOT_FOUND;
            case LEASE_EXISTS -> Status.Code.ALREADY_EXISTS;
            case KEY_NOT_TEXT, VALUE_NOT_TEXT, COMPRESSION_MISSING, CLUSTER_REFUSED, SITE_REFUSED, WRITE_UNKNOWN ->
                Status.Code.FAILED_PRECONDITION;
            case CONFLICT, UPLOAD_CLOSED -> Status.Code.ABORTED;
            case OVERLOADED, ANSWER_TOO_LARGE, DISK_FULL, QUOTA_REACHED, TOO_MANY_FILES, TOO_MANY_LEASES ->
                Status.Code.RESOURCE_EXHAUSTED;
            case SERVER_STOPPING, STORE_FAILED, CALLER_SILENT, NO_LEADER, WRITE_NOT_APPLIED -> Status.Code.UNAVAILABLE;
            case UNAUTHENTICATED -> Status.Code.UNAUTHENTICATED;
            case PERMISSION_DENIED -> Status.Code.PERMISSION_DENIED;
            case CORRUPTION -> Status.Code.DATA_LOSS;
            case INTERNAL_ERROR, ERROR_REASON_UNSPECIFIED, UNRECOGNIZED -> Status.Code.INTERNAL;
        };
    }

    /// Returns the status with which the call ends.
    public Status status() {
        return Status.fromCode(code()).withDescription(message);
    }

    /// Returns the trailers with which the call ends. They carry the details.
    public Metadata trailers() {
        Metadata trailers = new Metadata();
        trailers.put(DETAILS, details());
        return trailers;
    }

    /// Returns the status with its details, as trailers and sessions carry it.
    public com.google.rpc.Status details() {
        com.google.rpc.Status.Builder status = com.google.rpc.Status.newBuilder()
                .setCode(code().value())
                .setMessage(message)
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setDomain(DOMAIN)
                        .setReason(reason.name())
                        .putAllMetadata(metadata)
                        .build()));
        if (retryAfterMs > 0) {
            status.addDetails(Any.pack(RetryInfo.newBuilder()
                    .setRetryDelay(com.google.protobuf.Duration.newBuilder()
                            .setSeconds(retryAfterMs / 1000)
                            .setNanos((int) (retryAfterMs % 1000) * 1_000_000))
                    .build()));
        }
        return status.build();
    }
}
