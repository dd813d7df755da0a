package dev.longboat.table;

import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Finds blocks of rows without the root of the index, by looking for index rows at every byte. The
/// checksum of a span covers the store, the table and the offset, so a span and its block prove
/// each other, wherever the span was found. Confined to one thread.
final class SpanSearch {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int CONTENTS_NUMBERS = 4;

    /// An index row that may point to a block of rows.
    ///
    /// @param rowEnd where the index row ends in the file
    record Hit(Span span, long rowEnd) {}

    private SpanSearch() {}

    /// Returns what looks like an index row with one span between two offsets, in the order of the
    /// sections. The caller must compare the checksums.
    static List<Hit> between(DiskFile file, long from, long to) throws IOException {
        List<Hit> hits = new ArrayList<>();
        byte[] bytes = new byte[CHUNK_BYTES + 1 + IndexLayout.PAYLOAD_BYTES_MAX];
        for (long start = from; start < to; start += CHUNK_BYTES) {
            int length = (int) Math.min(bytes.length, to - start);
            file.readFully(ByteBuffer.wrap(bytes, 0, length), start);
            for (int at = 0; at < Math.min(length, CHUNK_BYTES); at++) {
                int end = at + 1 + bytes[at];
                if (bytes[at] > IndexLayout.SPAN_BYTES && end <= length) {
                    Span span = IndexLayout.spanAt(bytes, at + 1);
                    if (lies(span, from, start + at) && isContents(bytes, at + 1 + IndexLayout.SPAN_BYTES, end)) {
                        hits.add(new Hit(span, start + end));
                    }
                }
            }
        }
        hits.sort(Comparator.comparingLong(hit -> hit.span().offset()));
        return hits;
    }

    /// Whether a span can be that of a section between two offsets.
    static boolean lies(Span span, long from, long to) {
        return span.offset() >= from
                && span.length() > 0
                && span.length() <= 2 * TableWriter.PAYLOAD_BYTES_MAX
                && span.offset() <= to - span.length();
    }

    private static boolean isContents(byte[] bytes, int from, int to) {
        return bytes[from] != 0
                && bytes[to - 1] >= 0
                && IntStream.range(from, to).filter(at -> bytes[at] >= 0).count() == CONTENTS_NUMBERS;
    }

    /// Whether a block is the next one after that of a hit: it follows at once, or it follows the
    /// index block of which the hit is the last row.
    static boolean follows(DiskFile file, Hit hit, Span next) throws IOException {
        if (hit.span().end() == next.offset()) {
            return true;
        }
        byte[] restarts = new byte[Integer.BYTES];
        file.readFully(ByteBuffer.wrap(restarts), next.offset() - Integer.BYTES);
        int count = Layouts.intAt(restarts, 0);
        return count > 0 && hit.rowEnd() + Integer.BYTES * (count + 1L) == next.offset();
    }
}
