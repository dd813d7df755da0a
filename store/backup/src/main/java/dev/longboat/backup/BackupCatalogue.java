package dev.longboat.backup;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lists what belongs to a backup. It is the content of the file `CATALOGUE`, which consists of
/// lines of ASCII and is specified in `docs/formats/backup.md`.
///
/// ```
/// Longboat backup
/// format 1
/// store 01020304-0506-4708-8910-111213141516
/// revision 4711
/// taken 2026-11-21T02:31:45.123Z
/// file IDENTITY 147 95eb269e
/// file journal/00000001.seg 134217728 0a1b2c3d
/// damaged journal/00000001.seg
/// crc32c 89abcdef
/// ```
///
/// Immutable.
///
/// @param store the id of the store that was backed up
/// @param revision the revision of the newest change in the backup
/// @param takenMillis when the backup began, in milliseconds since the epoch
/// @param files the files of the backup, in the order of the image
/// @param damaged the names of those that were damaged in the store already
public record BackupCatalogue(UUID store, long revision, long takenMillis, List<HeldFile> files, List<String> damaged) {
    public static final String NAME = "CATALOGUE";

    /// The format version that this build writes, and the only one that it reads.
    static final int FORMAT_VERSION = 1;

    private static final String TITLE = "Longboat backup\n";
    private static final Pattern HEAD =
            Pattern.compile("store ([0-9a-f-]{36})\nrevision ([1-9][0-9]{0,18})\ntaken ([0-9TZ:.+-]+)\n");
    private static final Pattern VERSION = Pattern.compile(TITLE + "format ([1-9][0-9]{0,8})\n");
    private static final String NAME_OF_FILE = "((?:journal/|tables/|manifest/)?[A-Za-z0-9.]+)";
    private static final Pattern FILE = Pattern.compile("file " + NAME_OF_FILE + " ([0-9]{1,18}) ([0-9a-f]{8})\n");
    private static final Pattern DAMAGED = Pattern.compile("damaged " + NAME_OF_FILE + "\n");

    public BackupCatalogue {
        files = List.copyOf(files);
        damaged = List.copyOf(damaged);
    }

    /// Returns the size of all files together, in bytes.
    public long bytes() {
        return files.stream().mapToLong(HeldFile::bytes).sum();
    }

    /// Returns the bytes of the file that holds the catalogue.
    ///
    /// @hidden
    public byte[] encode() {
        StringBuilder text = new StringBuilder(TITLE);
        text.append("format ").append(FORMAT_VERSION).append('\n');
        text.append("store ").append(store).append('\n');
        text.append("revision ").append(revision).append('\n');
        text.append("taken ").append(Instant.ofEpochMilli(takenMillis)).append('\n');
        for (HeldFile file : files) {
            text.append("file ").append(file.name()).append(' ').append(file.bytes());
            text.append(' ').append(HexFormat.of().toHexDigits(file.crc32c())).append('\n');
        }
        damaged.forEach(name -> text.append("damaged ").append(name).append('\n'));
        return SealedText.of(text.toString());
    }

    /// Decodes a catalogue.
    ///
    /// @param place the name of the catalogue, for error messages
    /// @throws DamagedFileException when the catalogue is damaged
    /// @throws ForeignFormatException when the bytes are not a catalogue, or have a newer format
    /// @hidden
    public static BackupCatalogue decode(String place, byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        Optional<String> body = SealedText.bodyOf(bytes);
        if (body.isEmpty() && text.startsWith(TITLE)) {
            throw new DamagedFileException(place, 0, "its last line is not the checksum of the lines before");
        }
        Matcher version = VERSION.matcher(body.orElse(""));
        if (!version.lookingAt()) {
            throw new ForeignFormatException(place + " is not the catalogue of a Longboat backup");
        }
        if (Integer.parseInt(version.group(1)) != FORMAT_VERSION) {
            throw new ForeignFormatException(place + ": backup format " + version.group(1) + ", this build reads "
                    + FORMAT_VERSION + "; restore it with the build that wrote it");
        }
        return fields(place, body.orElseThrow().substring(version.end()))
                .filter(catalogue -> !catalogue.files.isEmpty() && Arrays.equals(catalogue.encode(), bytes))
                .orElseThrow(() -> new DamagedFileException(place, 0, "it is not spelt as a catalogue is"));
    }

    /// Picks out the lines that make sense. The caller finds any others by encoding the result. A
    /// single expression for all lines would need a stack as deep as the number of files.
    private static Optional<BackupCatalogue> fields(String place, String text) throws DamagedFileException {
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()) {
            return Optional.empty();
        }
        List<HeldFile> files = FILE.matcher(text)
                .results()
                .map(line -> new HeldFile(
                        line.group(1), Long.parseLong(line.group(2)), HexFormat.fromHexDigits(line.group(3))))
                .toList();
        try {
            return Optional.of(new BackupCatalogue(
                    UUID.fromString(head.group(1)),
                    Long.parseLong(head.group(2)),
                    Instant.parse(head.group(3)).toEpochMilli(),
                    files,
                    DAMAGED.matcher(text).results().map(line -> line.group(1)).toList()));
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw new DamagedFileException(place, 0, String.valueOf(e.getMessage()));
        }
    }
}
