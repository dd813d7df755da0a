package dev.longboat.backup.internal;

import dev.longboat.api.ScrubFinding;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.BackupSource;
import dev.longboat.backup.HeldFile;
import dev.longboat.backup.Image;
import dev.longboat.backup.ImageFile;
import dev.longboat.backup.ObjectStore;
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
import java.util.zip.CRC32C;

/// Sends the pieces of one backup from an [Image]. It reads and sends only what the backup before
/// lacks. Confined to one thread.
///
/// Files only grow, so a file needs no reading once it is known to be the same one. Its
/// *fingerprint* tells that: the hash of a segment's header, which has a random salt, or of a
/// table's footer, whose checksums vouch for the rest.
public final class ImageUpload {
    /// So many short pieces at the end of a growing file are sent again as one. With the two sizes
    /// that count as short, a byte is sent about three times at most.
    private static final int SHORT_PIECES_MAX = 16;

    private static final List<Integer> SHORT_PIECE_BYTES = List.of(1 << 20, 64 << 10);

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
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return new HeldFile(file.name(), bytes.length, (int) sum.getValue());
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
        if (kept.bytes() < file.bytes()) {
            image.damageIn(file, kept.bytes(), file.bytes()).ifPresent(_ -> damaged.add(name));
            joinShortPieces(file, own, kept.bytes());
        }
        CRC32C sum = new CRC32C();
        for (long at = kept.bytes(); at < file.bytes(); at += Piece.BYTES_MAX) {
            byte[] bytes = new byte[(int) Math.min(Piece.BYTES_MAX, file.bytes() - at)];
            fill(image, file, at, bytes).ifPresent(_ -> damaged.add(name));
            sum.update(bytes);
            own.add(store(bytes));
        }
        pieces.put(name, own);
        return new HeldFile(
                name,
                file.bytes(),
                Checksums.shifted(kept.crc32c(), file.bytes() - kept.bytes()) ^ (int) sum.getValue());
    }

    private String fingerprint(ImageFile file) {
        long bytes = file.kind() == ImageFile.Kind.MADE ? file.bytes() : Math.min(Disk.BLOCK_BYTES, file.bytes());
        long offset = file.kind() == ImageFile.Kind.TABLE ? file.bytes() - bytes : 0;
        return Checksums.sha256(read(image, file, offset, bytes)).substring(0, FINGERPRINT_CHARS);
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

    /// Replaces the short pieces at the end of a file by one, if there are many, and if their bytes
    /// have not been damaged here since.
    private void joinShortPieces(ImageFile file, List<Piece> own, long end) throws IOException {
        for (int shortBytes : SHORT_PIECE_BYTES) {
            int first = own.size();
            int bytes = 0;
            while (first > 0 && own.get(first - 1).bytes() < shortBytes) {
                bytes += own.get(--first).bytes();
                if (bytes > Piece.BYTES_MAX - shortBytes) {
                    break;
                }
            }
            List<Piece> parts = own.subList(first, own.size());
            if (parts.size() >= SHORT_PIECES_MAX && bytes >= shortBytes) {
                byte[] joined = read(image, file, end - bytes, bytes);
                if (consistsOf(joined, parts)) {
                    parts.clear();
                    own.add(store(joined));
                }
                return;
            }
        }
    }

    private static boolean consistsOf(byte[] joined, List<Piece> parts) {
        int at = 0;
        for (Piece part : parts) {
            if (!part.matches(Arrays.copyOfRange(joined, at, at + part.bytes()))) {
                return false;
            }
            at += part.bytes();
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

    private static byte[] read(Image image, ImageFile file, long offset, long length) {
        byte[] bytes = new byte[Math.toIntExact(length)];
        var _ = fill(image, file, offset, bytes); // Each caller hashes them, or knows that they are made.
        return bytes;
    }

    /// Reads in chunks, because the JDK takes native memory for the whole of each read.
    private static Optional<ScrubFinding> fill(Image image, ImageFile file, long offset, byte[] bytes) {
        Optional<ScrubFinding> damage = Optional.empty();
        for (int at = 0; at < bytes.length; at += BackupSource.CHUNK_BYTES) {
            ByteBuffer chunk = ByteBuffer.wrap(bytes, at, Math.min(BackupSource.CHUNK_BYTES, bytes.length - at));
            Optional<ScrubFinding> found = image.read(file, offset + at, chunk.slice());
            damage = damage.or(() -> found);
        }
        return damage;
    }
}
