package dev.longboat.backup.internal;

import dev.longboat.backup.HeldFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Cuts one file of a backup into pieces, and works out its checksum. It continues what an earlier
/// backup has of the file. Confined to one thread at a time.
public final class PieceWriter {
    /// So many short pieces at the end of a growing file are sent again as one. With the two sizes
    /// that count as short, a byte is sent about three times at most.
    private static final int SHORT_PIECES_MAX = 16;

    private static final List<Integer> SHORT_PIECE_BYTES = List.of(1 << 20, 64 << 10);

    private final Sink sink;
    private final HeldFile kept;
    private final long fileBytes;
    private final List<Piece> pieces;
    private final CRC32C sumOfNew = new CRC32C();
    private ByteBuffer pending = ByteBuffer.allocate(0);
    private long offset;

    /// Stores the bytes of one piece.
    public interface Sink {
        Piece store(byte[] bytes) throws IOException;
    }

    /// Fills a buffer with the bytes of the file from an offset on.
    public interface Source {
        void fill(long offset, ByteBuffer target);
    }

    /// Reads a kept piece again, which begins at an offset of the file.
    public interface KeptBytes {
        byte[] read(Piece piece, long offset) throws IOException;
    }

    /// @param kept the beginning of the file that `keptPieces` hold; of length 0 for a new file
    public PieceWriter(Sink sink, HeldFile kept, List<Piece> keptPieces, long fileBytes) {
        this.sink = sink;
        this.kept = kept;
        this.fileBytes = fileBytes;
        this.pieces = new ArrayList<>(keptPieces);
        this.offset = kept.bytes();
    }

    /// Returns the short pieces at the end of a file that are joined when it grows; mostly none.
    public static List<Piece> joinable(List<Piece> pieces) {
        for (int shortBytes : SHORT_PIECE_BYTES) {
            int first = pieces.size();
            int bytes = 0;
            while (first > 0 && pieces.get(first - 1).bytes() < shortBytes && bytes <= Piece.BYTES_MAX - shortBytes) {
                bytes += pieces.get(--first).bytes();
            }
            if (pieces.size() - first >= SHORT_PIECES_MAX && bytes >= shortBytes) {
                return List.copyOf(pieces.subList(first, pieces.size()));
            }
        }
        return List.of();
    }

    /// Replaces the [#joinable] pieces by one, so that frequent backups do not leave thousands of
    /// tiny objects. They stay if their bytes have been damaged since. Call it before [#append].
    public void joinShortPieces(KeptBytes keptBytes) throws IOException {
        List<Piece> parts = joinable(pieces);
        if (parts.isEmpty() || offset == fileBytes) {
            return;
        }
        ByteBuffer joined =
                ByteBuffer.allocate(parts.stream().mapToInt(Piece::bytes).sum());
        for (Piece part : parts) {
            byte[] bytes = keptBytes.read(part, offset - joined.remaining());
            if (!part.matches(bytes)) {
                return;
            }
            joined.put(bytes);
        }
        pieces.subList(pieces.size() - parts.size(), pieces.size()).clear();
        pieces.add(sink.store(joined.array()));
    }

    /// Takes the next bytes of the file, and stores each piece that they complete. It asks for them
    /// in chunks, because the JDK takes native memory for the whole of each read.
    public void append(long bytes, Source source) throws IOException {
        if (bytes > bytesLeft()) {
            throw new IllegalArgumentException(kept.name() + " has only " + fileBytes + " bytes");
        }
        long end = offset + bytes;
        while (offset < end) {
            if (!pending.hasRemaining()) {
                pending = ByteBuffer.allocate((int) Math.min(Piece.BYTES_MAX, bytesLeft()));
            }
            int count = (int) Math.min(end - offset, Math.min(BackupSource.CHUNK_BYTES, pending.remaining()));
            source.fill(offset, pending.slice(pending.position(), count));
            pending.position(pending.position() + count);
            offset += count;
            if (!pending.hasRemaining()) {
                sumOfNew.update(pending.array());
                pieces.add(sink.store(pending.array()));
            }
        }
    }

    public long offset() {
        return offset;
    }

    public long bytesLeft() {
        return fileBytes - offset;
    }

    public List<Piece> pieces() {
        return List.copyOf(pieces);
    }

    /// Returns the file with its checksum, which is right once no bytes are left.
    public HeldFile file() {
        int sum = Checksums.shifted(kept.crc32c(), fileBytes - kept.bytes()) ^ (int) sumOfNew.getValue();
        return new HeldFile(kept.name(), fileBytes, sum);
    }
}
