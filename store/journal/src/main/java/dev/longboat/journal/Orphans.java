package dev.longboat.journal;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// Segment files that are not in the chain. Those with a higher id than its last segment were
/// created by an earlier run that ended before adding them to the chain, and hold only copies. The
/// others were taken out of the chain by a run that ended before deleting them. Immutable.
record Orphans(Disk disk, List<Integer> ids, int lastChainedId) {
    /// Finds the orphans, and verifies that those after the end of the chain were never part of it.
    ///
    /// @throws DamagedFileException when one of them was. Then the chain was put back to an earlier
    ///     state, and everything acknowledged since would be lost
    static Orphans find(Disk disk, UUID store, List<ChainedSegment> chained) throws IOException {
        int lastChainedId = chained.isEmpty() ? 0 : chained.getLast().id();
        List<Integer> ids = new ArrayList<>();
        List<Integer> unchained = new ArrayList<>();
        Set<Integer> live = chained.stream().map(ChainedSegment::id).collect(Collectors.toSet());
        for (int id : JournalFiles.idsOn(disk)) {
            if (id > lastChainedId) {
                checkNeverChained(disk, store, id);
                ids.add(id);
            } else if (!live.contains(id)) {
                unchained.add(id);
            }
        }
        ids.addAll(unchained);
        return new Orphans(disk, List.copyOf(ids), lastChainedId);
    }

    /// The highest id of a segment file that is in the chain or after its end.
    int highestId() {
        return ids.stream().reduce(lastChainedId, Math::max);
    }

    /// Deletes all orphans. If a name comes back after a power cut, the next start finds it again.
    void delete() throws IOException {
        for (int id : ids) {
            disk.delete(JournalFiles.nameOf(id));
        }
    }

    /// Verifies that a segment after the end of the chain was never part of it, so that it may be
    /// deleted. A header is durable before anything is written after it, so a file with a torn
    /// header holds nothing else. A frame whose mark lies in its own segment was written after the
    /// segment joined the chain.
    static void checkNeverChained(Disk disk, UUID store, int id) throws IOException {
        try (DiskFile file = disk.openToRead(JournalFiles.nameOf(id));
                FileWindow window = new FileWindow(file, (int) Math.min(file.size(), Integer.MAX_VALUE))) {
            boolean whole = SegmentHeader.isWhole(file);
            FrameCodec codec = whole ? SegmentHeader.read(file, store, id).codec() : new FrameCodec(Salt.NONE);
            MarkSearch behind = MarkSearch.behind(window, codec, id, 1, SegmentHeader.BYTES);
            if (!whole && behind.contentEnd() > 0) {
                throw new DamagedFileException(
                        file.name(), 0, "no whole segment header, but something was written behind it");
            }
            if (behind.highest().segment() == id) {
                throw new DamagedFileException(
                        file.name(),
                        behind.highest().offset(),
                        "everything before was synced, but the chain does not know the segment: it was put back to "
                                + "an earlier state");
            }
        }
    }
}
