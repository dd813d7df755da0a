package dev.longboat.engine.internal.check;

import dev.longboat.backup.internal.RunsFile;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.WriteMode;
import dev.longboat.journal.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `END`, which says how far the journal of a single store had been synced. A journal that
/// was cut short cannot tell that itself. Immutable.
///
/// ```
/// Longboat end
/// format 1
/// node 1718191a1b1c1d1e          of IDENTITY; the marker of another directory does not count
/// position 0000000300021000      packed
/// index 0000000000000064         of the last entry
/// revision 0000000000000065
/// crc32c (eight hexadecimal digits)
/// ```
///
/// Each number is a lower bound that was durable before it was written here. So the file needs no
/// sync: an older one is still true, and a torn one proves nothing. It has a fixed length and is
/// overwritten in place, which takes no space on a full disk.
public record EndMarker(long node, Position position, long index, long revision) {
    public static final String NAME = DataDirectory.END;

    private static final String LAYOUT = "Longboat end\nformat 1\nnode %s\nposition %s\nindex %s\nrevision %s\n";
    private static final Pattern FIELDS = Pattern.compile(LAYOUT.replace("%s", "([0-9a-f]{16})"));
    private static final int BYTES = new EndMarker(0, Position.START, 0, 0).encode().length;

    /// Returns the highest revision that `END` and `RUNS` prove the store to have had; 0 if neither
    /// can be read. It only reads, and needs no other file.
    public static long provenRevision(Disk disk) {
        return Math.max(read(disk).map(EndMarker::revision).orElse(0L), backedUpRevision(disk));
    }

    /// Returns the highest revision that `RUNS` says was in a backup; 0 for none.
    public static long backedUpRevision(Disk disk) {
        try {
            return new RunsFile(disk).highestGiven();
        } catch (IOException _) {
            return 0;
        }
    }

    /// Reads the marker; empty if it is missing, unreadable, or that of another directory.
    public static Optional<EndMarker> read(Disk disk) {
        try {
            return SealedText.bodyOf(SealedText.read(disk, NAME, BYTES))
                    .map(FIELDS::matcher)
                    .filter(Matcher::matches)
                    .map(it -> new EndMarker(field(it, 1), Position.unpacked(field(it, 2)), field(it, 3), field(it, 4)))
                    .filter(marker -> marker.mayBelongTo(disk));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static long field(Matcher fields, int number) {
        return HexFormat.fromHexDigitsToLong(fields.group(number));
    }

    private boolean mayBelongTo(Disk disk) {
        try {
            return DataDirectory.identityOn(disk).map(it -> it.node() == node).orElse(true);
        } catch (IOException _) {
            return true;
        }
    }

    /// Writes the marker. A file with a second name is left to the copy that has that name.
    void write(Disk disk) throws IOException {
        boolean exists = disk.exists(NAME);
        if (exists && disk.linkCount(NAME) > 1) {
            disk.delete(NAME);
            exists = false;
        }
        ByteBuffer bytes = ByteBuffer.wrap(encode());
        try (DiskFile file =
                exists ? disk.openToWrite(NAME, WriteMode.BUFFERED) : disk.create(NAME, WriteMode.BUFFERED)) {
            file.writeFully(bytes, 0);
        }
    }

    private byte[] encode() {
        HexFormat hex = HexFormat.of();
        return SealedText.of(LAYOUT.formatted(
                hex.toHexDigits(node),
                hex.toHexDigits(position.packed()),
                hex.toHexDigits(index),
                hex.toHexDigits(revision)));
    }
}
