package dev.longboat.cli.source.etcd;

import dev.longboat.api.BackupException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.disk.FileErrors;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The changes of a snapshot, sorted by key and then by revision. They lie in a mapped temporary
/// file, so the heap does not grow with them. Safe for concurrent use. Lifetime: owns the mapping
/// until closed.
///
/// ```
/// the file   a row for each change | the offsets of the rows | space to sort those
/// a row      0 revision   8 create revision   16 version   24 ordinal   32 lease   40 offset
///            48 sub-revision   52 value bytes   56 bytes   60 CRC32C   64 key bytes   68 the key
/// ```
final class ChangeIndex implements AutoCloseable {
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;
    private static final int VERSION_AT = 16;
    private static final int ORDINAL_AT = 24;
    private static final int KEY_BYTES_AT = 64;
    private static final int KEY_AT = 68;

    private final Arena arena;
    private final MemorySegment rows;
    private final MemorySegment order;
    private final long count;

    /// Writes the rows. Confined to one thread.
    static final class Builder {
        private final FileChannel file;
        private final Path directory;
        private final OutputStream out;
        private long count;

        /// @param file an empty one in `directory`, which the caller closes after [#build]
        Builder(FileChannel file, Path directory) {
            this.file = file;
            this.directory = directory;
            this.out = new BufferedOutputStream(Channels.newOutputStream(file), BoltFile.CHUNK_BYTES);
        }

        /// Takes the changes in the order of their revisions.
        void add(KeyChange change) {
            KeyVersion version = change.version();
            ByteBuffer row = ByteBuffer.allocate(KEY_AT + version.key().size())
                    .order(LONG.order())
                    .putLong(version.revision())
                    .putLong(version.createRevision())
                    .putLong(version.version())
                    .putLong(0)
                    .putLong(version.lease())
                    .putLong(change.offset())
                    .putInt(version.subRevision())
                    .putInt((int) version.valueBytes())
                    .putInt(change.bytes())
                    .putInt(change.crc32c())
                    .putInt(version.key().size())
                    .put(version.key().bytes());
            try {
                out.write(row.array());
            } catch (IOException e) {
                throw unwritable(directory, e);
            }
            count++;
        }

        @SuppressWarnings("MustBeClosedChecker") // The index closes its arena.
        ChangeIndex build() {
            Arena arena = Arena.ofShared();
            try {
                // A full disk must fail a write, and not an access to the mapping.
                byte[] offsets = new byte[2 * Long.BYTES];
                for (long i = 0; i < count; i++) {
                    out.write(offsets);
                }
                out.flush();
                return new ChangeIndex(arena, file.map(FileChannel.MapMode.READ_WRITE, 0, file.size(), arena), count);
            } catch (IOException e) {
                arena.close();
                throw unwritable(directory, e);
            }
        }
    }

    static BackupException unwritable(Path directory, IOException e) {
        return new BackupException(
                "the index of the snapshot cannot be written in " + directory + " (" + FileErrors.describe(e)
                        + "); name another directory in TMPDIR",
                e);
    }

    private ChangeIndex(Arena arena, MemorySegment file, long changes) {
        long orderBytes = changes * Long.BYTES;
        this.arena = arena;
        this.rows = file.asSlice(0, file.byteSize() - 2 * orderBytes);
        this.order = file.asSlice(rows.byteSize(), orderBytes);
        long row = 0;
        for (long i = 0; i < changes; i++) {
            order.setAtIndex(LONG, i, row);
            row += KEY_AT + keyOf(row).length;
        }
        MemorySegment spare = file.asSlice(rows.byteSize() + orderBytes).copyFrom(order);
        sort(spare, order, 0, changes);
        this.count = number(changes);
    }

    /// A merge sort, which keeps the changes of a key in their order. The JDK sorts only on the
    /// heap. Both segments begin with the same offsets.
    private void sort(MemorySegment source, MemorySegment target, long from, long to) {
        if (to - from < 2) {
            return;
        }
        long middle = (from + to) / 2;
        sort(/* source= */ target, /* target= */ source, from, middle);
        sort(/* source= */ target, /* target= */ source, middle, to);
        long left = from;
        long right = middle;
        for (long i = from; i < to; i++) {
            boolean takesLeft = right == to
                    || (left < middle
                            && Arrays.compareUnsigned(
                                            keyOf(source.getAtIndex(LONG, left)), keyOf(source.getAtIndex(LONG, right)))
                                    <= 0);
            target.setAtIndex(LONG, i, source.getAtIndex(LONG, takesLeft ? left++ : right++));
        }
    }

    /// Gives each row its ordinal, and keeps only the last change of a key in each revision.
    ///
    /// @return how many are left
    private long number(long changes) {
        long kept = 0;
        long ordinal = 0;
        for (long i = 0; i < changes; i++) {
            long row = rowAt(i);
            long version = rows.get(LONG, row + VERSION_AT);
            boolean continues = kept > 0 && hasSameKey(kept - 1, i);
            ordinal = continues ? ordinal + Long.signum(version) : version;
            rows.set(LONG, row + ORDINAL_AT, ordinal);
            if (continues && revision(kept - 1) == revision(i)) {
                kept--;
            }
            order.setAtIndex(LONG, kept++, row);
        }
        return kept;
    }

    private long rowAt(long index) {
        return order.getAtIndex(LONG, index);
    }

    private byte[] keyOf(long row) {
        return bytes(row + KEY_AT, rows.get(ValueLayout.JAVA_INT_UNALIGNED, row + KEY_BYTES_AT));
    }

    private byte[] bytes(long offset, int length) {
        byte[] bytes = new byte[length];
        MemorySegment.copy(rows, ValueLayout.JAVA_BYTE, offset, bytes, 0, length);
        return bytes;
    }

    private boolean hasSameKey(long index, long other) {
        return Arrays.equals(keyOf(rowAt(index)), keyOf(rowAt(other)));
    }

    private long revision(long index) {
        return rows.get(LONG, rowAt(index));
    }

    private KeyChange get(long index) {
        ByteBuffer row = ByteBuffer.wrap(bytes(rowAt(index), KEY_AT)).order(LONG.order());
        KeyVersion version = new KeyVersion(
                key(index),
                row.getLong(0),
                row.getInt(48),
                row.getLong(8),
                row.getLong(VERSION_AT),
                row.getLong(ORDINAL_AT),
                0,
                row.getLong(32),
                "",
                row.getInt(52));
        return new KeyChange(version, row.getLong(40), row.getInt(56), row.getInt(60));
    }

    private Key key(long index) {
        return GivenKeys.key(keyOf(rowAt(index)));
    }

    /// Returns the newest change of each key up to a revision.
    Stream<KeyChange> newest(KeyRange keys, long revision, boolean reverse) {
        Optional<Key> single = keys.single();
        if (single.isPresent()) {
            return history(single.get(), revision).limit(1);
        }
        long end = keys.end().map(to -> after(GivenKeys.key(to), 0)).orElse(count);
        LongStream indexes = span(after(GivenKeys.key(keys.first()), 0), end, reverse);
        return indexes.filter(i -> revision(i) <= revision)
                .filter(i -> i + 1 == count || revision(i + 1) > revision || !hasSameKey(i, i + 1))
                .mapToObj(this::get);
    }

    /// Returns the changes of a key up to a revision, the newest first.
    Stream<KeyChange> history(Key key, long revision) {
        return span(0, after(key, revision), true)
                .mapToObj(this::get)
                .takeWhile(change -> change.version().key().equals(key));
    }

    private static LongStream span(long from, long to, boolean reverse) {
        return LongStream.range(from, to).map(i -> reverse ? from + to - 1 - i : i);
    }

    /// Returns the first index with a greater key, or with this key and a greater revision.
    private long after(Key key, long revision) {
        long low = 0;
        long high = count;
        while (low < high) {
            long middle = (low + high) / 2;
            int difference = key(middle).compareTo(key);
            if (difference > 0 || (difference == 0 && revision(middle) > revision)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    @Override
    public void close() {
        arena.close();
    }
}
