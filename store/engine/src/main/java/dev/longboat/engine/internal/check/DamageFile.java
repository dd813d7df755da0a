package dev.longboat.engine.internal.check;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.util.List;

/// The file in which a store keeps the names of its damaged files over a restart. A replica has it
/// only while there are any. A single store pads it with empty lines; see [DamageRecorder].
/// Immutable; holds no state.
///
/// ```
/// Longboat damage
/// format 1
/// journal/00000003.seg
/// crc32c (eight hexadecimal digits)
/// ```
public final class DamageFile {
    public static final String NAME = DataDirectory.DAMAGE;

    private static final int BYTES_MAX = 16 << 20;
    private static final String TITLE = "Longboat damage\nformat 1\n";

    private DamageFile() {}

    /// Returns the names.
    public static List<String> read(Disk disk) throws IOException {
        if (!disk.exists(NAME)) {
            return List.of();
        }
        return SealedText.bodyOf(SealedText.read(disk, NAME, BYTES_MAX))
                .filter(body -> body.startsWith(TITLE))
                .map(body -> body.substring(TITLE.length())
                        .lines()
                        .filter(line -> !line.isEmpty())
                        .toList())
                .orElseThrow(() -> new DamagedFileException(NAME, 0, "its checksum is wrong"));
    }

    /// Returns a file of exactly one block. The lines must fit into that.
    static byte[] block(List<String> lines) {
        String body = TITLE + String.join("\n", lines);
        return SealedText.of(body + "\n".repeat(Disk.BLOCK_BYTES - SealedText.of(body).length));
    }

    /// Replaces the names. This is durable on return.
    public static void write(Disk disk, List<String> files) throws IOException {
        if (!files.isEmpty()) {
            SealedText.write(disk, NAME, SealedText.of(TITLE + String.join("\n", files) + "\n"));
        } else if (disk.exists(NAME)) {
            disk.delete(NAME);
        }
        disk.syncDirectory("");
    }
}
