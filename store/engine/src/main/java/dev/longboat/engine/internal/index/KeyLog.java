package dev.longboat.engine.internal.index;

import dev.longboat.api.KeyRange;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/// The keys that were created and deleted lately, in the order of their revisions, as many as fit
/// into a budget. Read backwards, it turns the present keys into those of a recent revision.
///
/// The entries lie in chunks of bytes, so that the garbage collector copies no object for a key:
///
/// ```
/// revision u64 · delta i8 · is a removal u8 · length u32 · key
/// ```
///
/// Guarded by the [LiveIndex]. No byte is ever overwritten, so a [Tail] is read without the lock.
final class KeyLog {
    private static final int DELTA_OFFSET = 8;
    private static final int REMOVAL_OFFSET = 9;
    private static final int LENGTH_OFFSET = 10;
    private static final int HEAD_BYTES = 14;

    /// Each entry counts this much more, because a read that takes it back makes objects of it.
    private static final int ENTRY_OVERHEAD_BYTES = 56;

    private static final int CHUNK_BYTES_MAX = 32 << 10;

    /// The log forgets a chunk at a time, so that must be a small part of it.
    private static final int CHUNKS_MIN = 64;

    private final long bytesMax;

    /// Oldest first.
    private final Deque<Chunk> chunks = new ArrayDeque<>();

    private long bytes;

    /// The position behind the last entry, in bytes since the log began.
    private long end;

    /// All entries above this revision are here.
    private long floor;

    /// @param delta 1 if the key was created, -1 if it was deleted, and otherwise 0
    /// @param isRemoval whether versions of it were removed, which changes its past too
    record Entry(byte[] key, long revision, int delta, boolean isRemoval) {}

    /// Whole entries, up to the position of the buffer. Guarded by the [LiveIndex].
    private static final class Chunk {
        private final ByteBuffer entries;
        private final long start;
        private long lastRevision;
        private long countedBytes;

        Chunk(int capacity, long start) {
            this.entries = ByteBuffer.allocate(capacity);
            this.start = start;
        }
    }

    /// The entries between two positions of the log, oldest first. Immutable.
    ///
    /// @param parts each has whole entries between its position and its limit
    record Tail(List<ByteBuffer> parts, long end) {
        static final Tail EMPTY = new Tail(List.of(), 0);

        @SuppressWarnings("ByteBufferBackingArray") // Each part is a duplicate of an allocated buffer.
        List<Entry> within(KeyRange range) {
            byte[] from = range.storedFrom();
            byte[] to = range.storedTo();
            List<Entry> found = new ArrayList<>();
            for (ByteBuffer part : parts) {
                byte[] all = part.array();
                for (int at = part.position(); at < part.limit(); at = behind(part, at)) {
                    int keyEnd = behind(part, at);
                    if (Arrays.compareUnsigned(all, at + HEAD_BYTES, keyEnd, from, 0, from.length) >= 0
                            && Arrays.compareUnsigned(all, at + HEAD_BYTES, keyEnd, to, 0, to.length) < 0) {
                        byte[] key = Arrays.copyOfRange(all, at + HEAD_BYTES, keyEnd);
                        found.add(new Entry(
                                key, part.getLong(at), all[at + DELTA_OFFSET], all[at + REMOVAL_OFFSET] != 0));
                    }
                }
            }
            return found;
        }
    }

    KeyLog(long bytesMax, long revision) {
        this.bytesMax = bytesMax;
        this.floor = revision;
    }

    private static int behind(ByteBuffer entries, int at) {
        return at + HEAD_BYTES + entries.getInt(at + LENGTH_OFFSET);
    }

    void add(Entry entry) {
        int length = HEAD_BYTES + entry.key().length;
        if (chunks.isEmpty() || chunks.getLast().entries.remaining() < length) {
            chunks.addLast(new Chunk(Math.max(length, (int) Math.min(CHUNK_BYTES_MAX, bytesMax / CHUNKS_MIN)), end));
        }
        Chunk last = chunks.getLast();
        last.entries.putLong(entry.revision()).put((byte) entry.delta()).put((byte) (entry.isRemoval() ? 1 : 0));
        last.entries.putInt(entry.key().length).put(entry.key());
        last.lastRevision = entry.revision();
        last.countedBytes += ENTRY_OVERHEAD_BYTES + entry.key().length;
        bytes += ENTRY_OVERHEAD_BYTES + entry.key().length;
        end += length;
        while (bytes > bytesMax) {
            Chunk dropped = chunks.removeFirst();
            bytes -= dropped.countedBytes;
            floor = dropped.lastRevision;
        }
    }

    /// Whether all entries above a revision are still here.
    boolean reaches(long revision) {
        return revision >= floor;
    }

    /// Returns the entries above a revision that the log [#reaches].
    Tail after(long revision) {
        long from = end;
        for (Chunk chunk : chunks.reversed()) {
            if (chunk.lastRevision <= revision) {
                break;
            } else if (chunk.entries.getLong(0) > revision) {
                from = chunk.start;
            } else {
                int at = 0;
                while (chunk.entries.getLong(at) <= revision) {
                    at = behind(chunk.entries, at);
                }
                from = chunk.start + at;
            }
        }
        return from(from);
    }

    /// Returns the entries that have come since a tail was taken, whose revision the log still
    /// [#reaches].
    Tail since(Tail earlier) {
        return from(earlier.end);
    }

    private Tail from(long position) {
        List<ByteBuffer> parts = new ArrayList<>();
        for (Chunk chunk : chunks.reversed()) {
            if (chunk.start + chunk.entries.position() <= position) {
                break;
            }
            parts.add(chunk.entries.duplicate().flip().position((int) Math.max(0, position - chunk.start)));
        }
        return new Tail(parts.reversed(), end);
    }

    long bytes() {
        return bytes;
    }
}
