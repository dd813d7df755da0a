package dev.longboat.journal;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Reads a journal from the applied position on, passes every frame that is known to be synced to a
/// visitor, and finds the tail. Changes nothing on disk (J5). Confined to the thread that opens the
/// journal.
final class Recovery {
    /// The smallest unit that a device writes as a whole.
    private static final int SECTOR_BYTES = 512;

    private final Disk disk;
    private final UUID store;
    private final IndexOrder order;
    private final FrameVisitor visitor;

    Recovery(Disk disk, UUID store, IndexOrder order, FrameVisitor visitor) {
        this.disk = disk;
        this.store = store;
        this.order = order;
        this.visitor = visitor;
    }

    /// Returns a recovery that goes on from here with another visitor. This one is not changed.
    Recovery forked(FrameVisitor another) {
        IndexOrder copy = new IndexOrder();
        copy.copyFrom(order);
        return new Recovery(disk, store, copy, another);
    }

    /// Visits every frame of `segments` at or after `from` that is known to be synced.
    ///
    /// @return the tail of the last segment; empty when there is no segment
    Optional<Tail> replay(List<ChainedSegment> segments, Position from) throws IOException {
        check(segments, from);
        Optional<Tail> tail = Optional.empty();
        for (ChainedSegment segment : segments) {
            if (segment.id() >= from.segment()) {
                int start = Math.max(segment.id() == from.segment() ? from.offset() : 0, SegmentHeader.BYTES);
                try (Source source = open(segment)) {
                    tail = segment.isOpen() ? Optional.of(survey(source, segment, start)) : Optional.empty();
                    replay(source, segment, start, tail.map(Tail::keptTo).orElse(segment.end()));
                }
            }
        }
        return tail;
    }

    /// Visits every frame of `segment` from `start` to `end`. Anything missing there is damage.
    void replay(ChainedSegment segment, int start, int end) throws IOException {
        try (Source source = open(segment)) {
            replay(source, segment, start, end);
        }
    }

    /// Visits the frames of a tail at their present place. The next start will copy them and visit
    /// the copies.
    void show(Tail tail) throws IOException {
        ChainedSegment segment = tail.segment();
        try (Source source = open(segment);
                FrameScanner scanner =
                        source.scanner(new FileWindow(source.file(), tail.end()), segment, tail.keptTo())) {
            while (scanner.offset() < tail.end() && scanner.next() instanceof Frame frame) {
                show(source.file(), frame, scanner);
            }
        }
    }

    /// Tells the visitor if the journal ends in a way that an unfinished write does not explain.
    void reportDamagedEnd(Tail tail) throws IOException {
        boolean isCutInPadding = tail.fileBytes() < tail.end() && tail.fileBytes() % SECTOR_BYTES != 0;
        if (isCutInPadding || (tail.left().isPresent() && !isTorn(tail))) {
            visitor.beforeDamagedEndIsCut(tail.left()
                    .orElseGet(
                            () -> new CutTail(JournalFiles.nameOf(tail.segment().id()), (int) tail.fileBytes(), 0)));
        }
    }

    /// Whether the frame at the end of a tail was evidently never written in full: the file ends
    /// within it, or a sector with its head still has the zeros from before. Zeros in the
    /// payload prove nothing, because a value may have them.
    private boolean isTorn(Tail tail) throws IOException {
        ChainedSegment segment = tail.segment();
        int start = tail.end();
        try (Source source = open(segment);
                FileWindow window =
                        new FileWindow(source.file(), (int) Math.min(tail.fileBytes(), Integer.MAX_VALUE))) {
            int end = start + FrameLayout.HEAD_BYTES;
            if (window.load(start, FrameLayout.HEAD_BYTES)
                    && source.codec()
                                    .decode(window.bytes(), window.at(start), segment.id(), segment.generation(), start)
                            instanceof Frame frame) {
                return end + frame.payloadBytes() > tail.fileBytes() && tail.fileBytes() % SECTOR_BYTES == 0;
            }
            ByteBuffer zeros = ByteBuffer.allocate(SECTOR_BYTES);
            for (int sector = start & -SECTOR_BYTES; sector < end; sector += SECTOR_BYTES) {
                if (!window.load(sector, SECTOR_BYTES)) {
                    return tail.fileBytes() % SECTOR_BYTES == 0;
                }
                if (window.bytes().slice(window.at(sector), SECTOR_BYTES).equals(zeros)) {
                    return true;
                }
            }
            return false;
        }
    }

    /// The open file of a segment, with the codec that verifies its frames.
    private record Source(DiskFile file, FrameCodec codec) implements Closeable {
        FrameScanner scanner(FileWindow window, ChainedSegment segment, int start) {
            return new FrameScanner(window, codec, segment.id(), segment.generation(), start);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    private static void check(List<ChainedSegment> segments, Position from) throws IOException {
        if (from.offset() % Disk.BLOCK_BYTES != 0) {
            throw new IllegalArgumentException("no batch begins at " + from);
        }
        for (int i = 0; i < segments.size(); i++) {
            ChainedSegment segment = segments.get(i);
            boolean last = i == segments.size() - 1;
            if (segment.isOpen() != last || (i > 0 && segments.get(i - 1).id() >= segment.id())) {
                throw new IllegalArgumentException("segments are not a chain: " + segments);
            }
        }
        int lastId = segments.isEmpty() ? 0 : segments.getLast().id();
        if (from.segment() > lastId) {
            throw from.damaged("applied position is beyond the last segment " + lastId);
        }
    }

    private Source open(ChainedSegment segment) throws IOException {
        DiskFile file = JournalFiles.open(disk, segment.id(), false);
        try {
            SegmentHeader header = SegmentHeader.read(file, store, segment.id());
            if (header.generation() != segment.generation()) {
                throw new Position(segment.id(), 0)
                        .damaged("is of generation " + header.generation() + ", not " + segment.generation());
            }
            return new Source(file, header.codec());
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// Finds the longest run of valid frames in the last segment, and the highest durable mark.
    private Tail survey(Source source, ChainedSegment segment, int start) throws IOException {
        DiskFile file = source.file();
        long size = file.size();
        FileWindow window = new FileWindow(file, (int) Math.min(size, Integer.MAX_VALUE));
        IndexOrder ahead = new IndexOrder();
        ahead.copyFrom(order);
        try (FrameScanner scanner = source.scanner(window, segment, start)) {
            Position mark = new Position(segment.id(), start);
            Found found = scanner.next();
            while (found instanceof Frame frame) {
                follow(ahead, file, frame);
                if (frame.mark().compareTo(mark) > 0) {
                    mark = frame.mark();
                }
                found = scanner.next();
            }
            int end = scanner.offset();
            MarkSearch behind = MarkSearch.behind(window, source.codec(), segment.id(), segment.generation(), end);
            int keptTo = (behind.highest().compareTo(mark) > 0 ? behind.highest() : mark).offset();
            if (end < keptTo && found instanceof NoFrame damage) {
                throw new DamagedFileException(
                        file.name(), end, damage.reason() + "; everything before byte " + keptTo + " was synced");
            }
            return new Tail(segment, keptTo, end, behind.contentEnd(), size);
        }
    }

    private void replay(Source source, ChainedSegment segment, int start, int end) throws IOException {
        DiskFile file = source.file();
        if (start > end) {
            throw new DamagedFileException(file.name(), start, "applied position is beyond the segment's end " + end);
        }
        if (file.size() < end) {
            throw new DamagedFileException(
                    file.name(), file.size(), "the file ends here; everything before byte " + end + " was synced");
        }
        FileWindow window = new FileWindow(file, end);
        try (FrameScanner scanner = source.scanner(window, segment, start)) {
            String proof = "frames end at byte " + end;
            while (scanner.offset() < end) {
                show(file, scanner.nextWhole(proof), scanner);
            }
            if (scanner.offset() != end || scanner.insideBatch()) {
                throw new DamagedFileException(
                        file.name(), end, "no batch ends here, but at " + scanner.offset() + " or later");
            }
        }
    }

    private void show(DiskFile file, Frame frame, FrameScanner scanner) throws IOException {
        if (frame.head().type() != FrameType.MARK && follow(order, file, frame)) {
            visitor.frame(frame.head(), frame.payloadAt(), frame.generation(), scanner.payload());
        }
    }

    /// Updates the indexes in `along` with a frame, after checking that it follows them.
    ///
    /// @return false when the index was seen before
    private static boolean follow(IndexOrder along, DiskFile file, Frame frame) throws DamagedFileException {
        FrameHead head = frame.head();
        return switch (along.step(head)) {
            case SEEN -> false;
            case NEXT -> {
                along.follow(head);
                yield true;
            }
            case GAP ->
                throw new DamagedFileException(
                        file.name(),
                        frame.offset(),
                        "index " + head.index() + " of group " + head.group() + " follows " + along.last(head.group()));
        };
    }
}
