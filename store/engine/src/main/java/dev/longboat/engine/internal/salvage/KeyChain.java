package dev.longboat.engine.internal.salvage;

import dev.longboat.engine.SalvageLoss;
import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Removals;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Decides which rows of a key belong to its history, newest first.
///
/// The journal and unlisted tables may have rows that a merge has left out since, together with the
/// removal or the delete that hid them. Each row names the revision before it. So such a row is
/// safe while that chain is unbroken. Behind a break where something may have hidden it, it is left
/// out and its key is named, so that a purged value does not come back. Confined to one thread.
final class KeyChain {
    private final Reach reach;
    private final Removals known;
    private final Losses losses;
    private final HistoryFilter filter;

    private List<RowMerge.Copy> newer = List.of();

    /// No removal so far reaches this revision.
    private long removedTo;

    /// Whether a row has passed that says what the key is now.
    private boolean hasVersion;

    private boolean hasEnded;
    private boolean mayBeHidden;
    private boolean isNamed;

    /// @param known the revisions of which the journal has all changes
    KeyChain(Reach reach, Removals known, Losses losses, HistoryFilter filter) {
        this.reach = reach;
        this.known = known;
        this.losses = losses;
        this.filter = filter;
    }

    /// Takes the next row.
    ///
    /// @param change the best of its copies
    void row(List<RowMerge.Copy> copies, Change change) throws IOException {
        RowMerge.Copy row = copies.getFirst();
        boolean isListed = row.origin() == RowMerge.Origin.LISTED;
        if (newer.isEmpty() || !Arrays.equals(newer.getFirst().key(), row.key())) {
            begin(row);
        } else {
            Moment after = newer.getFirst().change().at();
            hasEnded |= isOfEarlierLife(change.at(), after);
            if (isListed || sharesTable(copies)) {
                mayBeHidden = false;
            } else if (after.previousRevision() != row.revision()) {
                mayBeHidden |= after.removalRevision() > row.revision()
                        || after.previousRevision() <= reach.of(row.key()).horizon()
                        || reach.limitsVersions();
            }
        }
        if (hasEnded) {
            return;
        }
        if (mayBeHidden) {
            name(row);
            return;
        }
        var _ = filter.row(row.key(), change);
        newer = copies;
        hasVersion |= !(change instanceof Change.Removal) && change.at().revision() >= removedTo;
        removedTo = change instanceof Change.Removal removal ? Math.max(removedTo, removal.to() + 1) : removedTo;
        // A purge leaves nothing, and a merge turns a removal into a delete when nothing is left.
        hasEnded = change instanceof Change.Removal removal
                ? removal.from() <= 1 && removal.to() >= change.at().previousRevision()
                : change.at().isOfRemoval();
    }

    private void begin(RowMerge.Copy newest) {
        hasVersion = false;
        hasEnded = false;
        mayBeHidden = false;
        isNamed = false;
        removedTo = 0;
        long revision = newest.revision();
        boolean isFollowed = known.cover(revision)
                && known.lastWith(revision) >= reach.of(newest.key()).droppedBelow();
        if (newest.origin() == RowMerge.Origin.JOURNAL
                && !isFollowed
                && !(newest.change() instanceof Change.Delete)
                && reach.drops(newest.key(), newest.change().at())) {
            losses.key(
                    SalvageLoss.Kind.UNCERTAIN,
                    newest.key(),
                    "it may be back from a deletion after revision " + revision);
        }
    }

    /// Whether the key was dropped after a row, and its clocks have begun anew.
    private static boolean isOfEarlierLife(Moment at, Moment after) {
        return after.previousRevision() == 0 || at.ordinal() > after.ordinal() || at.stamp() > after.stamp();
    }

    /// Whether one table has this row and the one after it, so that a merge has kept both.
    private boolean sharesTable(List<RowMerge.Copy> copies) {
        return copies.stream()
                .filter(copy -> copy.origin() == RowMerge.Origin.UNLISTED)
                .anyMatch(copy -> newer.stream().anyMatch(other -> other.table() == copy.table()));
    }

    private void name(RowMerge.Copy row) {
        if (!isNamed) {
            isNamed = true;
            losses.key(
                    hasVersion ? SalvageLoss.Kind.HISTORY : SalvageLoss.Kind.UNCERTAIN,
                    row.key(),
                    "versions up to revision " + row.revision() + " are left out, because they may have been removed");
        }
    }
}
