package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a whole table and checks everything about it, without the cache and one section at a time.
/// Confined to one thread.
final class TableVerifier {
    private final TableFile file;
    private final TableSummary summary;
    private final boolean checksRows;
    private final Consumer<Span> sections;
    private final ReadAhead ahead;
    private final BlockCursor block = new BlockCursor();

    private long end = HeaderLayout.BYTES;
    private long rows;
    private byte[] firstKey = new byte[0];
    private byte[] lastKey = new byte[0];
    private long lastRevision;
    private long lastOrdinal;
    private long lastStamp;

    /// The key of the index row for the block before this one.
    private byte @Nullable [] separator;

    /// @param checksRows false to leave out the blocks of rows
    /// @param sections is told each section, in the order of the file
    TableVerifier(TableFile file, TableSummary summary, boolean checksRows, Consumer<Span> sections) {
        this.sections = sections;
        this.checksRows = checksRows;
        this.ahead = file.readAhead();
        this.file = file;
        this.summary = summary;
    }

    void verify() throws IOException {
        Span root = file.footer().root();
        Contents contents = verifyIndex(root, 0, null);
        cover(file.footer().facts());
        byte[] facts = file.read(file.footer().facts());
        TableFacts.decode(facts, file.name(), file.footer().facts().offset());
        cover(root);
        verifyPadding();
        if (checksRows) {
            verifySummary(root, contents);
        }
    }

    /// Checks everything below a block of the index. In the file, the block follows after all of
    /// that.
    ///
    /// @param filter the filter of the keys below; null above partitions
    private Contents verifyIndex(Span span, int level, byte @Nullable [] filter) throws IOException {
        BlockCursor index = open(span);
        Contents all = Contents.NONE;
        for (index.seekFirst(); index.valid(); index.next()) {
            Span below = index.span(IndexLayout.BELOW);
            Contents stated = index.contents(file.spansAt(level));
            Contents found;
            if (level == file.partitionLevel()) {
                cover(below);
                found = checksRows ? verifyBlock(below, filter) : Contents.NONE;
            } else if (level == file.partitionLevel() - 1) {
                Span filterSpan = index.span(IndexLayout.FILTER);
                found = verifyIndex(below, level + 1, file.readFilter(filterSpan));
                cover(filterSpan);
                cover(below);
            } else {
                found = verifyIndex(below, level + 1, null);
                cover(below);
            }
            if (checksRows) {
                checkSeparator(index, span);
                checkContents(stated, found, span);
            }
            all = all.with(stated);
        }
        return all;
    }

    private Contents verifyBlock(Span span, byte @Nullable [] filter) throws IOException {
        file.openBlock(span, block, ahead);
        ContentsTally tally = new ContentsTally();
        for (block.seekFirst(); block.valid(); block.next()) {
            verifyRow(span);
            if (filter != null
                    && !Filter.mayContain(
                            MemorySegment.ofArray(filter), 0, filter.length, XxHash64.hash(block.key()))) {
                throw file.damaged(span, "the filter denies a key of row " + rows);
            }
            tally.add(block.revision(), false);
        }
        return tally.take();
    }

    private void verifyRow(Span span) throws DamagedFileException {
        byte[] key = block.key();
        boolean sameKey = rows > 0 && Arrays.equals(lastKey, key);
        if (rows == 0) {
            firstKey = key;
        } else if (Arrays.compareUnsigned(lastKey, key) > 0 || (sameKey && block.revision() >= lastRevision)) {
            throw file.damaged(span, "row " + rows + " is not behind the row before it");
        }
        if (separator != null && !sameKey && Arrays.compareUnsigned(separator, key) >= 0) {
            throw file.damaged(span, "row " + rows + " is not behind the index row for the block before");
        }
        separator = null;
        lastKey = key;
        lastRevision = block.revision();
        lastOrdinal = block.ordinal();
        lastStamp = block.stamp();
        rows++;
    }

    /// Checks an index row against the last row below it. The index row must not be before that
    /// row. If it has the same key, it must also have the same clocks.
    private void checkSeparator(BlockCursor index, Span span) throws DamagedFileException {
        int order = index.compareKey(lastKey);
        if (order < 0
                || (order == 0
                        && (index.revision() != lastRevision
                                || index.ordinal() != lastOrdinal
                                || index.stamp() != lastStamp))) {
            throw file.damaged(span, "an index row does not follow the last row below it, row " + (rows - 1));
        }
        separator = index.key();
    }

    /// Checks what an index row states about the rows below it. Which keys have ended cannot be
    /// checked, because only the writer knows.
    private void checkContents(Contents stated, Contents found, Span span) throws DamagedFileException {
        if (stated.rows() != found.rows()
                || stated.revisionMin() != found.revisionMin()
                || stated.revisionMax() != found.revisionMax()) {
            throw file.damaged(span, "an index row says " + stated + " and there are " + found);
        }
    }

    private void verifyPadding() throws IOException {
        long until = file.footer().fileBytes() - FooterLayout.BYTES;
        if (until - end < 0 || until - end >= Disk.BLOCK_BYTES) {
            throw new DamagedFileException(file.name(), end, (until - end) + " bytes of padding");
        }
        byte[] padding = new byte[(int) (until - end)];
        file.file().readFully(ByteBuffer.wrap(padding), end);
        int nonzero = Arrays.mismatch(padding, new byte[padding.length]);
        if (nonzero >= 0) {
            throw new DamagedFileException(file.name(), end + nonzero, "padding that is not zero");
        }
    }

    private void verifySummary(Span root, Contents contents) throws DamagedFileException {
        boolean holds = rows == summary.rows()
                && Arrays.equals(firstKey, summary.firstKey())
                && Arrays.equals(lastKey, summary.lastKey())
                && summary.revisionMin() == (rows == 0 ? 0 : contents.revisionMin())
                && summary.revisionMax() == (rows == 0 ? 0 : contents.revisionMax());
        if (!holds) {
            throw file.damaged(root, rows + " rows, " + contents + ", are not what the footer says: " + summary);
        }
    }

    private void cover(Span span) throws DamagedFileException {
        if (span.offset() != end) {
            throw file.damaged(span, "a section begins here and the one before it ended at " + end);
        }
        end = span.end();
        sections.accept(span);
    }

    private BlockCursor open(Span span) throws IOException {
        byte[] bytes = file.read(span);
        BlockCursor index = new BlockCursor();
        index.open(file.name(), span.offset(), bytes, bytes.length);
        return index;
    }
}
