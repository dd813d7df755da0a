package dev.longboat.cli.verbs.imports;

import dev.longboat.api.Key;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.ScratchDisk;
import dev.longboat.formats.DistinctKeys;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairSink;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Keeps pairs so that they can be read several times: in memory while they are few, and then in a
/// temporary file that only its owner can read and that no crash leaves behind. So a pipe can be
/// checked before it is stored, and a file may change meanwhile. Confined to the main thread.
final class PairSpool implements PairSink, AutoCloseable {
    private static final long MEMORY_BYTES_MAX = 16 << 20;
    private static final long CHECKED_BYTES_MAX = 64 << 20;
    private static final int PAIR_OVERHEAD_BYTES = 80;
    private static final int BUFFER_BYTES = 64 << 10;

    private final long memoryBytesMax;
    private final long checkedBytesMax;
    private final List<Pair> first = new ArrayList<>();

    /// What the file has before a pair: the lengths of key and value, the line and the expiry.
    private final ByteBuffer head = ByteBuffer.allocate(2 * Integer.BYTES + 2 * Long.BYTES);

    private @Nullable Overflow overflow;
    private long count;
    private long keyBytes;
    private long valueBytes;
    private byte[] lastKey = {};
    private boolean isAscending = true;

    private record Overflow(FileChannel file, OutputStream out) {}

    PairSpool() {
        this(MEMORY_BYTES_MAX, CHECKED_BYTES_MAX);
    }

    /// @param checkedBytesMax the memory for the keys that are compared with each other at one time
    PairSpool(long memoryBytesMax, long checkedBytesMax) {
        this.memoryBytesMax = memoryBytesMax;
        this.checkedBytesMax = checkedBytesMax;
    }

    long count() {
        return count;
    }

    long bytes() {
        return keyBytes + valueBytes;
    }

    @Override
    public void accept(Pair pair) throws IOException {
        count++;
        keyBytes += pair.key().length;
        valueBytes += pair.value().length;
        isAscending &= Arrays.compareUnsigned(lastKey, pair.key()) < 0;
        lastKey = pair.key();
        if (bytes() + count * PAIR_OVERHEAD_BYTES <= memoryBytesMax) {
            first.add(pair);
            return;
        }
        if (overflow == null) {
            FileChannel file = ScratchDisk.openUnnamed(Path.of(System.getProperty("java.io.tmpdir")));
            overflow = new Overflow(file, new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
        }
        head.clear().putInt(pair.key().length).putInt(pair.value().length);
        overflow.out()
                .write(head.putLong(pair.line()).putLong(pair.expiresMillis()).array());
        overflow.out().write(pair.key());
        overflow.out().write(pair.value());
    }

    /// Hands on the first pairs, in their order. None may be added after this.
    void replay(long pairsMax, PairSink sink) throws IOException {
        for (Pair pair : first.subList(0, (int) Math.min(pairsMax, first.size()))) {
            sink.accept(pair);
        }
        if (overflow != null) {
            overflow.out().flush();
            DataInputStream in = new DataInputStream(new BufferedInputStream(
                    Channels.newInputStream(overflow.file().position(0)), BUFFER_BYTES));
            for (long i = first.size(); i < Math.min(pairsMax, count); i++) {
                in.readFully(head.clear().array());
                sink.accept(new Pair(read(in, head.getInt()), read(in, head.getInt()), head.getLong(), head.getLong()));
            }
        }
    }

    /// Whether all pairs are in memory.
    boolean isSmall() {
        return overflow == null;
    }

    /// Returns all pairs by their keys.
    NavigableMap<Key, Pair> sorted() throws IOException {
        NavigableMap<Key, Pair> pairs = new TreeMap<>();
        replay(count, pair -> pairs.put(GivenKeys.key(pair.key()), pair));
        return pairs;
    }

    /// Refuses a key that comes twice. Keys in ascending order, as exports have them, are distinct.
    /// So are keys with distinct fingerprints. Others are compared in parts that fit into memory,
    /// by their hash codes.
    void requireDistinctKeys() throws IOException {
        if (isAscending || hasDistinctFingerprints()) {
            return;
        }
        long parts = Math.ceilDiv(keyBytes + count * DistinctKeys.OVERHEAD_BYTES, checkedBytesMax);
        for (long i = 0; i < parts; i++) {
            long part = i;
            DistinctKeys keys = new DistinctKeys();
            replay(count, pair -> {
                if (Math.floorMod((Arrays.hashCode(pair.key()) * 0x9e3779b97f4a7c15L) >>> 32, parts) == part) {
                    keys.accept(pair);
                }
            });
        }
    }

    private boolean hasDistinctFingerprints() throws IOException {
        long parts = Math.ceilDiv(count * 2 * Long.BYTES, checkedBytesMax);
        CRC32C checksum = new CRC32C();
        for (long i = 0; i < parts; i++) {
            long part = i;
            LongStream.Builder prints = LongStream.builder();
            replay(count, pair -> {
                checksum.reset();
                checksum.update(pair.key());
                if (checksum.getValue() % parts == part) {
                    prints.add((long) Arrays.hashCode(pair.key()) << Integer.SIZE | checksum.getValue());
                }
            });
            long[] sorted = prints.build().toArray();
            Arrays.sort(sorted);
            for (int at = 1; at < sorted.length; at++) {
                if (sorted[at] == sorted[at - 1]) {
                    return false;
                }
            }
        }
        return true;
    }

    private static byte[] read(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        if (overflow != null) {
            overflow.file().close();
        }
    }
}
