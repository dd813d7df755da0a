package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageUpload;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreImages;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
    /// So much is read right after a start.
    private static final long FIRST_SHARE_BYTES = 64 << 20;

    /// Reading then pauses, so that a slow link does not hold up pruning.
    private static final long SHARE_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    /// What a request counts as at least.
    private static final int REQUEST_BYTES = 128 << 10;

    private final RevocableImage source;
    private final ObjectStore place;
    private final Clock clock;
    private final BackupLog log;
    private final ReadSchedule<Piece> reads;
    private final Set<Piece> lost = ConcurrentHashMap.newKeySet();

    /// The damaged pieces whose mending has failed, and is tried again.
    private final Set<Piece> unmended = ConcurrentHashMap.newKeySet();

    private boolean hasBegun;

    /// @param period within this time each piece is read once
    BackupScrub(Store store, ObjectStore place, Duration period, Clock clock, BackupLog log) {
        this.source = new RevocableImage(new StoreImages(store.core()));
        this.place = place;
        this.clock = clock;
        this.reads = new ReadSchedule<>(period, clock);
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

    /// Checks the pieces that a listing lacks, and those that are due.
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
        if (!hasBegun) {
            hasBegun = true;
            expediteFirstShare(pieces, newest.number());
        }
        long beganNanos = clock.monotonicNanos();
        for (Piece piece : reads.due(pieces.keySet())) {
            if (clock.monotonicNanos() - beganNanos >= SHARE_NANOS_MAX) {
                return;
            }
            reads.noteRead(piece); // One that keeps failing must not hold up the others.
            check(piece, pieces.getOrDefault(piece, 0L), newest);
        }
    }

    /// Chooses at random, and prefers the pieces of the newest backup.
    private void expediteFirstShare(Map<Piece, Long> pieces, long newest) {
        List<Piece> order = new ArrayList<>(pieces.keySet());
        Collections.shuffle(order, new Random(clock.wallMillis()));
        order.sort(Comparator.comparing(piece -> pieces.getOrDefault(piece, 0L) < newest));
        long bytes = 0;
        for (int i = 0; i < order.size() && bytes < FIRST_SHARE_BYTES; i++) {
            reads.expedite(order.get(i));
            bytes += Math.max(REQUEST_BYTES, order.get(i).bytes());
        }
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
