package dev.longboat.engine.internal.wire;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Something that goes to another node ahead of the entry or the request to which it belongs. It
/// is read when it is sent. Confined to the store-journal thread.
///
/// Each part costs a round trip and a sync, so short pieces share one. A chunk stands alone.
///
/// ```
/// one or more times: kind u8 · id of the upload or draft u64, then
///   1  a piece: compression u8 · length u32 · stored length u32 · its stored bytes
///   2  an upload without pieces: nothing
///   3  a chunk: its rows
/// or, to a desk only: kind u8 = 4, which withdraws the parts before it
/// ```
@FunctionalInterface
public interface Part {
    byte PIECE = 1;
    byte EMPTY = 2;
    byte CHUNK = 3;
    byte WITHDRAWAL = 4;
    int HEAD_BYTES = 9;
    int PIECE_HEAD_BYTES = HEAD_BYTES + 9;

    ByteBuffer read() throws IOException;

    /// Returns the parts of some large values. Pieces share a part as long as they weigh no more
    /// than an extent together.
    static List<Part> of(Collection<Stored.Uploaded> values, EntryLog log) {
        List<Bundle> bundles = new ArrayList<>();
        for (Stored.Uploaded value : values) {
            for (Bundle.Content content : Bundle.Content.of(value)) {
                if (bundles.isEmpty() || bundles.getLast().weight + content.weight() > log.extentBytes()) {
                    bundles.add(new Bundle(log));
                }
                bundles.getLast().add(content);
            }
        }
        return List.copyOf(bundles);
    }

    /// Returns the part with the rows of a chunk.
    static Part of(long draft, ByteBuffer rows) {
        return () -> allocate(HEAD_BYTES + rows.remaining())
                .put(CHUNK)
                .putLong(draft)
                .put(rows.duplicate())
                .flip();
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// Pieces that travel together. Confined to the store-journal thread.
    final class Bundle implements Part {
        private final EntryLog log;
        private final List<Content> contents = new ArrayList<>(1);
        private int bytes;
        private int weight;

        /// @param piece empty for an upload that has none
        private record Content(long upload, Optional<Piece> piece) {
            static List<Content> of(Stored.Uploaded value) {
                return value.pieces().isEmpty()
                        ? List.of(new Content(value.upload(), Optional.empty()))
                        : value.pieces().stream()
                                .map(each -> new Content(value.upload(), Optional.of(each)))
                                .toList();
            }

            int bytes() {
                return piece.map(it -> PIECE_HEAD_BYTES + it.pointer().length()).orElse(HEAD_BYTES);
            }

            /// However short it is, it costs a read of the disk, and so counts as a block.
            int weight() {
                return Math.max(bytes(), Disk.BLOCK_BYTES);
            }
        }

        private Bundle(EntryLog log) {
            this.log = log;
        }

        private void add(Content content) {
            contents.add(content);
            bytes += content.bytes();
            weight += content.weight();
        }

        @Override
        public ByteBuffer read() throws IOException {
            ByteBuffer target = allocate(bytes);
            for (Content content : contents) {
                target.put(content.piece().isPresent() ? PIECE : EMPTY).putLong(content.upload());
                if (content.piece().isPresent()) {
                    read(content.piece().get(), target);
                }
            }
            return target.flip();
        }

        private void read(Piece piece, ByteBuffer target) throws IOException {
            int stored = piece.pointer().length();
            target.put((byte) piece.compression()).putInt(piece.length()).putInt(stored);
            log.journal().readUrgently(piece.pointer(), target.slice(target.position(), stored));
            target.position(target.position() + stored);
        }
    }
}
