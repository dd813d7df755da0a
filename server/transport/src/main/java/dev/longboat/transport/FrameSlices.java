package dev.longboat.transport;

import io.netty.buffer.ByteBuf;

/// Cuts what a client of HTTP/2 sends into slices of a few frames. It must see every byte of the
/// connection, from the first on. Confined to the event loop of the connection.
///
/// The rest of a frame that began earlier is a slice of its own. The decoder copies a slice to what
/// it has kept, and would otherwise copy all of a long request.
final class FrameSlices implements ReadThrottle.Slices {
    /// The most frames that end in one slice.
    static final int FRAMES_MAX = 8;

    private static final int PREFACE_BYTES = 24;
    private static final int HEAD_BYTES = 9;

    /// The head of a frame begins with the length of its body, in so many bytes.
    private static final int LENGTH_BYTES = 3;

    private int lengthBytesSeen;
    private int length;

    /// The bytes up to the next frame.
    private int bytesLeft = PREFACE_BYTES;

    @Override
    public int next(ByteBuf came, int bytesMax) {
        int at = came.readerIndex();
        int end = at + bytesMax;
        int frames = 0;
        int framesMax = bytesLeft > 0 ? 1 : FRAMES_MAX;
        while (at < end && frames < framesMax) {
            if (bytesLeft > 0) {
                int bytes = Math.min(bytesLeft, end - at);
                at += bytes;
                bytesLeft -= bytes;
                frames += bytesLeft == 0 ? 1 : 0;
            } else {
                addToLength(came.getUnsignedByte(at++));
            }
        }
        return at - came.readerIndex();
    }

    private void addToLength(int next) {
        length = (length << Byte.SIZE) | next;
        if (++lengthBytesSeen == LENGTH_BYTES) {
            bytesLeft = HEAD_BYTES - LENGTH_BYTES + length;
            lengthBytesSeen = 0;
            length = 0;
        }
    }
}
