package dev.longboat.engine.internal.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.engine.internal.lsm.DamagedPiece;
import dev.longboat.engine.internal.lsm.GoodCopies;
import dev.longboat.engine.internal.lsm.Replacements;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.rows.KeyList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The damaged pieces of a replica that wait for a good copy, and those that are *lost*, because no
/// node had one when it was last asked. Safe for concurrent use.
@SuppressWarnings("exports") // The members that name other layers are for the engine.
public final class WantedPieces implements GoodCopies {
    /// The most pieces that merges may order. They come upon the others again in their next round.
    private static final int ORDERED_MAX = 1 << 16;

    private final Waiting waiting;
    private final Replacements replacements;

    @GuardedBy("this")
    private final Map<DamagedPiece, WantedPiece> all = new HashMap<>();

    /// Those for which a call waits.
    @GuardedBy("this")
    private final Set<WantedPiece> urgent = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<WantedPiece> ordered = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<WantedPiece> lost = new LinkedHashSet<>();

    /// The lost ones that are to be asked for once more.
    @GuardedBy("this")
    private final Set<WantedPiece> retried = new LinkedHashSet<>();

    @GuardedBy("this")
    private long garbageCount;

    @GuardedBy("this")
    private boolean closed;

    /// How threads wait for the store-journal thread, which fetches the copies.
    public interface Waiting {
        /// Tells that thread that there is work.
        void wake();

        /// Waits for an attempt, and returns its result; false if the calling thread must not wait.
        boolean awaitCopy(CompletableFuture<Boolean> attempt);
    }

    public WantedPieces(Waiting waiting, Replacements replacements) {
        this.waiting = waiting;
        this.replacements = replacements;
    }

    @Override
    public void order(DamagedPiece piece) {
        synchronized (this) {
            if (all.size() >= ORDERED_MAX || all.containsKey(piece)) {
                return;
            }
            ordered.add(all.computeIfAbsent(piece, WantedPiece::new));
        }
        waiting.wake();
    }

    /// Nobody waits for a piece that is lost: each call would take long, and a leader would hold up
    /// all writes.
    @Override
    public boolean await(DamagedPiece piece) {
        CompletableFuture<Boolean> attempt;
        synchronized (this) {
            if (closed) {
                return false;
            }
            if (!replacements.placeOf(piece.pointer()).equals(piece.pointer())) {
                return true; // It may have come just now. If it is damaged, a merge orders another.
            }
            WantedPiece wanted = all.computeIfAbsent(piece, WantedPiece::new);
            (lost.contains(wanted) ? retried : urgent).add(wanted);
            attempt = wanted.attempt;
        }
        waiting.wake();
        return waiting.awaitCopy(attempt);
    }

    @Override
    public synchronized boolean arePending() {
        return !ordered.isEmpty();
    }

    @Override
    public synchronized long lostCount() {
        return lost.size();
    }

    @Override
    public synchronized long garbageCount() {
        return garbageCount;
    }

    /// Names the first of the versions whose values are lost.
    public synchronized String lostKeys() {
        KeyList keys = new KeyList();
        lost.forEach(piece -> keys.add(piece.storedKey(), piece.damaged.revision()));
        return keys.toString();
    }

    /// Returns the first pieces that are to be asked for. They stay the first until they have come,
    /// or are given up.
    ///
    /// @param areUrgent whether those are meant for which a call waits, or the others
    public synchronized List<WantedPiece> next(boolean areUrgent, int countMax) {
        Set<WantedPiece> queue = areUrgent ? urgent : ordered.isEmpty() ? retried : ordered;
        return queue.isEmpty() ? List.of() : queue.stream().limit(countMax).toList();
    }

    /// Has all lost pieces asked for again, because a node with a copy may have come back.
    public synchronized void retryLost() {
        retried.addAll(lost);
    }

    /// Whether all known damage has been asked for in vain, and no order has been passed over.
    synchronized boolean areAllLost() {
        return all.size() == lost.size() && all.size() < ORDERED_MAX;
    }

    synchronized boolean has(WantedPiece piece) {
        return piece.equals(all.get(piece.damaged));
    }

    /// Notes that a copy has come, but cannot be written now. Calls do not wait for it.
    public synchronized void putOff(WantedPiece piece) {
        if (has(piece)) {
            endAttempt(piece, false);
            lost.remove(piece);
            ordered.add(piece);
        }
    }

    /// Notes that no node has a piece.
    ///
    /// @return whether that is news
    synchronized boolean markLost(WantedPiece piece) {
        endAttempt(piece, false);
        return lost.add(piece);
    }

    /// Forgets a piece whose version no read can see.
    synchronized void markGarbage(WantedPiece piece) {
        garbageCount++;
        remove(piece, false);
    }

    synchronized void remove(WantedPiece piece, boolean isReadable) {
        all.remove(piece.damaged);
        lost.remove(piece);
        endAttempt(piece, isReadable);
    }

    @GuardedBy("this")
    private void endAttempt(WantedPiece piece, boolean isReadable) {
        urgent.remove(piece);
        ordered.remove(piece);
        retried.remove(piece);
        piece.fetched.clear();
        piece.pinned.ifPresent(SegmentPins.Range::close);
        piece.pinned = Optional.empty();
        piece.attempt.complete(isReadable);
    }

    /// Lets nobody wait any more.
    public synchronized void close() {
        closed = true;
        List.copyOf(all.values()).forEach(piece -> remove(piece, false));
    }
}
