package dev.longboat.backup.internal;

import dev.longboat.api.internal.Sha256;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Sends the pieces of one backup from an [Image]. It reads and sends only what the backup before
/// lacks. Confined to one thread.
///
/// Files only grow, so a file needs no reading once it is known to be the same one. Its
/// *fingerprint* tells that: the hash of a segment's header, which has a random salt, or of a
/// table's footer, whose checksums vouch for the rest.
public final class ImageUpload {
    /// The manifest lies inline in pieces of this size, most of which the base has too.
    private static final int INLINE_BYTES = 96;

    /// An index with more lines of its own gets a new base.
    private static final int DELTA_LINES_MAX = 40;

    private static final int FINGERPRINT_CHARS = 32;

    private final ObjectStore objects;
    private final Image image;
    private final long number;
    private final Known known;
    private final Permit permit;
    private final Map<String, HeldFile> held = new HashMap<>();
    private final Map<String, List<Piece>> pieces = new HashMap<>();
    private final Map<String, String> fingerprints = new HashMap<>();
    private final Set<String> damaged = new LinkedHashSet<>();

    /// What need not be read or sent.
    ///
    /// @param before a backup that nobody can prune before this one is published (BK2)
    /// @param isLost tells the pieces of that backup which are missing or damaged
    /// @param left the sizes of the pieces that earlier attempts have sent, by their names
    /// @param fingerprints those of the open store's files; the upload keeps this map up to date
    public record Known(
            Optional<BackupIndex> before,
            Predicate<Piece> isLost,
            Map<String, Long> left,
            Map<String, String> fingerprints) {}

    /// Runs before each piece is sent, and throws to give the backup up.
    public interface Permit {
        void check() throws IOException;
    }

    public ImageUpload(ObjectStore objects, Image image, long number, Known known, Permit permit) {
        this.permit = permit;
        this.objects = objects;
        this.image = image;
        this.number = number;
        this.known = known;
        known.before().ifPresent(index -> index.catalogue().files().forEach(file -> held.put(file.name(), file)));
    }

    /// Sends all pieces, and returns the index, which is not published yet.
    ///
    /// @param provenance empty for an index of format 1
    public BackupIndex send(String series, long takenMillis, Optional<IndexHeader.Provenance> provenance)
            throws IOException {
        List<HeldFile> files = new ArrayList<>();
        for (ImageFile file : image.files()) {
            files.add(provenance.isPresent() && file.name().startsWith("manifest/") ? inline(file) : sendFile(file));
        }
        known.fingerprints().keySet().retainAll(fingerprints.keySet());
        BackupCatalogue catalogue =
                new BackupCatalogue(image.id(), image.revision(), takenMillis, files, List.copyOf(damaged));
        Optional<BackupIndex.Base> base = known.before()
                .flatMap(BackupIndex::base)
                .filter(it -> provenance.isPresent() && !known.isLost().test(it.piece()));
        BackupIndex index = new BackupIndex(
                IndexHeader.of(number, series, catalogue, provenance), catalogue, pieces, fingerprints, base);
        if (provenance.isEmpty() || IndexCodec.deltaOf(index).lines().count() <= DELTA_LINES_MAX) {
            return index;
        }
        String list = IndexCodec.listOf(index);
        return index.withBase(new BackupIndex.Base(store(list.getBytes(StandardCharsets.ISO_8859_1)), list));
    }

    private HeldFile inline(ImageFile file) {
        byte[] bytes = read(image, file, 0, file.bytes());
        List<Piece> own = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += INLINE_BYTES) {
            own.add(Piece.inline(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + INLINE_BYTES))));
        }
        pieces.put(file.name(), own);
        return new HeldFile(file.name(), bytes.length, Crc32c.of(bytes, bytes.length));
    }

    private HeldFile sendFile(ImageFile file) throws IOException {
        String name = file.name();
        fingerprints.put(
                name,
                file.kind() == ImageFile.Kind.MADE
                        ? fingerprint(file)
                        : known.fingerprints().computeIfAbsent(name, _ -> fingerprint(file)));
        List<Piece> own = new ArrayList<>();
        HeldFile kept = held.get(name);
        if (kept != null && begins(kept, file)) {
            own.addAll(known.before().orElseThrow().piecesOf(kept));
        } else {
            kept = new HeldFile(name, 0, 0);
        }
        if (kept.bytes() > 0 && wasDamaged(name)) {
            damaged.add(name);
        }
        PieceWriter writer = new PieceWriter(this::store, kept, own, file.bytes());
        writer.joinShortPieces((piece, at) -> read(image, file, at, piece.bytes()));
        writer.append(
                writer.bytesLeft(), (at, target) -> image.read(file, at, target).ifPresent(_ -> damaged.add(name)));
        // A check before the reads would miss the damage that comes while pieces are sent.
        if (kept.bytes() < file.bytes()) {
            image.damageIn(file, kept.bytes(), file.bytes()).ifPresent(_ -> damaged.add(name));
        }
        if (damaged.contains(name)) {
            known.fingerprints().remove(name); // A repair may change it.
        }
        pieces.put(name, writer.pieces());
        return writer.file();
    }

    private String fingerprint(ImageFile file) {
        long bytes = file.kind() == ImageFile.Kind.MADE ? file.bytes() : Math.min(Disk.BLOCK_BYTES, file.bytes());
        long offset = file.kind() == ImageFile.Kind.TABLE ? file.bytes() - bytes : 0;
        return fingerprintOf(read(image, file, offset, bytes));
    }

    /// Returns the fingerprint of the segment that begins, or the table that ends, with a block.
    public static String fingerprintOf(byte[] block) {
        return Sha256.hexOf(block).substring(0, FINGERPRINT_CHARS);
    }

    private boolean wasDamaged(String name) {
        return known.before().orElseThrow().catalogue().damaged().contains(name);
    }

    /// Whether a file of the backup before is the beginning of ours, and as good.
    private boolean begins(HeldFile kept, ImageFile file) {
        BackupIndex before = known.before().orElseThrow();
        if (kept.bytes() > file.bytes()
                || before.piecesOf(kept).stream().anyMatch(known.isLost().or(Piece::isInline))
                || (wasDamaged(file.name()) && !image.isKnownAsDamaged(file))) {
            return false;
        }
        String fingerprint = before.fingerprints().get(file.name());
        if (fingerprint != null) {
            return fingerprint.equals(fingerprints.get(file.name()));
        }
        long at = 0;
        for (Piece piece : before.piecesOf(kept)) {
            if (!piece.matches(read(image, file, at, piece.bytes()))) {
                return false;
            }
            at += piece.bytes();
        }
        return true;
    }

    private Piece store(byte[] bytes) throws IOException {
        Piece piece = Piece.of(number, bytes);
        if (!piece.isIn(known.left())) {
            permit.check();
            piece.write(objects, bytes);
        }
        return piece;
    }

    /// Returns the bytes that a piece of a backup should have, if an image still has them.
    public static Optional<byte[]> contentOf(Piece wanted, BackupIndex index, Image image) {
        for (ImageFile file : image.files()) {
            long at = 0;
            for (Piece piece : index.pieces().getOrDefault(file.name(), List.of())) {
                if (piece.equals(wanted) && at + piece.bytes() <= file.bytes()) {
                    return Optional.of(read(image, file, at, piece.bytes())).filter(wanted::matches);
                }
                at += piece.bytes();
            }
        }
        return index.base().map(BackupIndex.Base::bytes).filter(wanted::matches);
    }

    /// Ignores damage, because each caller hashes the bytes, or knows that they are made.
    private static byte[] read(Image image, ImageFile file, long offset, long length) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length));
        for (int at = 0; at < bytes.limit(); at += BackupSource.CHUNK_BYTES) {
            var _ = image.read(
                    file, offset + at, bytes.slice(at, Math.min(BackupSource.CHUNK_BYTES, bytes.limit() - at)));
        }
        return bytes.array();
    }
}
