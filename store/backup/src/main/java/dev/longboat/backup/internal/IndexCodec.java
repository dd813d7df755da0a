package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads and writes the objects of indexes, as `docs/formats/backup.md` specifies them. Confined to
/// one thread at a time, because it remembers the last base that it has read.
///
/// ```
/// Longboat backup index
/// format 2
/// series server-1718191a1b1c1d1e
/// state STORE REVISION TAKEN BYTES sound IDENTITY     these three only in format 2
/// from FIRST FOLLOWS WRITER HOST RUN ENTRY COMMITTED
/// base 0000000001-60303ae2…c752 5210
/// …the list: pieces, fingerprints and the catalogue…
/// crc32c 89abcdef
/// ```
public final class IndexCodec {
    /// How an index begins.
    public static final String TITLE = "Longboat backup index\n";

    /// How every object of an encrypted repository begins.
    public static final String ENCRYPTED = "Longboat encrypted 1\n";

    private static final String SERIES = "series (?<series>" + BackupIndex.SERIES + ")\n";
    private static final Pattern HEADER_1 = Pattern.compile(TITLE + "format 1\n" + SERIES);
    private static final Pattern HEADER_2 = Pattern.compile(TITLE + "format 2\n" + SERIES
            + "state (?<store>[0-9a-f-]{36}) (?<revision>\\d+) (?<taken>-?\\d+) (?<bytes>\\d+)"
            + " (?<verdict>sound|damaged) (?<identity>[0-9a-f]{8})\n"
            + "from (?<first>\\d+) (?<follows>\\d+) (?<writer>\\S+) (?<host>[0-9a-f]{8})"
            + " (?<run>[0-9a-f]{16})"
            + " (?<entry>\\d+) (?<committed>-?\\d+)\n"
            + "(?:base (?<base>" + Piece.NAME + ") (?<baseBytes>\\d+)\n)?");
    private static final Pattern PIECE =
            Pattern.compile("piece (" + Piece.NAME + "|=[A-Za-z0-9+/=]+) ([1-9][0-9]{0,8})\n");
    private static final Pattern FINGERPRINT = Pattern.compile("fingerprint (\\S+) ([0-9a-f]+)\n");

    private final ObjectStore objects;
    private Optional<BackupIndex.Base> lastBase = Optional.empty();

    public IndexCodec(ObjectStore objects) {
        this.objects = objects;
    }

    /// Returns the bytes of the object of an index.
    public static byte[] encode(BackupIndex index) {
        IndexHeader header = index.header();
        if (header.provenance().isEmpty()) {
            return SealedText.of(TITLE + "format 1\nseries " + header.series() + "\n" + listOf(index));
        }
        IndexHeader.Provenance from = header.provenance().get();
        HexFormat hex = HexFormat.of();
        String verdict = (header.isSound() ? "sound " : "damaged ") + hex.toHexDigits(header.identity());
        String origin = hex.toHexDigits(from.host()) + " " + hex.toHexDigits(from.run());
        Optional<Piece> base = index.base().map(BackupIndex.Base::piece);
        return SealedText.of(TITLE + "format 2\n" + line("series", header.series())
                + line("state", header.store(), header.revision(), header.takenMillis(), header.bytes(), verdict)
                + line("from", from.first(), from.follows(), from.writer(), origin, from.entry(), from.commitMillis())
                + base.map(piece -> line("base", piece.name(), piece.bytes())).orElse("")
                + deltaOf(index));
    }

    private static String line(Object... words) {
        return Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
    }

    static String deltaOf(BackupIndex index) {
        return LineDelta.encode(index.base().map(BackupIndex.Base::text).orElse(""), listOf(index));
    }

    static String listOf(BackupIndex index) {
        StringBuilder text = new StringBuilder();
        for (HeldFile file : index.catalogue().files()) {
            index.piecesOf(file).forEach(piece -> text.append("piece " + piece.name() + " " + piece.bytes() + "\n"));
        }
        if (index.header().provenance().isPresent()) {
            new TreeMap<>(index.fingerprints()).forEach((name, hash) -> text.append(line("fingerprint", name, hash)));
        }
        return text + new String(index.catalogue().encode(), StandardCharsets.ISO_8859_1);
    }

    /// Reads the header of a backup, by one request. It throws what [#read] throws.
    public IndexHeader readHeader(long number) throws IOException {
        String body = bodyOf(number);
        Matcher header = HEADER_2.matcher(body);
        try {
            return header.lookingAt()
                    ? header(number, header)
                    : decode(number, body).header();
        } catch (IllegalArgumentException e) {
            throw malformed(number, e);
        }
    }

    /// Reads the index of a backup.
    ///
    /// @throws NoSuchFileException when there is none
    /// @throws DamagedFileException when it or its base is damaged
    /// @throws ForeignFormatException when it has a newer format
    /// @throws BackupException when it needs a key, or another one
    public BackupIndex read(long number) throws IOException {
        String body = bodyOf(number);
        try {
            return decode(number, body);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw malformed(number, e);
        }
    }

    /// Like [#read], but empty if the index is damaged or gone.
    public Optional<BackupIndex> readIfWhole(long number) throws IOException {
        try {
            return Optional.of(read(number));
        } catch (DamagedFileException | NoSuchFileException _) {
            return Optional.empty();
        }
    }

    private static DamagedFileException malformed(long number, RuntimeException e) {
        return new DamagedFileException(BackupIndex.placeOf(number), 0, "it is malformed: " + e.getMessage());
    }

    private String bodyOf(long number) throws IOException {
        String place = BackupIndex.placeOf(number);
        byte[] bytes = objects.read(place);
        if (new String(bytes, StandardCharsets.ISO_8859_1).startsWith(ENCRYPTED)) {
            throw new BackupException(objects + "/" + place
                    + " is encrypted: give its key with --backup-key-file (in Java, BackupPlan.keyFile)");
        }
        return SealedText.bodyOf(bytes)
                .orElseThrow(() ->
                        new DamagedFileException(place, 0, "its last line is not the checksum of the lines before"));
    }

    private static IndexHeader header(long number, Matcher fields) {
        IndexHeader.Provenance from = new IndexHeader.Provenance(
                Long.parseLong(fields.group("first")),
                Long.parseLong(fields.group("follows")),
                fields.group("writer"),
                HexFormat.fromHexDigits(fields.group("host")),
                HexFormat.fromHexDigitsToLong(fields.group("run")),
                Long.parseLong(fields.group("entry")),
                Long.parseLong(fields.group("committed")));
        return new IndexHeader(
                number,
                fields.group("series"),
                UUID.fromString(fields.group("store")),
                Long.parseLong(fields.group("revision")),
                Long.parseLong(fields.group("taken")),
                Long.parseLong(fields.group("bytes")),
                fields.group("verdict").equals("sound"),
                HexFormat.fromHexDigits(fields.group("identity")),
                Optional.of(from),
                Optional.empty());
    }

    private BackupIndex decode(long number, String body) throws IOException {
        Matcher first = HEADER_1.matcher(body);
        if (first.lookingAt()) {
            return decodeList(number, first.group("series"), Optional.empty(), body.substring(first.end()));
        }
        Matcher second = HEADER_2.matcher(body);
        if (!second.lookingAt()) {
            throw new ForeignFormatException(
                    BackupIndex.placeOf(number) + " has a newer format; use the build that wrote it");
        }
        IndexHeader header = header(number, second);
        String rest = body.substring(second.end());
        if (second.group("base") == null) {
            return decodeList(number, header.series(), header.provenance(), rest);
        }
        BackupIndex.Base base = base(new Piece(second.group("base"), Integer.parseInt(second.group("baseBytes"))));
        return decodeList(number, header.series(), header.provenance(), LineDelta.decode(base.text(), rest))
                .withBase(base);
    }

    private BackupIndex.Base base(Piece piece) throws IOException {
        if (lastBase.filter(base -> base.piece().equals(piece)).isEmpty()) {
            lastBase = Optional.of(
                    new BackupIndex.Base(piece, new String(piece.read(objects), StandardCharsets.ISO_8859_1)));
        }
        return lastBase.orElseThrow();
    }

    private static BackupIndex decodeList(
            long number, String series, Optional<IndexHeader.Provenance> provenance, String list) throws IOException {
        String place = BackupIndex.placeOf(number);
        List<Piece> pieces = new ArrayList<>();
        int at = 0;
        for (Matcher line = PIECE.matcher(list); line.region(at, list.length()).lookingAt(); at = line.end()) {
            pieces.add(new Piece(line.group(1), Integer.parseInt(line.group(2))));
        }
        Map<String, String> fingerprints = new HashMap<>();
        for (Matcher line = FINGERPRINT.matcher(list);
                line.region(at, list.length()).lookingAt();
                at = line.end()) {
            fingerprints.put(line.group(1), line.group(2));
        }
        BackupCatalogue catalogue =
                BackupCatalogue.decode(place, list.substring(at).getBytes(StandardCharsets.ISO_8859_1));
        Map<String, List<Piece>> byFile = byFile(place, catalogue, pieces.iterator());
        return new BackupIndex(
                IndexHeader.of(number, series, catalogue, provenance),
                catalogue,
                byFile,
                fingerprints,
                Optional.empty());
    }

    private static Map<String, List<Piece>> byFile(String place, BackupCatalogue catalogue, Iterator<Piece> pieces)
            throws DamagedFileException {
        Map<String, List<Piece>> byFile = new HashMap<>();
        for (HeldFile file : catalogue.files()) {
            List<Piece> own = new ArrayList<>();
            long missing = file.bytes();
            while (missing > 0 && pieces.hasNext()) {
                own.add(pieces.next());
                missing -= own.getLast().bytes();
            }
            if (missing != 0) {
                throw new DamagedFileException(place, 0, "its pieces do not add up to " + file.name());
            }
            byFile.put(file.name(), List.copyOf(own));
        }
        return byFile;
    }
}
