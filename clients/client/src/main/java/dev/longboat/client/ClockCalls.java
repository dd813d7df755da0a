package dev.longboat.client;

import dev.longboat.proto.v1.ClockState;
import dev.longboat.proto.v1.ClocksGrpc;
import dev.longboat.proto.v1.CorrectClockRequest;
import dev.longboat.proto.v1.ReadClockRequest;
import java.time.Duration;
import java.time.Instant;

/// The calls about the time with which a store stamps its commits. After one start with a clock
/// that was ahead, that time stands still in the future until somebody corrects it. Safe for
/// concurrent use.
public final class ClockCalls {
    private final CallDriver calls;

    ClockCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Compares the last commit with the server's clock.
    public ClockReading read() {
        return reading(calls.read(ClocksGrpc.getReadClockMethod(), ReadClockRequest.getDefaultInstance()));
    }

    /// Gives new commits the time of the server's clock, which must be right. Stored stamps stay.
    /// It needs the right `ADMIN` on all keys.
    ///
    /// @return the reading before the correction
    public ClockReading correct() {
        return reading(calls.write(ClocksGrpc.getCorrectClockMethod(), CorrectClockRequest.getDefaultInstance()));
    }

    private static ClockReading reading(ClockState wire) {
        return new ClockReading(Instant.ofEpochMilli(wire.getTimeMs()), Duration.ofMillis(wire.getAheadMs()));
    }

    /// How the last commit of a store stands to the clock of its server. Immutable.
    ///
    /// @param time  what the server's clock says
    /// @param ahead how far the last commit is ahead of that; zero up to five seconds
    public record ClockReading(Instant time, Duration ahead) {}
}
