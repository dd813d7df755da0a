package dev.longboat.backup;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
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
    static final int SUM_LINE_CHARS = "crc32c 00000000\n".length();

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
            text.append(' ').append(hex(file.crc32c())).append('\n');
        }
        damaged.forEach(name -> text.append("damaged ").append(name).append('\n'));
        return text.append(SealedText.seal(text.toString())).toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /// Decodes a catalogue.
    ///
    /// @param place the name of the catalogue, for error messages
    /// @throws DamagedFileException when the catalogue is damaged
    /// @throws ForeignFormatException when the bytes are not a catalogue, or have a newer format
    /// @hidden
    public static BackupCatalogue decode(String place, byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        String body = text.substring(0, Math.max(0, text.length() - SUM_LINE_CHARS));
        if (!text.substring(body.length()).equals(SealedText.seal(body))) {
            if (!text.startsWith(TITLE)) {
                throw new ForeignFormatException(place + " is not the catalogue of a Longboat backup");
            }
            throw new DamagedFileException(place, 0, "its last line is not the checksum of the lines before");
        }
        Matcher version = VERSION.matcher(body);
        if (!version.lookingAt()) {
            throw new ForeignFormatException(place + " is not the catalogue of a Longboat backup");
        }
        if (Integer.parseInt(version.group(1)) != FORMAT_VERSION) {
            throw new ForeignFormatException(place + ": backup format " + version.group(1) + ", this build reads "
                    + FORMAT_VERSION + "; restore it with the build that wrote it");
        }
        BackupCatalogue catalogue = fields(place, body.substring(version.end()));
        if (!new String(catalogue.encode(), StandardCharsets.ISO_8859_1).equals(text)) {
            throw notSpelt(place);
        }
        return catalogue;
    }

    private static BackupCatalogue fields(String place, String text) throws DamagedFileException {
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()) {
            throw notSpelt(place);
        }
        try {
            return new BackupCatalogue(
                    UUID.fromString(head.group(1)),
                    Long.parseLong(head.group(2)),
                    Instant.parse(head.group(3)).toEpochMilli(),
                    files(place, text, head.end()),
                    DAMAGED.matcher(text).results().map(line -> line.group(1)).toList());
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw new DamagedFileException(place, 0, String.valueOf(e.getMessage()));
        }
    }

    /// Parses the lines that list files, one line at a time. A single expression for all of them
    /// would need a stack as deep as the number of files.
    private static List<HeldFile> files(String place, String text, int from) throws DamagedFileException {
        List<HeldFile> files = new ArrayList<>();
        Matcher file = FILE.matcher(text);
        Matcher damaged = DAMAGED.matcher(text);
        for (int at = from; at < text.length(); at = file.end()) {
            if (damaged.region(at, text.length()).lookingAt()) {
                break; // These lines come last, which the caller checks.
            }
            if (!file.region(at, text.length()).lookingAt()) {
                throw notSpelt(place);
            }
            files.add(
                    new HeldFile(file.group(1), Long.parseLong(file.group(2)), HexFormat.fromHexDigits(file.group(3))));
        }
        if (files.isEmpty()) {
            throw notSpelt(place);
        }
        return files;
    }

    private static DamagedFileException notSpelt(String place) {
        return new DamagedFileException(place, 0, "it is not spelt as a catalogue is");
    }

    private static String hex(int number) {
        return HexFormat.of().toHexDigits(number);
    }
}
