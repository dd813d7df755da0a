package dev.longboat.grpc.method;

import dev.longboat.api.Value;
import dev.longboat.calls.Reply;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;

/// The bytes of one value on their way into messages. One piece of them, up to 1 MiB, is in memory.
/// It can be released at any time, and is read again when more of it is needed. Confined to one
/// thread at a time.
public final class ValueBytes {
    private static final byte[] NOTHING = {};

    private final Value value;
    private long bytesLeft;
    private Iterator<byte[]> pieces = Collections.emptyIterator();

    /// The piece in memory, of which some bytes have not been taken yet.
    private byte[] piece = NOTHING;

    private int pieceNumber;
    private int pieceOffset;

    public ValueBytes(Value value) {
        this.value = value;
        this.bytesLeft = value.size();
    }

    public boolean isEmpty() {
        return bytesLeft == 0;
    }

    /// Takes the next bytes, as a field of a message.
    public Reply.Bytes take(int field, int bytesMax) {
        return new Reply.Bytes(field, take(bytesMax));
    }

    /// Takes the next bytes, which must not be changed.
    ///
    /// @param bytesMax the most to take; fewer are taken where a piece ends
    public ByteBuffer take(int bytesMax) {
        if (piece.length == 0) {
            piece = nextPiece();
        }
        int length = Math.min(bytesMax, piece.length - pieceOffset);
        ByteBuffer taken = ByteBuffer.wrap(piece, pieceOffset, length);
        bytesLeft -= length;
        pieceOffset += length;
        if (pieceOffset == piece.length) {
            piece = NOTHING;
            pieceNumber++;
            pieceOffset = 0;
        }
        return taken;
    }

    private byte[] nextPiece() {
        if (!pieces.hasNext()) {
            pieces = value.pieces(pieceNumber).iterator();
        }
        return pieces.next();
    }

    /// Returns how many bytes of memory the piece takes.
    public int heldBytes() {
        return piece.length;
    }

    /// Lets go of the piece.
    public void release() {
        piece = NOTHING;
        pieces = Collections.emptyIterator();
    }
}
