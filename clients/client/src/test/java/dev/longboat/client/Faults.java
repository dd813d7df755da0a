package dev.longboat.client;

import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;

/// The errors that tests let the server return. Immutable.
public final class Faults {
    private Faults() {}

    /// Returns the error that the transport reports when it has lost the server.
    public static StatusRuntimeException lost() {
        return Code.UNAVAILABLE.toStatus().withDescription("connection lost").asRuntimeException();
    }

    public static StatusRuntimeException stopping() {
        return Refusal.of(
                Code.UNAVAILABLE, ErrorReason.SERVER_STOPPING, "the server is stopping", Map.of("applied", "no"));
    }

    /// Returns the error of a node that has found no leader, or has lost it during a write.
    ///
    /// @param applied `no` or `unknown`
    public static StatusRuntimeException noLeader(String applied) {
        return Refusal.of(Code.UNAVAILABLE, ErrorReason.NO_LEADER, "there is no leader", Map.of("applied", applied));
    }

    public static StatusRuntimeException overloaded() {
        return Refusal.of(
                Code.RESOURCE_EXHAUSTED,
                ErrorReason.OVERLOADED,
                "64 MiB are in flight",
                Map.of("applied", "no", "limit", "67108864"));
    }

    public static StatusRuntimeException diskFull() {
        return Refusal.of(
                Code.RESOURCE_EXHAUSTED,
                ErrorReason.DISK_FULL,
                "the disk has 4096 bytes left",
                Map.of("applied", "no", "free_bytes", "4096", "needed_bytes", "1048576"));
    }

    public static StatusRuntimeException storeFailed() {
        return Refusal.of(
                Code.UNAVAILABLE,
                ErrorReason.STORE_FAILED,
                "a sync of journal/00000003.seg failed",
                Map.of("applied", "unknown"));
    }

    /// Returns the error of a server that has applied a write but cannot send its result.
    public static StatusRuntimeException doneUnanswered() {
        return Refusal.of(
                Code.RESOURCE_EXHAUSTED,
                ErrorReason.OVERLOADED,
                "64 MiB of answers are in flight",
                Map.of("applied", "yes", "limit", "67108864"));
    }

    public static StatusRuntimeException denied() {
        return Code.PERMISSION_DENIED
                .toStatus()
                .withDescription("reader may not write")
                .asRuntimeException();
    }

    public static StatusRuntimeException incident() {
        return Refusal.of(Code.INTERNAL, ErrorReason.INTERNAL_ERROR, "incident 1 in its log", Map.of("incident", "1"));
    }

    public static StatusRuntimeException damaged() {
        return Refusal.of(
                Code.DATA_LOSS,
                ErrorReason.CORRUPTION,
                "checksum mismatch in tables/00000004.tbl at 8192",
                Map.of("file", "tables/00000004.tbl", "offset", "8192"));
    }

    /// Returns options with such short retry delays that they do not slow down a test.
    static ClientOptions quick() {
        return TestClients.OPTIONS.retryDelays(Duration.ofMillis(1), Duration.ofMillis(2));
    }
}
