package dev.longboat.journal;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.WriteMode;
import java.io.IOException;
import java.util.Optional;

/// The end of the last segment: valid frames after the highest durable mark, which may not have
/// been synced. Recovery copies their entries. Immutable.
///
/// @param segment the last segment, open
/// @param keptTo the end of what is known to be synced; accepted frames end here
/// @param end where the valid frames end
/// @param contentEnd the end of the last bytes that are not zero, if they are after the valid
///     frames
/// @param fileBytes the size of the segment's file
record Tail(ChainedSegment segment, int keptTo, int end, int contentEnd, long fileBytes) {
    boolean isEmpty() {
        return end == keptTo;
    }

    int bytes() {
        return end - keptTo;
    }

    /// Returns what is after the valid frames, if it is not all zeros. It is a batch that was being
    /// written when the process ended, or one that has been damaged since.
    Optional<CutTail> left() {
        return contentEnd > end
                ? Optional.of(new CutTail(JournalFiles.nameOf(segment.id()), end, contentEnd - end))
                : Optional.empty();
    }

    /// The highest durable mark that is known. The copies of the frames carry it.
    Position mark() {
        return new Position(segment.id(), keptTo);
    }

    /// Frees the space after the accepted frames, which is never read again. Call this only after
    /// the chain says that the segment ends there. A file with a second name is not cut, because
    /// both names share its bytes.
    void cut(Disk disk) throws IOException {
        String name = JournalFiles.nameOf(segment.id());
        if (fileBytes > keptTo && disk.linkCount(name) == 1) {
            try (DiskFile file = disk.openToWrite(name, WriteMode.BUFFERED)) {
                file.truncate(keptTo);
            }
        }
    }
}
