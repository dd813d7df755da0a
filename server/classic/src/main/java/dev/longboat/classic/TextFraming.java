package dev.longboat.classic;

import dev.longboat.calls.Failure;
import dev.longboat.proto.v1.ErrorReason;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Cuts the bytes of a connection into commands (N1). Before the first newline, everything that has
/// arrived is one command once nothing follows for a while. After it, each line is a command.
///
/// Holds at most one incomplete command, of bounded length. If a command is too long, or there is
/// no memory for it, the rest of it is dropped as it arrives. Confined to its connection's event
/// loop.
final class TextFraming {
    private static final int LEAST_BYTES = 512;
    private static final int LONG_BYTES = 256 << 10;
    private static final byte NEWLINE = '\n';
    private static final byte RETURN = '\r';

    /// The heap that a waiting command takes besides its bytes.
    private static final int COMMAND_BYTES = 64;

    private final int commandBytesMax;
    private byte[] bytes = new byte[LEAST_BYTES];
    private int start;
    private int scanned;
    private int end;
    private boolean lines;

    /// The bytes that have arrived since [#rest] was last called.
    private long bytesCome;

    /// Why the command that is arriving is dropped, if it is.
    private @Nullable Failure dropping;

    /// How many bytes of that command have been dropped. Only its whole length tells whether it is
    /// worth sending again.
    private long droppedBytes;

    /// A command that has been cut out. Immutable.
    ///
    /// @param bytes the memory that the command holds
    record Frame(TextCommand command, int bytes) {}

    /// @param commandBytesMax the longest command; the buffer for it is hardly longer
    TextFraming(int commandBytesMax) {
        this.commandBytesMax = commandBytesMax;
    }

    /// Returns whether a newline has arrived.
    boolean hasLines() {
        return lines;
    }

    /// Returns whether part of a command has arrived.
    boolean hasPart() {
        return end > start || dropping != null;
    }

    /// Returns the length of the incomplete command.
    int bytesWaiting() {
        return end - start;
    }

    /// Returns how many bytes of a command without a newline have arrived, even if it is dropped.
    long bytesCome() {
        return bytesCome;
    }

    /// Returns the bytes of memory that the framing holds.
    int bytesHeld() {
        return bytes.length;
    }

    /// Adds the bytes that have arrived.
    void append(ByteBuf came) {
        int count = came.readableBytes();
        makeRoom(count);
        came.readBytes(bytes, end, count);
        end += count;
        bytesCome += count;
    }

    /// Returns the next complete line, if there is one.
    Optional<Frame> nextLine() {
        while (scanned < end && bytes[scanned] != NEWLINE) {
            scanned++;
        }
        if (scanned == end) {
            dropIfTooLong();
            return Optional.empty();
        }
        lines = true;
        int to = scanned > start && bytes[scanned - 1] == RETURN ? scanned - 1 : scanned;
        Frame line = frame(to);
        start = scanned + 1;
        scanned = start;
        return Optional.of(line);
    }

    /// Returns the incomplete line as a command. Called when nothing follows it.
    Optional<Frame> rest() {
        if (!hasPart()) {
            return Optional.empty();
        }
        Frame rest = frame(end);
        bytesCome = 0;
        start = end;
        scanned = end;
        return Optional.of(rest);
    }

    /// Drops the command that is arriving.
    void drop(Failure why) {
        dropping = dropping == null ? why : dropping;
        droppedBytes += end - start;
        start = end;
        scanned = end;
        shrink();
    }

    /// Gives up the buffer if it is empty, or long and mostly empty.
    void loosen() {
        if (start == end || (bytes.length > LONG_BYTES && end - start < bytes.length / 4)) {
            trim();
        }
    }

    /// Gives up the memory that the bytes which are left do not need.
    void trim() {
        int held = end - start;
        if (bytes.length > Math.max(LEAST_BYTES, held)) {
            bytes = Arrays.copyOfRange(bytes, start, start + Math.max(LEAST_BYTES, held));
            scanned -= start;
            end = held;
            start = 0;
        }
    }

    private Frame frame(int to) {
        Failure dropped = dropping;
        long length = droppedBytes + to - start;
        dropping = null;
        droppedBytes = 0;
        Failure refusal = length > commandBytesMax ? tooLong() : dropped;
        return refusal != null
                ? new Frame(new TextCommand.Refused(refusal), COMMAND_BYTES)
                : new Frame(TextCommand.of(Arrays.copyOfRange(bytes, start, to)), COMMAND_BYTES + to - start);
    }

    private void dropIfTooLong() {
        if (dropping != null) {
            droppedBytes += end - start;
            start = end;
        } else if (end - start > commandBytesMax + (mayEndALine() ? 1 : 0)) {
            drop(tooLong());
        }
    }

    /// Returns whether the last byte may be the first half of a line end, which does not belong to
    /// the command.
    private boolean mayEndALine() {
        return end > start && bytes[end - 1] == RETURN;
    }

    private Failure tooLong() {
        return Failure.of(
                ErrorReason.VALUE_TOO_LARGE,
                "a command has at most " + commandBytesMax + " bytes here",
                "bytes_max",
                commandBytesMax);
    }

    private void makeRoom(int count) {
        if (start == end) {
            start = 0;
            scanned = 0;
            end = 0;
            shrink();
        }
        if (bytes.length - end >= count) {
            return;
        }
        int held = end - start;
        int doubled = Math.min(2 * bytes.length, commandBytesMax + Math.min(LONG_BYTES, commandBytesMax / 32));
        byte[] target = held + count <= bytes.length ? bytes : new byte[Math.max(held + count, doubled)];
        System.arraycopy(bytes, start, target, 0, held);
        bytes = target;
        scanned -= start;
        end = held;
        start = 0;
    }

    private void shrink() {
        if (start == end && bytes.length > LEAST_BYTES) {
            bytes = new byte[LEAST_BYTES];
            start = 0;
            scanned = 0;
            end = 0;
        }
    }
}
