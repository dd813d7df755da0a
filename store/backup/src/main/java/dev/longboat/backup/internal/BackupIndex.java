package dev.longboat.backup.internal;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One backup in a repository: its catalogue, and the pieces of each file. Immutable.
///
/// @param pieces those of each file, in order, by the name of the file
/// @param fingerprints what tells each file from all others of its name; format 1 stores none
/// @param base the earlier list of which its object stores only the differences
public record BackupIndex(
        IndexHeader header,
        BackupCatalogue catalogue,
        Map<String, List<Piece>> pieces,
        Map<String, String> fingerprints,
        Optional<Base> base) {
    public static final String FOLDER = "backups";
    public static final Pattern NAME = Pattern.compile("[0-9]{10}");
    public static final Pattern SERIES = Pattern.compile("[a-z0-9-]+");

    /// The list of an earlier backup, which is stored as a piece. Immutable.
    public record Base(Piece piece, String text) {
        byte[] bytes() {
            return text.getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    public BackupIndex {
        pieces = Map.copyOf(pieces);
        fingerprints = Map.copyOf(fingerprints);
    }

    public static String digits(long number) {
        return String.format(Locale.ROOT, "%010d", number);
    }

    /// Returns the name of the object of a backup.
    public static String placeOf(long number) {
        return FOLDER + "/" + digits(number);
    }

    public long number() {
        return header.number();
    }

    public List<Piece> piecesOf(HeldFile file) {
        return pieces.getOrDefault(file.name(), List.of());
    }

    /// Returns the pieces whose objects it needs.
    public Stream<Piece> storedPieces() {
        return Stream.concat(
                        base.stream().map(Base::piece),
                        catalogue.files().stream().flatMap(file -> piecesOf(file).stream()))
                .filter(piece -> !piece.isInline());
    }

    BackupIndex withBase(Base next) {
        return new BackupIndex(header, catalogue, pieces, fingerprints, Optional.of(next));
    }
}
