package dev.longboat.journal;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.regex.Pattern;

/// The names and the fixed bytes of a journal's files. Immutable; holds no state.
public final class JournalFiles {
    /// The directory of the segment files, below the root.
    public static final String DIRECTORY = "journal";

    /// The offset of the first frame in a segment's file.
    public static final int FIRST_FRAME_OFFSET = SegmentHeader.BYTES;

    private static final String SUFFIX = ".seg";
    private static final int NAME_DIGITS = 8;
    private static final Pattern NAME = Pattern.compile("\\d{8,10}\\" + SUFFIX);

    private JournalFiles() {}

    /// The name of a segment's file, below the root.
    public static String nameOf(int segment) {
        String digits = Integer.toString(segment);
        return DIRECTORY + "/" + "0".repeat(Math.max(0, NAME_DIGITS - digits.length())) + digits + SUFFIX;
    }

    /// Returns the id of the segment whose file has this name in [#DIRECTORY], or nothing when it
    /// is not the name of a segment's file.
    public static OptionalInt idOf(String name) {
        if (!NAME.matcher(name).matches()) {
            return OptionalInt.empty();
        }
        long id = Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
        return id > 0 && id <= Integer.MAX_VALUE && nameOf((int) id).endsWith("/" + name)
                ? OptionalInt.of((int) id)
                : OptionalInt.empty();
    }

    /// Returns the ids of all segment files on a disk; none if it has no journal.
    public static List<Integer> idsOn(Disk disk) throws IOException {
        List<String> names = disk.exists(DIRECTORY) ? disk.list(DIRECTORY) : List.of();
        return names.stream().flatMap(name -> idOf(name).stream().boxed()).toList();
    }

    /// Opens the file of a segment that must be there.
    static DiskFile open(Disk disk, int segment, boolean isCached) throws IOException {
        String name = nameOf(segment);
        try {
            return isCached ? disk.openToReadCached(name) : disk.openToRead(name);
        } catch (NoSuchFileException e) {
            DamagedFileException missing = new DamagedFileException(name, 0, "the segment's file is missing");
            missing.initCause(e);
            throw missing;
        }
    }

    /// Returns the whole file of a segment without frames. No frame is ever added to it, because
    /// each opening of a journal begins a new segment.
    ///
    /// @param segmentBytes the size at which the segment would be full
    public static ByteBuffer emptySegment(UUID store, ChainedSegment segment, int segmentBytes) {
        ByteBuffer block = ByteBuffer.allocate(SegmentHeader.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        new SegmentHeader(store, segment.id(), segment.generation(), segmentBytes, Salt.NONE).encode(block);
        return block;
    }
}
