package dev.longboat.rows;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Decides which rows outlive a merge. These are the rows that a read which begins from now on may
/// see, and the newest row of each key, which remembers the key's ordinal and stamp (E5), unless
/// the key is dropped.
///
/// The rows of each key come newest first. A merge is at the bottom when no older table holds a row
/// of its keys. There, a removal has done its work once the rows that it takes away are left out,
/// and it stays only as long as a watch may be told of it. In any other merge it stays. Confined to
/// one thread.
public final class HistoryFilter {
    /// Receives the rows that stay.
    @FunctionalInterface
    public interface Sink {
        /// Receives the next row that stays.
        ///
        /// @param key the stored key, in an array that must not be changed
        /// @param shadows whether an older row of the key is left, in this merge or in an older
        ///     table
        void row(byte[] key, Change change, boolean shadows) throws IOException;
    }

    /// Finds removals in the whole store, of which the merge sees only a part.
    @FunctionalInterface
    public interface Above {
        /// Returns the revision of a key's newest removal in the whole store, or 0 when there is
        /// none.
        long newestRemoval(byte[] key) throws IOException;

        /// Whether a removal is known to take this change away. If not, the change stays until a
        /// merge meets its removal.
        default boolean takesAway(byte[] key, long revision) throws IOException {
            return false;
        }
    }

    private final Reach ofStore;
    private final boolean bottom;
    private final boolean isSite;
    private final Above above;
    private final Sink sink;

    /// The reach along the present key.
    private Reach reach;

    private byte @Nullable [] key;
    private final Removals removals = new Removals();

    /// The revision of the newest removal among the key's rows so far; 0 for none.
    private long newestRemoval;

    /// The revision of the key's newest put or delete that no removal seen here takes away; 0 for
    /// none.
    private long firstLeft;

    private long lastOrdinal;
    private boolean ended;

    /// The last row that stays, held back until it is known whether an older one follows.
    private @Nullable Change held;

    private boolean hasOlder;

    /// @param bottom whether no older table holds a row of any of the keys
    /// @param isSite whether other sites may hold older rows. A delete then stays although it has
    ///     nothing left to hide here, because an erase could uncover those rows there
    /// @param above its answers must be at least as new as `reach`
    public HistoryFilter(Reach reach, boolean bottom, boolean isSite, Above above, Sink sink) {
        this.ofStore = reach;
        this.reach = reach;
        this.bottom = bottom;
        this.isSite = isSite;
        this.above = above;
        this.sink = sink;
    }

    /// Takes the next row.
    ///
    /// @param rowKey an array that is not changed any more
    /// @return whether the row stays
    public boolean row(byte[] rowKey, Change change) throws IOException {
        boolean newest = !Arrays.equals(key, rowKey) || endsEarlierLife(rowKey, change);
        if (newest) {
            end();
            key = rowKey;
            reach = ofStore.of(rowKey);
            lastOrdinal = change.at().ordinal();
        }
        hasOlder = change.at().previousRevision() != 0;
        boolean stays;
        if (change instanceof Change.Removal removal) {
            stays = newest || !bottom || isTold(change.at().revision());
            removals.add(removal);
            newestRemoval = Math.max(newestRemoval, change.at().revision());
        } else {
            stays = newest || isSeen(rowKey, change);
        }
        if (stays) {
            emit(true);
            held = change;
        }
        if (!(change instanceof Change.Removal) && !removals.cover(change.at().revision())) {
            ended |= reach.endsAt(change) && !mayBeErased(rowKey, change);
            firstLeft = Math.max(firstLeft, change.at().revision());
        }
        return stays;
    }

    /// Whether a row follows the first change of its key, because the key was dropped and then put
    /// again. The earlier life counts as a key of its own. So its last row stays above the bottom,
    /// where it hides older rows that the new life knows nothing of.
    private boolean endsEarlierLife(byte[] rowKey, Change change) {
        return !hasOlder && reach.drops(rowKey, change.at());
    }

    /// Passes on the row that is held back, and forgets its key. To be called after the last row.
    public void end() throws IOException {
        if (isDropped()) {
            held = null;
        }
        emit(!bottom && hasOlder);
        key = null;
        removals.clear();
        newestRemoval = 0;
        firstLeft = 0;
        ended = false;
    }

    /// Whether the row that is held back is all that is left of a key which counts as never seen.
    private boolean isDropped() {
        return bottom
                && !isSite
                && key != null
                && held != null
                && !(held instanceof Change.Put)
                && reach.drops(key, held.at());
    }

    /// Whether a removal outside this merge may have taken away this version but not the ones
    /// before it. In that case an earlier version is what can be seen at the horizon. A delete is
    /// only taken away together with everything before it.
    private boolean mayBeErased(byte[] rowKey, Change change) throws IOException {
        Moment at = change.at();
        return change instanceof Change.Put && at.previousRevision() != 0 && isRemovedAbove(rowKey, at.revision());
    }

    /// Whether a removal outside this merge is newer than `revision`.
    private boolean isRemovedAbove(byte[] rowKey, long revision) throws IOException {
        return above.newestRemoval(rowKey) > Math.max(revision, newestRemoval);
    }

    /// Whether a watch that begins from now on may be told of the removal with the revision
    /// `removal`.
    private boolean isTold(long removal) {
        return removal >= Math.max(1, reach.horizon()) && !reach.limitsVersions() && !removals.cover(removal);
    }

    private boolean isSeen(byte[] rowKey, Change change) throws IOException {
        long revision = change.at().revision();
        if (ended || removals.cover(revision) || above.takesAway(rowKey, revision)) {
            return false;
        }
        if (reach.isBeyond(change.at(), lastOrdinal) && firstLeft > 0 && !isRemovedAbove(rowKey, firstLeft)) {
            return false;
        }
        return !(bottom && !isSite && reach.leavesOut(change));
    }

    private void emit(boolean shadows) throws IOException {
        Change last = held;
        byte[] of = key;
        held = null;
        if (last != null && of != null) {
            sink.row(of, bottom ? settled(last, shadows) : last, shadows);
        }
    }

    /// Returns a row in the form that it has at the bottom. It refers to a removal only if that one
    /// is left among the older rows. A removal without older rows becomes a delete, which hides as
    /// much, unless it is a trim that reads must still find.
    private Change settled(Change last, boolean shadows) {
        Moment at = isTold(last.at().openRemoval()) ? last.at() : last.at().asSettled();
        return switch (last) {
            case Change.Put put -> new Change.Put(at, put.createRevision(), put.version(), put.lease(), put.value());
            case Change.Delete _ -> new Change.Delete(at);
            case Change.Removal removal ->
                shadows || (removal.from() == Change.Removal.FROM_OF_TRIM && isTold(at.revision()))
                        ? removal
                        : new Change.Delete(last.at().asSettled());
        };
    }
}
