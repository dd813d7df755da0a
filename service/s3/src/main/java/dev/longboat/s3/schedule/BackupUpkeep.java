package dev.longboat.s3.schedule;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.Piece;
import dev.longboat.backup.internal.PieceSweep;
import dev.longboat.disk.Clock;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Prunes the line that this node sends, and has its pieces checked. Confined to one thread for
/// [#step] and [#disconnect]; any thread may call the other methods.
public final class BackupUpkeep {
    private static final long SWEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// How long a piece outlives its last backup, for readers that cannot write a pin.
    private static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Store store;
    private final BackupConnection place;
    private final KeepPolicy keep;
    private final Clock clock;
    private final BackupLog log;
    private final BackupScrub scrub;
    private final ReadSchedule<Long> indexReads;
    private final PieceSweep sweep = new PieceSweep();

    /// The backups that have been deleted, and that the schedule still lists.
    private final Set<IndexHeader> deleted = new HashSet<>();

    /// Since when each object has been garbage.
    private final Map<String, Long> garbageNanos = new HashMap<>();

    private final Set<Long> reportedIndexes = new HashSet<>();
    private volatile @Nullable Tended tended;
    private long nextSweepNanos;
    private volatile Optional<String> failure = Optional.empty();
    private volatile Optional<String> spoilt = Optional.empty();
    private long damagedSinceMillis = Long.MIN_VALUE;

    private record Tended(List<IndexHeader> line, BackupIndex newest) {}

    BackupUpkeep(Store store, BackupConnection place, BackupPolicy policy, Clock clock, BackupLog log) {
        this.store = store;
        this.place = place;
        this.keep = policy.keep();
        this.indexReads = new ReadSchedule<>(policy.verifyEvery(), clock);
        this.clock = clock;
        this.log = log;
        this.scrub = new BackupScrub(store, place, policy.verifyEvery(), clock, log);
        this.nextSweepNanos = clock.monotonicNanos();
    }

    /// Names the prunable backups of the line to look after. The store must descend from `newest`.
    void tend(List<IndexHeader> line, BackupIndex newest) {
        tended = new Tended(line, newest);
    }

    void pause() {
        tended = null;
    }

    /// Says why the last step has failed, while this node looks after the line.
    Optional<String> failure() {
        return failure.filter(_ -> tended != null);
    }

    /// Names the newest backup that was found damaged and could not be mended.
    public Optional<String> damage() {
        return spoilt.filter(_ -> tended != null);
    }

    /// Whether a piece is damaged or missing, and could not be mended.
    boolean isLost(Piece piece) {
        return scrub.isLost(piece);
    }

    /// Does what is due. This may wait for the bucket.
    public void step() {
        Tended now = tended;
        boolean isSweepDue = clock.monotonicNanos() - nextSweepNanos >= 0;
        if (now == null || (failure.isPresent() && !isSweepDue)) {
            return;
        }
        try {
            var _ = place.renew();
            if (isSweepDue) { // It comes first, so that keys which may not delete still check.
                nextSweepNanos = clock.monotonicNanos() + SWEEP_NANOS;
                sweep(now.newest());
            }
            prune(now.line(), now.newest().header());
            failure = Optional.empty();
        } catch (IOException | RuntimeException e) {
            failure = Optional.of("backups cannot be pruned or checked for now: " + FileErrors.describe(e));
            nextSweepNanos = clock.monotonicNanos() + SWEEP_NANOS;
            log.failure(Level.WARNING, failure.orElseThrow());
        }
    }

    private void prune(List<IndexHeader> line, IndexHeader newest) throws IOException {
        deleted.retainAll(new HashSet<>(line));
        List<IndexHeader> left =
                line.stream().filter(backup -> !deleted.contains(backup)).toList();
        long heldUntilMillis = heldUntilMillis(newest);
        for (IndexHeader expired : keep.expired(left, clock.wallMillis())) {
            if (!expired.isSound() || expired.takenMillis() > heldUntilMillis) {
                place.delete(BackupIndex.placeOf(expired.number()));
                deleted.add(expired);
            }
        }
    }

    /// Returns the time up to which sound backups stay because of known damage. The last of them is
    /// not enough, since it may have the damage unnoticed, or lose a piece that nothing can mend.
    private long heldUntilMillis(IndexHeader newest) {
        long foundMillis = store.core().scrub().status().findings().stream()
                .filter(finding -> !finding.file().isEmpty())
                .mapToLong(ScrubFinding::foundMillis)
                .min()
                .orElse(Long.MIN_VALUE);
        // Each scrub renews the time of a finding.
        damagedSinceMillis =
                damagedSinceMillis == Long.MIN_VALUE ? foundMillis : Math.min(damagedSinceMillis, foundMillis);
        return newest.isSound() ? damagedSinceMillis : Long.MAX_VALUE;
    }

    private void sweep(BackupIndex newest) throws IOException {
        for (long number : indexReads.due(sweep.numbers())) {
            sweep.forget(number);
            indexReads.noteRead(number);
        }
        if (!sweep.numbers().contains(newest.number())) {
            scrub.checkIndex(newest);
        }
        PieceSweep.Result found = sweep.run(place, newest.number(), clock.wallMillis());
        if (!reportedIndexes.containsAll(found.damaged().keySet())) {
            scrub.checkIndex(newest); // The damage may be in a base that they share.
            found = sweep.run(place, newest.number(), clock.wallMillis());
        }
        found.damaged().forEach((number, damage) -> {
            if (reportedIndexes.add(number)) {
                log.failure(
                        Level.ERROR,
                        "backup " + number + " is damaged, and no older piece is freed until you delete " + place + "/"
                                + BackupIndex.placeOf(number) + ": " + damage.getMessage());
            }
        });
        Map<Piece, Long> pieces = sweep.piecesOf(newest.header().series());
        scrub.checkPieces(pieces, found.present(), newest);
        spoilt = Stream.concat(
                        found.damaged().keySet().stream(),
                        pieces.entrySet().stream()
                                .filter(it -> isLost(it.getKey()))
                                .map(Map.Entry::getValue))
                .max(Long::compare)
                .map(number ->
                        "backup " + number + " cannot be restored, and earlier ones may share its damage. Its index is "
                                + place + "/" + BackupIndex.placeOf(number));
        garbageNanos
                .keySet()
                .retainAll(found.present().keySet().stream()
                        .map(name -> Piece.FOLDER + "/" + name)
                        .collect(Collectors.toSet()));
        long now = clock.monotonicNanos();
        for (String piece : found.garbage()) {
            if (now - garbageNanos.computeIfAbsent(piece, _ -> now) >= GRACE_NANOS) {
                place.delete(piece);
            }
        }
    }

    void reportStall() {
        place.reportStall(log);
    }

    /// Lets go of the store, without waiting for the bucket.
    void stop() {
        place.stop();
        scrub.stop();
    }

    /// Closes the place, after the last step.
    public void disconnect() {
        place.close();
    }
}
