package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the sections of one table from the cache, or otherwise from the disk. Each section is
/// verified against the span that points to it (T3). Safe for concurrent use.
final class TableFile {
    private volatile DiskFile file;

    /// The files that [#reopen] has replaced. They stay open, because reads may be under way.
    private final List<DiskFile> replaced = new CopyOnWriteArrayList<>();

    private final TableIdentity identity;
    private final Footer footer;
    private final BlockCache cache;
    private final long owner;
    private final HeapShare.Slot<byte[]> top;
    private final HeapShare.Slot<TableFilters> filters;
    private final HeapShare.Slot<AtomicReferenceArray<@Nullable Fences>> fences;
    private final boolean memoryOnly;

    /// Where the file is opened again to read the device; null if `file` itself reads the device.
    private final @Nullable Disk device;

    /// Hears of each section that cannot be read.
    private volatile Consumer<IOException> failures = _ -> {};

    /// Work on the sections of a table.
    interface Reading {
        void of(TableFile sections) throws IOException;
    }

    TableFile(DiskFile file, TableIdentity identity, Footer footer, BlockCache cache, @Nullable Disk device) {
        this.device = device;
        this.file = file;
        this.identity = identity;
        this.footer = footer;
        this.cache = cache;
        this.owner = cache.nextOwner();
        this.top = cache.roots().new Slot<>();
        this.filters = cache.filters().new Slot<>();
        this.fences = cache.fences().new Slot<>();
        this.memoryOnly = false;
    }

    /// Creates a view of the same sections that only uses memory.
    private TableFile(TableFile other) {
        this.device = other.device;
        this.file = other.file;
        this.identity = other.identity;
        this.footer = other.footer;
        this.cache = other.cache;
        this.owner = other.owner;
        this.top = other.top;
        this.filters = other.filters;
        this.fences = other.fences;
        this.memoryOnly = true;
    }

    /// Returns a view of the same sections that only uses memory. When the disk would have to be
    /// read, its methods throw [NotCachedException].
    TableFile inMemory() {
        return new TableFile(this);
    }

    /// Opens the same file for reads through the page cache.
    TableFile openCached(Disk disk) throws IOException {
        return new TableFile(disk.openToReadCached(name()), identity, footer, cache, disk);
    }

    void reopen() throws IOException {
        DiskFile next = Objects.requireNonNull(device).openToReadCached(name());
        replaced.add(file);
        file = next;
    }

    void onFailure(Consumer<IOException> listener) {
        failures = listener;
    }

    private IOException reported(IOException failure) {
        failures.accept(failure);
        return failure;
    }

    /// Does some reading past the page cache.
    void onDevice(Reading reading) throws IOException {
        if (device == null) {
            reading.of(this);
            return;
        }
        try (DiskFile direct = device.openToRead(name())) {
            reading.of(new TableFile(direct, identity, footer, cache, null));
        }
    }

    String name() {
        return identity.file();
    }

    TableIdentity identity() {
        return identity;
    }

    Footer footer() {
        return footer;
    }

    DiskFile file() {
        return file;
    }

    /// Reads a section from the disk without using the cache.
    byte[] read(Span span) throws IOException {
        check(span);
        byte[] bytes = new byte[span.length()];
        readVerified(span, bytes);
        return bytes;
    }

    /// Opens the block of rows to which the index row at `above` points. `target` becomes its
    /// cursor.
    void openBlock(BlockCursor above, BlockCursor target) throws IOException {
        openBlock(above.span(IndexLayout.BELOW), target, true);
    }

    /// Opens a block of rows in `target`.
    ///
    /// @param mayEvict whether a block from the disk enters the cache even if that is full
    /// @return whether it was in memory
    boolean openBlock(Span span, BlockCursor target, boolean mayEvict) throws IOException {
        if (openCached(span.offset(), span.length(), target)) {
            return true;
        }
        byte[] bytes = readInto(span, target);
        if (mayEvict || cache.canGrow()) {
            cache.offerBlock(owner, span, bytes);
        }
        return false;
    }

    /// Does [SlabCache#warm] for a block of rows.
    long warm(Span span) {
        return cache.warm(owner, span.offset());
    }

    /// Opens the block of the index to which the index row at `above` points. `target` becomes its
    /// cursor.
    void openIndex(BlockCursor above, BlockCursor target) throws IOException {
        if (!openCached(above.offsetBelow(), above.lengthBelow(), target)) {
            Span span = above.span(IndexLayout.BELOW);
            cache.putIndex(owner, span, MemorySegment.ofArray(readInto(span, target)));
        }
    }

    /// Opens a block in `target` if it is already open there or is in the cache.
    ///
    /// @return whether it is open now
    private boolean openCached(long offset, int length, BlockCursor target) throws IOException {
        if (target.isOpenAt(identity.file(), offset)) {
            return true;
        }
        check(offset, length);
        byte[] bytes = target.allocate(length);
        if (!cache.get(owner, offset, length, bytes)) {
            return false;
        }
        target.open(identity.file(), offset, bytes, length);
        return true;
    }

    /// Reads a block from the disk and opens it in `target`.
    ///
    /// @return the array that holds the block
    private byte[] readInto(Span span, BlockCursor target) throws IOException {
        byte[] bytes = target.allocate(span.length());
        readVerified(span, bytes);
        target.open(identity.file(), span.offset(), bytes, span.length());
        return bytes;
    }

    /// Opens a block of rows in `target`. It is read through `ahead` and not through the cache.
    void openBlock(Span span, BlockCursor target, ReadAhead ahead) throws IOException {
        if (target.isOpenAt(identity.file(), span.offset())) {
            return;
        }
        check(span);
        byte[] bytes = target.allocate(span.length());
        readVerified(span, bytes, ahead);
        target.open(identity.file(), span.offset(), bytes, span.length());
    }

    /// Reads a block of rows into the cache. Its bytes pass through the array of `passing`.
    void loadBlock(Span span, BlockCursor passing, ReadAhead ahead) throws IOException {
        check(span);
        byte[] bytes = passing.allocate(span.length());
        readVerified(span, bytes, ahead);
        cache.putBlock(owner, span, bytes);
    }

    ReadAhead readAhead() {
        return readAhead(ReadAhead.WINDOW_BYTES);
    }

    ReadAhead readAhead(int windowBytes) {
        return new ReadAhead(file, footer.fileBytes(), windowBytes);
    }

    /// The level of the index that consists of the rows inside partitions, counted from the root.
    int partitionLevel() {
        return footer.levels();
    }

    /// The number of spans in an index row of this level.
    int spansAt(int level) {
        return level == partitionLevel() - 1 ? 2 : 1;
    }

    /// Opens the root of the index in `target`.
    void openTop(BlockCursor target) throws IOException {
        Span span = footer.root();
        if (target.isOpenAt(identity.file(), span.offset())) {
            return;
        }
        byte[] bytes = top.get();
        if (bytes == null && cache.roots().hasRoom(span.length())) {
            bytes = read(span);
            top.keep(bytes, bytes.length);
        }
        if (bytes != null) {
            target.open(identity.file(), span.offset(), bytes, bytes.length);
        } else if (!openCached(span.offset(), span.length(), target)) {
            cache.putIndex(owner, span, MemorySegment.ofArray(readInto(span, target)));
        }
    }

    /// Returns the filters of the table; null unless they are on the heap.
    @Nullable
    TableFilters filters() {
        return filters.get();
    }

    /// Whether fences can be kept: the filters are on the heap, and there is room for all fences.
    boolean hasFences() {
        TableFilters loaded = filters();
        if (fences.get() == null && loaded != null && cache.fences().hasRoom(loaded.fenceBytes())) {
            fences.keep(new AtomicReferenceArray<>(loaded.partitions()), loaded.fenceBytes());
        }
        return fences.get() != null;
    }

    /// Returns the fences of a partition; null if nobody has needed them yet, or they have no room.
    @Nullable
    Fences fences(int partition) {
        AtomicReferenceArray<@Nullable Fences> all = fences.get();
        return all == null ? null : all.get(partition);
    }

    /// Makes the fences of a partition from its index. The table must say that it [#hasFences].
    Fences keepFences(int partition, BlockCursor index) throws DamagedFileException {
        Fences made = Fences.of(index, Objects.requireNonNull(filters()).sharedBytes(partition));
        Objects.requireNonNull(fences.get()).set(partition, made);
        return made;
    }

    /// Whether the heap has room for the filters, which take this many bytes.
    boolean hasRoomForFilters(long bytes) {
        return cache.filters().hasRoom(bytes);
    }

    void keepFilters(TableFilters loaded, long bytes) {
        filters.keep(loaded, bytes);
    }

    /// Reads a filter from the disk without using the cache.
    byte[] readFilter(Span span) throws IOException {
        byte[] filter = read(span);
        requireFilter(span, filter);
        return filter;
    }

    private void requireFilter(Span span, byte[] bytes) throws DamagedFileException {
        if (!Filter.isPlausible(bytes, span.length())) {
            throw damaged(span, "a filter of " + span.length() + " bytes that is none");
        }
    }

    /// Whether a partition's filter may contain the hash. If the filter has to be read from the
    /// disk, the partition, which follows it, is read at the same time.
    ///
    /// @param above the index row that points to both
    boolean filterAdmits(BlockCursor above, long keyHash) throws IOException {
        int answer = cache.askFilter(owner, above.offsetOfFilter(), keyHash);
        if (answer >= 0) {
            return answer == 1;
        }
        Span filter = above.span(IndexLayout.FILTER);
        byte[] both = loadFilter(filter, above.span(IndexLayout.BELOW));
        return Filter.mayContain(MemorySegment.ofArray(both), 0, filter.length(), keyHash);
    }

    /// Reads a filter and the partition that follows it into the cache.
    ///
    /// @return the filter's bytes, followed by those of the partition
    byte[] loadFilter(Span filter, Span partition) throws IOException {
        check(filter);
        check(partition);
        if (partition.offset() != filter.end()) {
            throw damaged(partition, "a partition does not follow its filter");
        }
        int length = Math.addExact(filter.length(), partition.length());
        byte[] both = new byte[length];
        readFully(filter.offset(), both, length);
        verify(filter, both, filter.length());
        byte[] index = Arrays.copyOfRange(both, filter.length(), length);
        verify(partition, index, index.length);
        requireFilter(filter, both);
        if (filters() == null) {
            cache.putIndex(owner, filter, MemorySegment.ofArray(both));
        }
        cache.putIndex(owner, partition, MemorySegment.ofArray(index));
        return both;
    }

    /// Closes the file. Call this when no thread reads it any more.
    void close() throws IOException {
        top.release();
        filters.release();
        fences.release();
        file.close();
        for (DiskFile former : replaced) {
            former.close();
        }
    }

    /// Removes the table's sections from the cache.
    void forget() {
        cache.clear(owner);
    }

    BlockScratch borrow() {
        return cache.borrow();
    }

    void release(BlockScratch scratch) {
        cache.release(scratch);
    }

    DamagedFileException damaged(Span span, String problem) {
        return new DamagedFileException(identity.file(), span.offset(), problem);
    }

    /// Checks that a section is between the header and the footer. This is done before memory is
    /// allocated for it.
    private void check(Span span) throws DamagedFileException {
        check(span.offset(), span.length());
    }

    private void check(long offset, int length) throws DamagedFileException {
        long end = footer.fileBytes() - FooterLayout.BYTES;
        if (offset < HeaderLayout.BYTES || length <= 0 || offset > end - length) {
            throw new DamagedFileException(name(), offset, "a section of " + length + " bytes outside of " + end);
        }
    }

    private void readVerified(Span span, byte[] bytes) throws IOException {
        readFully(span.offset(), bytes, span.length());
        verify(span, bytes, span.length());
    }

    private void readVerified(Span span, byte[] bytes, ReadAhead ahead) throws IOException {
        try {
            ahead.read(span.offset(), bytes, span.length());
        } catch (IOException e) {
            throw reportedRead(span.offset(), span.length(), e);
        }
        verify(span, bytes, span.length());
    }

    /// Wrong bytes from the page cache are replaced by those of the device, if these are right.
    private void verify(Span span, byte[] bytes, int length) throws IOException {
        int found = identity.checksum(span.offset(), bytes, length);
        if (found != span.crc32c()) {
            if (device == null) {
                throw damaged(
                        span, String.format("%d bytes have CRC32C %08x instead of %08x", length, found, span.crc32c()));
            }
            try {
                onDevice(sections -> sections.readVerified(span, bytes));
            } catch (IOException e) {
                throw reported(e);
            }
        }
    }

    private void readFully(long offset, byte[] bytes, int length) throws IOException {
        if (memoryOnly) {
            throw new NotCachedException();
        }
        try {
            file.readFully(ByteBuffer.wrap(bytes, 0, length), offset);
        } catch (IOException e) {
            throw reportedRead(offset, length, e);
        }
    }

    private IOException reportedRead(long offset, int length, IOException failure) {
        if (!(failure instanceof EOFException)) {
            return reported(failure);
        }
        DamagedFileException damaged =
                new DamagedFileException(name(), offset, "the file ends within a section of " + length);
        damaged.initCause(failure);
        return reported(damaged);
    }
}
