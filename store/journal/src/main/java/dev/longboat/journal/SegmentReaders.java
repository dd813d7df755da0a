package dev.longboat.journal;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/// Reads and verifies the bytes that pointers refer to, from the device or through the page cache.
/// Safe for concurrent use.
///
/// The journal is written past the page cache. If the system read ahead into blocks that are still
/// to be written, each write would have to wait for those pages and drop them. So the last
/// [#WRITER_DISTANCE_BYTES] of the active segment are always read from the device. So are bytes
/// that fail their checksum in the page cache, before they count as damaged.
///
/// Lifetime: owns its files until closed.
final class SegmentReaders implements Closeable {
    /// Several times what Linux usually reads ahead.
    static final int WRITER_DISTANCE_BYTES = 8 << 20;

    private final Disk disk;
    private final OpenSegments files;

    SegmentReaders(Disk disk, UUID store, int openMax) {
        this.disk = disk;
        this.files = new OpenSegments(disk, store, openMax);
    }

    /// Reads the bytes that `pointer` refers to from the device into `target`, and verifies them.
    void read(Pointer pointer, ByteBuffer target) throws IOException {
        int start = target.position();
        readUnverified(pointer, target.slice(start, pointer.length()), false);
        verify(pointer, target, start);
        target.position(start + pointer.length());
    }

    /// Does the same without an open file. The checksum stands in for the segment's header.
    void readWithReserve(Pointer pointer, ByteBuffer target) throws IOException {
        int start = target.position();
        String name = JournalFiles.nameOf(pointer.segment());
        disk.readWithReserve(name, target.slice(start, pointer.length()), pointer.offset());
        verify(pointer, target, start);
        target.position(start + pointer.length());
    }

    /// Reads and verifies bytes, through the page cache where that is safe.
    ///
    /// @param durable where the writer is
    byte[] readCached(Pointer pointer, Position durable) throws IOException {
        byte[] bytes = new byte[pointer.length()];
        boolean isCached = isFarBehind(pointer, bytes.length, durable);
        readUnverified(pointer, ByteBuffer.wrap(bytes), isCached);
        return verified(pointer, bytes, isCached);
    }

    /// Like [#readCached] for each of the pointers. Neighbours are read together.
    List<byte[]> readAll(List<Pointer> pointers, Position durable) throws IOException {

        byte[][] found = new byte[pointers.size()][];
        List<GatheredRead> reads = pointers.size() < 2 ? List.of() : GatheredRead.plan(pointers);
        if (reads.isEmpty() || reads.size() == pointers.size()) { // No two are neighbours.
            for (int i = 0; i < found.length; i++) {
                found[i] = readCached(pointers.get(i), durable);
            }
            return List.of(found);
        }
        try (Arena arena = Arena.ofConfined()) {
            // The JDK would copy into a buffer on the heap through one of its own.
            ByteBuffer buffer = arena.allocate(
                            reads.stream().mapToInt(GatheredRead::length).max().orElse(0))
                    .asByteBuffer();
            for (GatheredRead read : reads) {
                Pointer first = pointers.get(read.members().getFirst());
                boolean isCached = isFarBehind(first, read.length(), durable);
                readUnverified(first, buffer.slice(0, read.length()), isCached);
                for (int place : read.members()) {
                    Pointer pointer = pointers.get(place);
                    byte[] bytes = new byte[pointer.length()];
                    buffer.get(pointer.offset() - read.offset(), bytes);
                    found[place] = verified(pointer, bytes, isCached);
                }
            }
        }
        return List.of(found);
    }

    private static boolean isFarBehind(Pointer first, int length, Position durable) {
        return first.segment() != durable.segment()
                || first.offset() + length <= durable.offset() - WRITER_DISTANCE_BYTES;
    }

    private byte[] verified(Pointer pointer, byte[] bytes, boolean isCached) throws IOException {
        try {
            verify(pointer, ByteBuffer.wrap(bytes), 0);
        } catch (DamagedFileException e) {
            if (!isCached) {
                throw e;
            }
            read(pointer, ByteBuffer.wrap(bytes));
        }
        return bytes;
    }

    /// Fills `target` from where `first` begins.
    private void readUnverified(Pointer first, ByteBuffer target, boolean isCached) throws IOException {
        int length = target.remaining();
        OpenSegments.Handle handle = files.pin(first.segment(), isCached);
        try {
            if (handle.generation != first.generation() && handle.generation != OpenSegments.UNKNOWN) {
                throw damaged(first, "the segment is of generation " + handle.generation);
            }
            handle.file.readFully(target, first.offset());
        } catch (EOFException e) {
            DamagedFileException damage = damaged(first, "the segment ends within " + length + " bytes");
            damage.initCause(e);
            throw damage;
        } finally {
            handle.release();
        }
    }

    private static void verify(Pointer pointer, ByteBuffer bytes, int start) throws DamagedFileException {
        int found = Crc32c.of(bytes, start, pointer.length());
        if (found != pointer.crc32c()) {
            throw damaged(pointer, "the bytes sum to " + FrameCodec.hex(found));
        }
    }

    /// Closes the segment's file. To be called before the file is deleted, and again afterwards,
    /// because a read may have opened it in between.
    void forget(int segment) throws IOException {
        files.forget(segment);
    }

    @Override
    public void close() throws IOException {
        files.close();
    }

    static DamagedFileException damaged(Pointer pointer, String problem) {
        return pointer.position()
                .damaged(problem + "; expected " + pointer.length() + " bytes of generation " + pointer.generation()
                        + " that sum to " + FrameCodec.hex(pointer.crc32c()));
    }
}
