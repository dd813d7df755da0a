package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Finds the blocks of a table that can be checked, and the gaps between them. It follows the index
/// where that is whole, and [searches][SpanSearch] below each part that is not. Confined to one
/// thread. Lifetime: borrows the file.
final class TableSurvey {
    final List<Span> blocks = new ArrayList<>();
    final List<TableRemains.Gap> gaps = new ArrayList<>();
    final List<DamagedFileException> faults = new ArrayList<>();

    /// No row is outside these two keys.
    byte[] firstKey = {0};

    byte[] lastKey = {-1};
    long revisionMax;
    OptionalInt footerCrc32c = OptionalInt.empty();

    private final DiskFile file;
    private final TableIdentity identity;
    private final long fileBytes;
    private final ReadAhead ahead;
    private final BlockCursor block = new BlockCursor();

    /// The last key that was read, and what is missing since then.
    private byte[] reachedKey = firstKey;

    private Contents missing = Contents.NONE;
    private long reachedByte = HeaderLayout.BYTES;
    private int levels;

    TableSurvey(DiskFile file, TableIdentity identity) throws IOException {
        this.file = file;
        this.identity = identity;
        this.fileBytes = file.size();
        this.ahead = new ReadAhead(file, fileBytes, ReadAhead.WINDOW_BYTES);
    }

    /// @param listed what the manifest says of the rows, for the case that the footer is lost
    void run(Contents listed) throws IOException {
        Optional<Footer> found = footer();
        if (found.isPresent()) {
            Footer footer = found.get();
            levels = footer.levels();
            revisionMax = footer.revisionMax();
            readFacts(footer.facts());
            descend(footer.root(), 0, new Contents(footer.rows(), footer.revisionMin(), revisionMax, 0));
        } else {
            search(fileBytes, listed);
        }
        endGap(lastKey);
    }

    private Optional<Footer> footer() throws IOException {
        byte[] last = new byte[FooterLayout.BYTES];
        try {
            if (fileBytes < last.length) {
                throw new DamagedFileException(identity.file(), fileBytes, "the file was cut here");
            }
            ahead.read(fileBytes - last.length, last, last.length);
            Footer footer = FooterLayout.decode(last, fileBytes, identity);
            footerCrc32c = OptionalInt.of(FooterLayout.crc32c(last));
            return Optional.of(footer);
        } catch (DamagedFileException e) {
            faults.add(e);
            return Optional.empty();
        }
    }

    private void readFacts(Span span) throws IOException {
        byte[] bytes = new byte[span.length()];
        if (read(span, bytes)) {
            TableFacts facts = TableFacts.decode(bytes, identity.file(), span.offset());
            firstKey = facts.firstKey();
            lastKey = facts.lastKey();
            reachedKey = firstKey;
        } else {
            fault(span, "the facts");
        }
    }

    private void descend(Span span, int level, Contents contents) throws IOException {
        BlockCursor index = new BlockCursor();
        if (!open(span, index)) {
            fault(span, "a block of the index");
            search(span.end(), contents);
        }
        for (; index.valid(); index.next()) {
            Span below = index.span(IndexLayout.BELOW);
            Contents rows = index.contents(level == levels - 1 ? 2 : 1);
            if (level < levels) {
                descend(below, level + 1, rows);
            } else if (open(below, block)) {
                take(below);
            } else {
                fault(below, "a block of " + rows.rows() + " rows");
                missing = missing.with(rows);
            }
        }
        reachedByte = span.end();
    }

    /// Takes the blocks that a search finds before an offset. Unless they have as many rows as
    /// expected, there is a gap wherever one of them is not known to follow the one before.
    private void search(long end, Contents expected) throws IOException {
        List<SpanSearch.Hit> found = new ArrayList<>();
        long rows = 0;
        for (SpanSearch.Hit hit : SpanSearch.between(file, reachedByte, end)) {
            boolean overlaps = !found.isEmpty()
                    && hit.span().offset() < found.getLast().span().end();
            if (!overlaps && open(hit.span(), block) && !isIndex(hit.span())) {
                found.add(hit);
                for (; block.valid(); block.next()) {
                    revisionMax = Math.max(revisionMax, block.revision());
                    rows++;
                }
            }
        }
        Contents lacking = rows == expected.rows() ? Contents.NONE : expected;
        for (int i = 0; i < found.size(); i++) {
            Span span = found.get(i).span();
            if (i == 0 ? span.offset() != reachedByte : !SpanSearch.follows(file, found.get(i - 1), span)) {
                missing = missing.with(lacking);
            }
            reopen(span, block);
            take(span);
        }
        missing = missing.with(lacking);
    }

    /// Whether the open block is one of the index, because each of its rows begins with a span.
    private boolean isIndex(Span own) throws DamagedFileException {
        boolean isIndex = true;
        for (; isIndex && block.valid(); block.next()) {
            isIndex = block.payload().remaining() > IndexLayout.SPAN_BYTES
                    && SpanSearch.lies(block.span(IndexLayout.BELOW), HeaderLayout.BYTES, own.offset());
        }
        block.seekFirst();
        return isIndex;
    }

    /// Takes the open block as the next one.
    private void take(Span span) throws DamagedFileException {
        endGap(block.key());
        blocks.add(span);
        block.seekLast();
        reachedKey = block.key();
    }

    private void endGap(byte[] nextKey) {
        if (!missing.equals(Contents.NONE)) {
            gaps.add(new TableRemains.Gap(reachedKey, nextKey, missing.revisionMin(), missing.revisionMax()));
            missing = Contents.NONE;
        }
    }

    /// Opens a block that has been found whole before, at its first row.
    void reopen(Span span, BlockCursor target) throws IOException {
        if (!open(span, target)) {
            throw TableRemains.changed(identity, span.offset());
        }
    }

    private boolean open(Span span, BlockCursor target) throws IOException {
        byte[] bytes = target.allocate(span.length());
        // A search may also find a filter. A block begins with 0, as its first row shares nothing.
        if (!read(span, bytes) || bytes[0] != 0) {
            return false;
        }
        target.open(identity.file(), span.offset(), bytes, span.length());
        target.seekFirst();
        return true;
    }

    private boolean read(Span span, byte[] bytes) throws IOException {
        ahead.read(span.offset(), bytes, span.length());
        return identity.checksum(span.offset(), bytes, span.length()) == span.crc32c();
    }

    private void fault(Span span, String what) {
        faults.add(new DamagedFileException(identity.file(), span.offset(), "the checksum of " + what + " is wrong"));
    }
}
