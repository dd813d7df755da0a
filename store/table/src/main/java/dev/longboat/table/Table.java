package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// An immutable sorted file, open for reading.
///
/// Opening a table reads its header, footer and facts. The root of the index is read at the first
/// look-up and kept on the heap, if the cache has room for it there. It takes about 50 bytes for
/// 400 KiB of rows, however long the keys are. The filters may be loaded onto the heap too.
/// Everything else is read through the cache. When the index and the filters are in memory, a
/// look-up reads at most one block, and usually none if the key does not exist.
///
/// Lifetime: owns the file. After [#close], cursors and look-ups that have begun can finish, and
/// then the file is closed (T8). Safe for concurrent use.
public final class Table implements Closeable {
    private final TableFile file;
    private final TableFile memory;
    private final TableSummary summary;
    private final PinCount pins = new PinCount();

    /// The heap that the filters would take, as far as that is known. Once they have failed to
    /// load, this is more than any cache has.
    private volatile long filterBytes = 1;

    private Table(TableFile file, TableSummary summary) {
        this.file = file;
        this.memory = file.inMemory();
        this.summary = summary;
    }

    /// Returns the name of a table's file in the directory of a store.
    public static String nameOf(long tableId) {
        return String.format("tables/%08d.tbl", tableId);
    }

    /// Opens the file `name` as the table `tableId` of `store`. All its reads go to the device.
    ///
    /// @throws DamagedFileException when the header, footer or facts are damaged or belong to
    ///     another table
    /// @throws ForeignFormatException when the file is not a table, has another format version, or
    ///     belongs to another store
    public static Table open(Disk disk, String name, UUID store, long tableId, BlockCache cache) throws IOException {
        DiskFile file = disk.openToRead(name);
        try {
            return open(file, new TableIdentity(name, store, tableId), cache);
        } catch (IOException | RuntimeException | Error failure) {
            file.close();
            throw failure;
        }
    }

    /// Like [#open], for a table that serves reads. It is opened from the device, and then read
    /// through the page cache. Its file must keep its name while it is in use.
    public static Table openCached(Disk disk, String name, UUID store, long tableId, BlockCache cache)
            throws IOException {
        Table checked = open(disk, name, store, tableId, cache);
        checked.close();
        return new Table(checked.file.openCached(disk), checked.summary);
    }

    private static Table open(DiskFile file, TableIdentity identity, BlockCache cache) throws IOException {
        long fileBytes = file.size();
        if (fileBytes < HeaderLayout.BYTES) {
            throw new DamagedFileException(identity.file(), fileBytes, "ends within the header");
        }
        byte[] header = new byte[HeaderLayout.BYTES];
        file.readFully(ByteBuffer.wrap(header), 0);
        HeaderLayout.check(header, identity);
        if (fileBytes < 2 * Disk.BLOCK_BYTES || fileBytes % Disk.BLOCK_BYTES != 0) {
            throw new DamagedFileException(
                    identity.file(),
                    fileBytes,
                    "has " + fileBytes + " bytes, not a multiple of " + Disk.BLOCK_BYTES + " from "
                            + 2 * Disk.BLOCK_BYTES + " up: it was cut or never finished");
        }
        byte[] last = new byte[FooterLayout.BYTES];
        file.readFully(ByteBuffer.wrap(last), fileBytes - FooterLayout.BYTES);
        Footer footer = FooterLayout.decode(last, fileBytes, identity);
        TableFile sections = new TableFile(file, identity, footer, cache, null);
        TableFacts facts = TableFacts.decode(
                sections.read(footer.facts()), identity.file(), footer.facts().offset());
        return new Table(sections, TableSummary.of(identity, footer, facts, FooterLayout.crc32c(last)));
    }

    /// Lets a table from [#openCached] read the file that has its name now, which must be a copy of
    /// the same table. One thread at a time may call this.
    public void reopen() throws IOException {
        pin();
        try {
            file.reopen();
        } finally {
            release();
        }
    }

    /// Tells a listener of each failed read of a table from [#openCached], before the reader gets
    /// the exception. The listener must not block.
    public void onFailure(Consumer<IOException> listener) {
        file.onFailure(listener);
    }

    public TableSummary summary() {
        return summary;
    }

    /// Whether there may be a row of `key`. This is never false when there is one (T6).
    public boolean mayContain(byte[] key) throws IOException {
        if (!summary.spans(key)) {
            return false;
        }
        try (TableSearch search = search()) {
            return search.mayContain(key, TableSearch.hash(key));
        }
    }

    /// Whether the filters on the heap show that the table has no row of a key. This is much
    /// cheaper than a search. It is false until [#loadFilters] has loaded them.
    ///
    /// @param hash the [TableSearch#hash] of the key
    public boolean surelyLacks(byte[] key, long hash) {
        TableFilters filters = file.filters();
        return filters != null && !filters.mayContain(filters.partitionOf(key, 0), hash);
    }

    /// Begins a search for keys. It pins the table until it is closed.
    public TableSearch search() {
        return new TableSearch(this, file);
    }

    /// Begins a search that never reads the disk, for threads that must not wait. It throws
    /// [NotCachedException] when something that is needed for an answer is not in memory.
    public TableSearch searchInMemory() {
        return new TableSearch(this, memory);
    }

    /// Returns the newest row of `key` whose revision is at most `revision`.
    public Optional<TableRow> find(byte[] key, long revision) throws IOException {
        return find(key, revision, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /// Returns the newest row of `key` whose three clocks do not exceed these bounds.
    /// [Long#MAX_VALUE] leaves a clock without a bound.
    public Optional<TableRow> find(byte[] key, long revision, long ordinal, long stamp) throws IOException {
        if (!summary.spans(key)) {
            return Optional.empty();
        }
        try (TableSearch search = search()) {
            return search.mayContain(key, TableSearch.hash(key))
                    ? Optional.ofNullable(search.read(new Target(key, revision, ordinal, stamp), Table::copy))
                    : Optional.empty();
        }
    }

    private static TableRow copy(long revision, long ordinal, long stamp, byte[] bytes, int from, int to) {
        ByteBuffer payload =
                ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, to)).asReadOnlyBuffer();
        return new TableRow(revision, ordinal, stamp, payload.order(ByteOrder.LITTLE_ENDIAN));
    }

    /// Says how many rows the table has in a range of keys, and how new they are. This takes little
    /// time, however many there are: it reads the index, and at most two blocks of rows.
    ///
    /// @param from the first key of the range
    /// @param to the first key after the range
    public RangeSummary summary(byte[] from, byte[] to) throws IOException {
        byte[] firstKey = summary.firstKey();
        if (!summary.overlaps(from, to)) {
            return RangeSummary.NONE;
        }
        if (Arrays.compareUnsigned(from, firstKey) <= 0 && Arrays.compareUnsigned(summary.lastKey(), to) < 0) {
            return new RangeSummary(0, summary.rows(), summary.revisionMax());
        }
        return count(from, to, Interest.ALL, 0).summary();
    }

    /// Says where the rows of a range lie that are of interest. The answer has some others too.
    /// Like [#summary] this reads the index, and at most two blocks of rows.
    ///
    /// @param from the first key of the range
    /// @param to the first key after the range
    /// @param closeMax how many partitions, of about 400 KiB of rows each, are looked at block by
    ///     block. Of the others all rows are told if one is of interest
    public List<RowStretch> stretches(byte[] from, byte[] to, Interest interest, int closeMax) throws IOException {
        return summary.overlaps(from, to) ? count(from, to, interest, closeMax).stretches() : List.of();
    }

    private RangeCount count(byte[] from, byte[] to, Interest interest, int closeMax) throws IOException {
        pin();
        BlockScratch scratch = file.borrow();
        try {
            RangeCount count = new RangeCount(file, scratch, from, to, interest, closeMax);
            count.count(summary.firstKey());
            return count;
        } finally {
            file.release(scratch);
            release();
        }
    }

    /// Reads all filters onto the heap, unless they are there or the cache has no room for them
    /// there. After a failure it does nothing any more, and look-ups read each filter by itself.
    ///
    /// @param wanted is asked before each filter; loading stops when it says no
    public void loadFilters(BooleanSupplier wanted) throws IOException {
        if (file.filters() != null || !file.hasRoomForFilters(filterBytes)) {
            return;
        }
        try (TableSearch pinned = search()) {
            IndexWalk partitions = new IndexWalk(file, pinned.scratch(), file.partitionLevel() - 1, Interest.ALL);
            filterBytes = TableFilters.heapBytes(partitions);
            if (file.hasRoomForFilters(filterBytes)) {
                TableFilters.read(file, partitions, wanted).ifPresent(read -> file.keepFilters(read, filterBytes));
            }
        } catch (IOException e) {
            filterBytes = Long.MAX_VALUE / 2;
            throw e;
        }
    }

    /// Reads the index and the filters into the cache, so that look-ups read at most one block.
    /// They are read one after the other, about 8 KiB at a time.
    ///
    /// @param wanted is asked before each partition, which covers about 400 KiB of rows; loading
    ///     stops when it says no
    public void loadIndex(BooleanSupplier wanted) throws IOException {
        try (TableSearch pinned = search()) {
            IndexWalk partitions = new IndexWalk(file, pinned.scratch(), file.partitionLevel() - 1, Interest.ALL);
            for (partitions.seekFirst(); partitions.valid() && wanted.getAsBoolean(); partitions.next()) {
                file.loadFilter(partitions.span(IndexLayout.FILTER), partitions.span(IndexLayout.BELOW));
            }
        }
    }

    /// Reads blocks of rows into the cache, in the order of their keys, 256 KiB at a time.
    ///
    /// @param wanted is asked before each block; loading stops when it says no
    public void loadBlocks(BooleanSupplier wanted) throws IOException {
        try (TableSearch pinned = search()) {
            ReadAhead ahead = file.readAhead();
            IndexWalk blocks = new IndexWalk(file, pinned.scratch(), file.partitionLevel(), Interest.ALL);
            for (blocks.seekFirst(); blocks.valid() && wanted.getAsBoolean(); blocks.next()) {
                file.loadBlock(blocks.span(IndexLayout.BELOW), pinned.scratch().block, ahead);
            }
        }
    }

    /// Returns a new cursor over all rows. It pins the table until it is closed.
    public RowCursor cursor() {
        return cursor(Interest.ALL);
    }

    /// Returns a new cursor over the rows of interest, and some others. It pins the table until it
    /// is closed.
    public RowCursor cursor(Interest interest) {
        return new TableCursor(this, interest, null);
    }

    /// Returns a cursor like [#cursor(Interest)] that does not use the cache for blocks of rows.
    public RowCursor uncachedCursor(Interest interest) {
        return new TableCursor(this, interest, file.readAhead(0));
    }

    /// Returns a cursor like [#cursor(Interest)] that passes by damaged blocks of rows while it
    /// ascends, and tells a listener of them.
    public RowCursor salvage(Interest interest, Consumer<DamagedFileException> passed) {
        return new TableCursor(this, interest, null).passing(passed);
    }

    /// Returns a new cursor on the row before which the table has this many others. It is not valid
    /// if there is no such row. It pins the table until it is closed.
    public RowCursor cursorAt(long row) throws IOException {
        TableCursor rows = new TableCursor(this, Interest.ALL, null);
        try {
            rows.seekRow(row);
            return rows;
        } catch (IOException | RuntimeException | Error failure) {
            rows.close();
            throw failure;
        }
    }

    /// Returns a new cursor for reading many rows once, in ascending order. It reads ahead, 256 KiB
    /// at a time, and does not use the cache for blocks of rows. It pins the table until it is
    /// closed.
    public RowCursor scan() {
        return new TableCursor(this, Interest.ALL, file.readAhead());
    }

    /// Reads every byte of the file from the device and checks everything that can be checked:
    /// checksums, order, separators, filters, counts, and that the sections cover the file without
    /// a gap.
    ///
    /// @throws DamagedFileException at the first thing that is wrong
    public void verify() throws IOException {
        verify(true, _ -> {});
    }

    /// Verifies all but the blocks of rows, and returns what checks a copy of the whole file.
    ///
    /// @throws DamagedFileException at the first thing that is wrong
    public PassingCheck beginCheck() throws IOException {
        List<Span> sections = new ArrayList<>();
        verify(false, sections::add);
        return new PassingCheck(file.identity(), sections, file.footer().fileBytes() - FooterLayout.BYTES);
    }

    private void verify(boolean checksRows, Consumer<Span> seen) throws IOException {
        pin();
        try {
            file.onDevice(sections -> new TableVerifier(sections, summary, checksRows, seen).verify());
        } finally {
            release();
        }
    }

    /// Corrects a copy of some of the file's bytes. The parts that are needed to open a table
    /// become what they were when this one was opened, whatever has become of them on the disk.
    ///
    /// @param offset where the bytes begin in the file
    /// @param bytes all bytes up to the buffer's limit are corrected; its position stays
    public void correct(long offset, ByteBuffer bytes) {
        Footer footer = file.footer();
        TableFacts facts =
                new TableFacts(summary.firstKey(), summary.lastKey(), new TreeMap<>(summary.bytesPerSegment()));
        put(HeaderLayout.encode(file.identity()), 0, offset, bytes);
        put(facts.encode(), footer.facts().offset(), offset, bytes);
        put(FooterLayout.encode(file.identity(), footer), footer.fileBytes() - FooterLayout.BYTES, offset, bytes);
    }

    /// Puts a part of the file where it overlaps with the bytes from `offset` on.
    private static void put(byte[] part, long partOffset, long offset, ByteBuffer bytes) {
        long from = Math.max(partOffset, offset);
        long to = Math.min(partOffset + part.length, offset + bytes.limit());
        if (from < to) {
            bytes.put((int) (from - offset), part, (int) (from - partOffset), (int) (to - from));
        }
    }

    /// Removes everything of this table from the cache. Call this when its file is about to be
    /// deleted.
    public void forget() {
        file.forget();
    }

    /// Refuses new readers. The file is closed when the present readers have finished, which may be
    /// later and in one of their threads.
    @Override
    public void close() throws IOException {
        if (pins.close()) {
            file.close();
        }
    }

    TableFile file() {
        return file;
    }

    void pin() {
        if (!pins.pin()) {
            throw new IllegalStateException(file.name() + ": the table is closed");
        }
    }

    void release() {
        if (pins.release()) {
            try {
                file.close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
