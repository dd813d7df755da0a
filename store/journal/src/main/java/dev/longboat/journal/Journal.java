package dev.longboat.journal;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.TooManyFilesException;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An append-only chain of segments. Frames are added at the end, are durable after [#sync], and
/// are read where they were written. Confined to the store-journal thread, except for its readers.
///
/// ```java
/// try (Journal journal = Journal.open(disk, chance, store, chain, applied, options, visitor)) {
///     journal.begin(value.length).put(value);
///     Position at = journal.payloadPosition();
///     journal.end(new FrameHead(FrameType.ENTRY, 0, 0, index));
///     journal.sync(); // from here on the frame survives a power cut
/// }
/// ```
///
/// **Threads.** The methods that write, from `begin` to `mark`, and `close` belong to the writer
/// and are confined to one thread at a time. The reads, `delete`, `durable`, `statistics`
/// and `segmentBytes` may be called from any thread.
///
/// **Failures.** After an [ExhaustedException] (the disk is full, or no file can be opened) the
/// journal is still healthy. Frames that were gathered but are not before [#durable] are gone and
/// will never be found. After any other failure of a write or sync the journal accepts no more
/// frames (J3), but it can still be read.
///
/// Lifetime: owns its memory and its open files until closed; borrows the disk.
public final class Journal implements Closeable {
    private static final int ZEROS_BYTES_MAX = 1 << 20;

    private final Disk disk;
    private final SegmentChain chain;
    private final JournalOptions options;
    private final SegmentReaders readers;
    private final Arena batchArena = Arena.ofShared();
    private final BatchBuffer batch;
    private final ZeroAhead zeroes;

    /// The last indexes of the durable entries. [#gatheredOrder] also counts the entries gathered
    /// since.
    private final IndexOrder durableOrder;

    private final IndexOrder gatheredOrder = new IndexOrder();

    private final NextSegment next;
    private final Optional<CutTail> cutTail;
    private final JournalTally tally = new JournalTally();

    private ActiveSegment active;
    private boolean markNeeded;
    private boolean closed;

    /// The size at which the next segment will be full.
    private volatile int segmentBytes;

    private volatile Position durable;
    private volatile Position neededEnd;
    private volatile @Nullable IOException failure;

    /// Opens the journal of `store`, replays it and makes it ready for new frames.
    ///
    /// First the visitor gets every entry and extent at or after `from` that is known to be synced,
    /// at its present place. Until then, nothing has been changed on disk. Entries after these were
    /// written but perhaps never acknowledged: they are copied to a new segment, and the visitor
    /// gets the copies. New frames go to that segment.
    ///
    /// @param randomness the source of the secret salt of each segment
    /// @param from [Position#START] or a value of [#durable]. Everything before it has been applied
    ///     and is known to be synced, and is not read
    /// @throws DamagedFileException when something that was synced is not whole
    /// @throws ForeignFormatException when a segment belongs to another store or has another format
    /// @throws DiskFullException when there is no room for the new segment
    public static Journal open(
            Disk disk,
            Randomness randomness,
            UUID store,
            SegmentChain chain,
            Position from,
            JournalOptions options,
            FrameVisitor visitor)
            throws IOException {
        IndexOrder order = new IndexOrder();
        List<ChainedSegment> segments = chain.segments();
        Recovery recovery = new Recovery(disk, store, order, visitor);
        Optional<Tail> tail = recovery.replay(segments, from);
        Orphans orphans = Orphans.find(disk, store, segments);
        visitor.beforeAnyChange(new FoundEnd(recovery, tail));
        if (tail.isPresent()) {
            recovery.reportDamagedEnd(tail.get());
        }
        orphans.delete();
        if (segments.isEmpty()) {
            createDirectory(disk);
        }
        int nextId = Math.max(chain.nextSegmentId(), orphans.highestId() + 1);
        NextSegment next = new NextSegment(disk, randomness, store, nextId);
        ActiveSegment active = tail.isPresent()
                ? next.createWith(tail.get(), order, options.segmentBytes())
                : next.create(options.segmentBytes());
        try {
            chain.extend(tail.map(Tail::keptTo).orElse(ChainedSegment.OPEN), active.chained());
            recovery.replay(active.chained(), SegmentHeader.BYTES, active.writeOffset());
            if (tail.isPresent()) {
                tail.get().cut(disk);
            }
            return new Journal(disk, store, chain, options, order, next, active, tail);
        } catch (IOException | RuntimeException e) {
            active.close();
            throw e;
        }
    }

    /// Reads a journal as [#open] does, up to [FrameVisitor#beforeAnyChange], and changes nothing.
    public static void inspect(
            Disk disk, UUID store, List<ChainedSegment> segments, Position from, FrameVisitor visitor)
            throws IOException {
        Recovery recovery = new Recovery(disk, store, new IndexOrder(), visitor);
        Optional<Tail> tail = recovery.replay(segments, from);
        var _ = Orphans.find(disk, store, segments);
        visitor.beforeAnyChange(new FoundEnd(recovery, tail));
    }

    private Journal(
            Disk disk,
            UUID store,
            SegmentChain chain,
            JournalOptions options,
            IndexOrder order,
            NextSegment next,
            ActiveSegment active,
            Optional<Tail> tail) {
        this.disk = disk;
        this.chain = chain;
        this.options = options;
        this.durableOrder = order;
        this.gatheredOrder.copyFrom(order);
        this.next = next;
        this.active = active;
        this.cutTail = tail.flatMap(Tail::left);
        this.neededEnd = tail.filter(_ -> active.writeOffset() == SegmentHeader.BYTES)
                .map(Tail::mark)
                .orElse(active.position());
        this.segmentBytes = options.segmentBytes();
        this.durable = active.position();
        this.markNeeded = active.writeOffset() > SegmentHeader.BYTES;
        this.readers = new SegmentReaders(disk, store, options.readHandlesMax());
        int bytes = (int) JournalOptions.batchBytes(options.frameBytesMax());
        this.batch = new BatchBuffer(batchArena, bytes);
        int zerosBytes = Math.clamp(options.zeroAheadBytes(), Disk.BLOCK_BYTES, ZEROS_BYTES_MAX);
        this.zeroes = new ZeroAhead(options.zeroAheadBytes(), AlignedBuffers.allocate(batchArena, zerosBytes));
    }

    /// Creates the journal's directory. If an earlier run left it empty, it is deleted and created
    /// again: the sync of that run may have failed, and repeating a failed sync proves nothing.
    private static void createDirectory(Disk disk) throws IOException {
        if (disk.exists(JournalFiles.DIRECTORY)
                && disk.list(JournalFiles.DIRECTORY).isEmpty()) {
            disk.delete(JournalFiles.DIRECTORY);
        }
        disk.createDirectory(JournalFiles.DIRECTORY);
        disk.syncDirectory("");
    }

    /// Begins a frame. If the batch has no room for it, the batch is synced first. If the segment
    /// has no room for it, the journal continues in a new segment.
    ///
    /// @param payloadBytesMax no more than [JournalOptions#frameBytesMax]
    /// @return a little-endian buffer of this many bytes. What has been put into it when the frame
    ///     ends is the payload, which can be read there until the next frame is begun
    /// @throws DiskFullException when there is no room; frames that were gathered but are not
    ///     before [#durable] are gone for good
    public ByteBuffer begin(int payloadBytesMax) throws IOException {
        checkHealthy();
        if (batch.isBegun()) {
            throw new IllegalStateException("the frame begun before has not ended");
        }
        if (payloadBytesMax < 0 || payloadBytesMax > options.frameBytesMax()) {
            throw new IllegalArgumentException(
                    "a payload of " + payloadBytesMax + " bytes; frameBytesMax is " + options.frameBytesMax());
        }
        if (batch.bytesWith(payloadBytesMax) > batch.capacity()) {
            sync();
        }
        if (!active.fits(batch.bytesWith(payloadBytesMax))) {
            roll();
        }
        return batch.begin(payloadBytesMax);
    }

    /// The position at which the payload of the frame in progress will begin.
    public Position payloadPosition() {
        checkBegun();
        return new Position(active.id(), active.writeOffset() + batch.begunPayloadOffset());
    }

    /// The generation of the segment in which the frame in progress will be.
    public int generation() {
        return active.generation();
    }

    /// Ends the frame in progress. It is added to the batch, but not written yet.
    ///
    /// @throws IllegalArgumentException when the index of an entry does not follow the last one of
    ///     its group
    public void end(FrameHead head) {
        checkBegun();
        if (gatheredOrder.step(head) != IndexOrder.Step.NEXT) {
            throw new IllegalArgumentException("index " + head.index() + " of group " + head.group() + " cannot follow "
                    + gatheredOrder.last(head.group()));
        }
        gatheredOrder.follow(head);
        batch.end(head, active, durable);
    }

    /// Drops the frame in progress, if there is one.
    public void cancel() {
        batch.cancel();
    }

    /// Writes all gathered frames. They are durable when this returns (J2).
    ///
    /// @throws DiskFullException when there is no room; the gathered frames are gone for good
    /// @throws JournalFailedException when it is unknown whether the gathered frames are on disk
    public void sync() throws IOException {
        checkHealthy();
        if (batch.isBegun()) {
            throw new IllegalStateException("a frame has been begun and has not ended");
        }
        if (batch.isEmpty()) {
            return;
        }
        ByteBuffer blocks = batch.finish(active);
        int bytes = blocks.remaining();
        try {
            active.zeroAhead(zeroes, bytes);
            active.write(blocks);
        } catch (DiskFullException full) {
            gatheredOrder.copyFrom(durableOrder);
            batch.clear();
            tally.diskFull(zeroes);
            throw full;
        } catch (IOException e) {
            throw fail(e);
        }
        durableOrder.copyFrom(gatheredOrder);
        durable = active.position();
        markNeeded = batch.contents() > 0;
        if (markNeeded) {
            neededEnd = durable;
        }
        tally.batch(batch, bytes, zeroes);
        batch.clear();
    }

    /// Writes all gathered frames and continues in a new segment, unless the present one has no
    /// frames and a whole header.
    ///
    /// @throws DiskFullException when there is no room; the journal continues in the segment that
    ///     it has
    public void seal() throws IOException {
        sync();
        if (active.writeOffset() > SegmentHeader.BYTES || !hasWholeHeader()) {
            roll();
        }
    }

    private boolean hasWholeHeader() throws ExhaustedException {
        try (DiskFile file = disk.openToRead(JournalFiles.nameOf(active.id()))) {
            return SegmentHeader.isWhole(file);
        } catch (ExhaustedException e) {
            throw e;
        } catch (IOException _) {
            return false;
        }
    }

    /// Sets the size of the segments that are begun from now on. It is at most
    /// [JournalOptions#segmentBytes], and always large enough for any frame.
    public void segmentBytes(long wanted) {
        long whole = wanted / Disk.BLOCK_BYTES * Disk.BLOCK_BYTES;
        segmentBytes = (int) Math.clamp(whole, options.segmentBytesLeast(), options.segmentBytes());
    }

    /// Sets whether zeros are written ahead of small batches. Turn this off when space is scarce,
    /// because the zeros take space.
    public void zeroAhead(boolean wanted) {
        zeroes.wanted(wanted);
    }

    /// Whether there are durable frames that no mark on disk covers yet.
    public boolean markNeeded() {
        return markNeeded;
    }

    /// Writes a frame that carries only a mark. The mark lets a later start tell damage to durable
    /// frames from an unfinished end. Does nothing unless [#markNeeded]. Call this when the store
    /// becomes idle, and before it ends.
    public void mark() throws IOException {
        sync();
        if (!markNeeded) {
            return;
        }
        batch.begin(0);
        batch.end(FrameHead.MARK, active, durable);
        sync();
    }

    /// Like [#mark], for frames that a table will refer to. Only the mark keeps them in their place
    /// at the next start, so it lies before [#neededEnd].
    public void markForTables() throws IOException {
        mark();
        neededEnd = durable;
    }

    /// Like [#durable], but without the last marks and empty segments, whose loss would cost
    /// nothing. Safe for concurrent use.
    public Position neededEnd() {
        return neededEnd;
    }

    /// What was left out at the end of the last segment when the journal was opened, if anything.
    public Optional<CutTail> cutTail() {
        return cutTail;
    }

    /// The position before which everything is durable.
    public Position durable() {
        return durable;
    }

    /// Reads all bytes that `pointer` refers to from the device into `target`, at its position.
    ///
    /// @throws DamagedFileException when they are not the bytes for which the pointer was made (J8)
    public void read(Pointer pointer, ByteBuffer target) throws IOException {
        if (target.remaining() < pointer.length()) {
            throw new IllegalArgumentException("room for " + target.remaining() + " of " + pointer.length() + " bytes");
        }
        checkDurable(pointer);
        readers.read(pointer, target);
    }

    /// Like [#read], for bytes without which writing cannot go on. If no file handle is free, it
    /// uses those that the disk keeps in reserve.
    public void readUrgently(Pointer pointer, ByteBuffer target) throws IOException {
        try {
            read(pointer, target);
        } catch (TooManyFilesException _) {
            readers.readWithReserve(pointer, target);
        }
    }

    /// Like [#read], but the bytes may come from the page cache. So they are right, and say nothing
    /// about the device.
    public byte[] readCached(Pointer pointer) throws IOException {
        checkDurable(pointer);
        return readers.readCached(pointer, durable);
    }

    /// Like [#readCached] for each of the pointers. Neighbours are read together, so that
    /// many small values that were written one after another need few reads.
    ///
    /// @return the bytes for each pointer, in the order of the pointers
    /// @throws DamagedFileException when some are not the bytes for which the pointer was made (J8)
    public List<byte[]> readAll(List<Pointer> pointers) throws IOException {
        for (Pointer pointer : pointers) {
            checkDurable(pointer);
        }
        return readers.readAll(pointers, durable);
    }

    private void checkDurable(Pointer pointer) throws DamagedFileException {
        Position last = new Position(pointer.segment(), pointer.offset() + pointer.length());
        if (last.compareTo(durable) > 0) {
            throw SegmentReaders.damaged(pointer, "the journal is durable only up to " + durable);
        }
    }

    /// Lets later reads of a sealed segment use the file that has its name now. Safe for concurrent
    /// use.
    public void reopen(int segment) throws IOException {
        readers.forget(segment);
    }

    /// Deletes the file of a segment that has left the chain. Reads that have already begun can
    /// finish.
    public void delete(int segment) throws IOException {
        readers.forget(segment);
        disk.delete(JournalFiles.nameOf(segment));
        readers.forget(segment);
    }

    public JournalStatistics statistics() {
        return tally.statistics();
    }

    /// Drops the frame in progress, syncs the gathered frames, writes a mark that covers them, and
    /// releases all memory and files.
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (Arena _ = batchArena;
                SegmentReaders _ = readers;
                ActiveSegment _ = active) {
            if (failure == null) {
                cancel();
                sync();
                markIfThereIsRoom();
            }
        }
    }

    /// Writes a mark, but ignores a full disk: the mark only helps to tell damage from an
    /// unfinished end, and acknowledged frames do not need it.
    private void markIfThereIsRoom() throws IOException {
        try {
            mark();
        } catch (DiskFullException _) {
            // Nothing is lost without the mark.
        }
    }

    /// Seals the active segment and goes on in a new one.
    private void roll() throws IOException {
        mark();
        ActiveSegment following;
        try {
            following = next.create(segmentBytes);
        } catch (ExhaustedException nothingDone) {
            throw nothingDone;
        } catch (IOException e) {
            throw fail(e);
        }
        try {
            chain.extend(active.writeOffset(), following.chained());
            active.close();
        } catch (ExhaustedException nothingDone) {
            next.abandon(following);
            throw nothingDone;
        } catch (IOException e) {
            following.close();
            throw fail(e);
        }
        active = following;
        durable = active.position();
        zeroes.restart();
        tally.segment();
    }

    private JournalFailedException fail(IOException first) {
        failure = first;
        return new JournalFailedException(first);
    }

    private void checkHealthy() throws JournalFailedException {
        IOException first = failure;
        if (first != null) {
            throw new JournalFailedException(first);
        }
    }

    private void checkBegun() {
        if (!batch.isBegun()) {
            throw new IllegalStateException("no frame has been begun");
        }
    }
}
