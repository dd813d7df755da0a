package dev.longboat.s3.schedule;

import dev.longboat.backup.Image;
import dev.longboat.backup.ObjectStore;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.ImageUpload;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreImages;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the pieces of a line back, a share each minute, and mends a bad one from the store's
/// files. It keeps its name, so all backups that have it are whole again. Confined to one thread,
/// but for [#isLost] and [#stop].
final class BackupScrub {
    /// All pieces are read within a week, because a bucket charges for each byte that leaves it.
    private static final long SHARES = Duration.ofDays(7).toMinutes();

    private static final long SHARE_BYTES_MIN = 1 << 20;
    private static final long FIRST_SHARE_BYTES = 64 << 20;

    /// What a request counts as at least.
    private static final int REQUEST_BYTES = 128 << 10;

    private final RevocableImage source;
    private final ObjectStore place;
    private final Random random;
    private final BackupLog log;
    private final Deque<Piece> unread = new ArrayDeque<>();
    private final Set<Piece> lost = ConcurrentHashMap.newKeySet();

    /// The damaged pieces whose mending has failed, and is tried again.
    private final Set<Piece> unmended = ConcurrentHashMap.newKeySet();

    private long budgetBytes = FIRST_SHARE_BYTES;

    /// @param random orders the pieces, so that a server which often restarts reaches all of them
    BackupScrub(Store store, ObjectStore place, Random random, BackupLog log) {
        this.source = new RevocableImage(new StoreImages(store));
        this.place = place;
        this.random = random;
        this.log = log;
    }

    boolean isLost(Piece piece) {
        return lost.contains(piece) || unmended.contains(piece);
    }

    /// Writes the newest index and its base again if they are damaged.
    void checkIndex(BackupIndex newest) throws IOException {
        try {
            var _ = new IndexCodec(place).readHeader(newest.number());
        } catch (NoSuchFileException _) {
            return; // Somebody has deleted it, which the schedule will see.
        } catch (DamagedFileException e) {
            String name = BackupIndex.placeOf(newest.number());
            place.delete(name);
            report(e, place.create(name, IndexCodec.encode(newest)), newest.number());
        }
        if (newest.base().isPresent()) {
            check(newest.base().get().piece(), newest.number(), newest);
        }
    }

    /// Checks the pieces that a listing lacks, and the next share of the others.
    ///
    /// @param pieces each with the newest backup that has it
    void checkPieces(Map<Piece, Long> pieces, Map<String, Long> present, BackupIndex newest) throws IOException {
        lost.retainAll(pieces.keySet());
        unmended.retainAll(pieces.keySet());
        for (Map.Entry<Piece, Long> piece : pieces.entrySet()) {
            if (unmended.remove(piece.getKey()) || !piece.getKey().isIn(present)) {
                check(piece.getKey(), piece.getValue(), newest);
            }
        }
        unread.removeIf(piece -> !pieces.containsKey(piece));
        if (unread.isEmpty()) {
            List<Piece> order = new ArrayList<>(pieces.keySet());
            Collections.shuffle(order, random);
            order.sort(Comparator.comparing(piece -> pieces.getOrDefault(piece, 0L) < newest.number()));
            unread.addAll(order);
        }
        long shareBytes = Math.max(
                SHARE_BYTES_MIN,
                pieces.keySet().stream().mapToLong(BackupScrub::costBytes).sum() / SHARES);
        budgetBytes = Math.min(budgetBytes, FIRST_SHARE_BYTES) + shareBytes;
        while (budgetBytes > 0 && !unread.isEmpty()) {
            Piece piece = unread.remove();
            budgetBytes -= costBytes(piece);
            check(piece, pieces.getOrDefault(piece, 0L), newest);
        }
    }

    private static long costBytes(Piece piece) {
        return Math.max(REQUEST_BYTES, piece.bytes());
    }

    private void check(Piece piece, long number, BackupIndex newest) throws IOException {
        if (lost.contains(piece)) {
            return;
        }
        try {
            var _ = piece.read(place);
        } catch (DamagedFileException e) {
            try {
                boolean isMended = mend(piece, newest) || mend(piece, new IndexCodec(place).read(number));
                if (!isMended) {
                    lost.add(piece);
                }
                report(e, isMended, number);
            } catch (NoSuchFileException _) {
                // Its backup has been deleted meanwhile.
            } catch (DamagedFileException _) {
                lost.add(piece);
                report(e, false, number);
            } catch (IOException | RuntimeException failure) {
                unmended.add(piece);
                log.failure(
                        Level.ERROR,
                        "damage in " + place + " cannot be mended yet: " + e.getMessage() + "; "
                                + FileErrors.describe(failure));
            }
        }
    }

    private boolean mend(Piece piece, BackupIndex index) throws IOException {
        Optional<byte[]> content;
        try (Image image = source.take(true)) {
            content = ImageUpload.contentOf(piece, index, image);
        }
        if (content.isPresent()) {
            piece.write(place, content.get());
        }
        return content.isPresent();
    }

    private void report(DamagedFileException damage, boolean isMended, long number) {
        String outcome = isMended
                ? "has been mended"
                : "cannot be mended; it spoils backup " + number + ", and perhaps earlier ones, but no later one";
        log.failure(
                isMended ? Level.WARNING : Level.ERROR,
                "damage in " + place + " " + outcome + ": " + damage.getMessage());
    }

    /// Lets go of the store.
    void stop() {
        source.stop();
    }
}
