package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.internal.lsm.ChangedKeys;
import dev.longboat.engine.internal.lsm.CountedRows;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Removals;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/// Decides what a watch reports of a revision: exactly what a read that begins now can see of it.
/// So a watch that is up to date and one that reads the past report the same (E8), and no watch
/// reports what has been removed.
///
/// - A put or a delete is reported unless a removal covers it. Of two deletes in a row, which only
///   a site has, the first is enough.
/// - A removal that no later one covers is reported if it may have changed which version is the
///   newest. It appears as a put of that version, or as the end of the key. Under `newest-N`,
///   a removal from a deleted key looks like a purge, so a late watch learns only that end.
/// - If a trim or the retention has removed a change, the watch fails, unless it skips those.
///   What the retention hides is still reported to a watch that had begun before the change, as
///   long as its row is there. Otherwise two quick writes of a key would end every watch.
///
/// Confined to one thread. Lifetime: borrows the set.
public final class WatchReader {
    private final RowSource set;
    private final Reach reach;
    private final long began;
    private final ValueReader values;
    private final WatchQuery request;
    private long rowsRead;
    private boolean trustsCopies;
    private long liveFrom = Long.MAX_VALUE;

    /// @param began the store's revision when the read began
    public WatchReader(TableSet set, Reach reach, long began, ValueReader values, WatchQuery request) {
        this.set = new CountedRows(set, _ -> rowsRead++);
        this.reach = reach;
        this.began = began;
        this.values = values;
        this.request = request;
    }

    /// An event and its place within its revision.
    public record Told(int subRevision, WatchEvent event) {}

    /// Returns how many rows have been stepped over. One event may take as many as its key has had
    /// removals since.
    public long rowsRead() {
        return rowsRead;
    }

    /// Says that nothing was removed since rows were copied. A [RowCopy] then needs no lookup,
    /// unless newer versions may hide it.
    public void trustCopies() {
        trustsCopies = !reach.limitsVersions();
    }

    /// Says which revision was the first to be committed after the watch had begun.
    public void liveFrom(long revision) {
        liveFrom = revision;
    }

    /// Returns what refuses a key of which changes from a revision on are forgotten.
    public ChangeScan.Check checkFrom(long revision) {
        VersionReader now = at(began);
        return request.skipsForgotten() || !now.mayHaveGapsFrom(revision)
                ? ChangeScan.Check.NONE
                : (storedKey, newest) -> {
                    Optional<VersionReader.Gap> gap = now.gapFrom(storedKey, newest, revision);
                    if (gap.isPresent()) {
                        throw RevisionException.unreported(
                                Key.ofStored(storedKey), revision, gap.get().oldestKept());
                    }
                };
    }

    /// Returns the event of one key of a revision, which must not be below the horizon.
    ///
    /// @param index the place of the key among the changed ones
    public Optional<Told> told(ChangedKeys changed, int index) throws IOException {
        byte[] storedKey = changed.storedKeys().get(index);
        byte[] row = trustsCopies && !changed.rows().isEmpty() ? changed.rows().get(index) : RowCopy.NONE;
        Optional<Change> change = row.length == 0
                ? visible(storedKey, changed.revision())
                : Optional.of(RowCopy.decode(changed.revision(), row));
        if (change.isEmpty() && !request.skipsForgotten()) {
            change = hidden(storedKey, changed.revision());
        }
        if (change.isEmpty()) {
            return Optional.empty();
        }
        int subRevision = change.get().at().subRevision();
        return event(storedKey, change.get()).map(event -> new Told(subRevision, event));
    }

    /// Returns a change that is not [#visible], if it is to be reported all the same.
    ///
    /// @throws RevisionException when it is forgotten
    private Optional<Change> hidden(byte[] storedKey, long revision) throws IOException {
        Change newest = set.find(storedKey, began).orElse(null);
        if (reach.limitsVersions()
                && revision >= liveFrom
                && newest != null
                && newest.at().removalRevision() <= revision) {
            Optional<Change> row =
                    set.find(storedKey, revision).filter(it -> it.at().revision() == revision);
            if (row.isPresent()) { // Of removals, only a purge tells without older rows what it has left.
                return row.filter(
                        it -> !(it instanceof Change.Removal removal) || (removal.from() == 1 && !removal.mayBeTrim()));
            }
        }
        checkFrom(revision).key(storedKey, newest);
        return Optional.empty();
    }

    /// Returns the change of a key at a revision, unless newer ones hide it.
    public Optional<Change> visible(byte[] storedKey, long revision) throws IOException {
        Optional<Change> newest = set.find(storedKey, began);
        Optional<Change> found = (newest.isPresent() && newest.get().at().revision() > revision
                        ? set.find(storedKey, revision)
                        : newest)
                .filter(change -> change.at().revision() == revision);
        return found.isEmpty() || isHidden(storedKey, found.get(), newest.orElseThrow()) ? Optional.empty() : found;
    }

    private boolean isHidden(byte[] storedKey, Change change, Change newest) throws IOException {
        if (change.at().revision() == newest.at().revision()) {
            return false;
        }
        if (reach.limitsVersions() && !(change instanceof Change.Put)) {
            return true;
        }
        boolean beyond = reach.limitsVersions()
                && reach.isBeyond(change.at(), newest.at().ordinal());
        boolean nothingAbove = newest.at().openRemoval() <= change.at().revision();
        if (nothingAbove && beyond) {
            return true;
        }
        return (reach.limitsVersions() || !nothingAbove)
                && isHidden(storedKey, change.at().revision(), beyond);
    }

    /// Whether newer changes of the key hide its change at a revision.
    ///
    /// @param beyond whether any newer change does that, if it is left itself
    private boolean isHidden(byte[] storedKey, long revision, boolean beyond) throws IOException {
        Removals removals = new Removals();
        try (RowCursor rows = set.cursor(Interest.changedFrom(revision))) {
            rows.seek(storedKey, began);
            while (!removals.cover(revision)
                    && rows.valid()
                    && rows.revision() > revision
                    && Arrays.equals(rows.key(), storedKey)) {
                Change newer = VersionReader.changeAt(rows);
                if (newer instanceof Change.Removal removal) {
                    removals.add(removal);
                } else if ((beyond || reach.of(storedKey).endsAt(newer))
                        && !removals.cover(newer.at().revision())) {
                    return true;
                }
                if (newer instanceof Change.Removal || reach.limitsVersions()) {
                    rows.next();
                } else { // Only removals matter, and each row names the one before it.
                    rows.seek(storedKey, Math.clamp(newer.at().openRemoval(), revision, rows.revision() - 1));
                }
            }
        }
        return removals.cover(revision);
    }

    private Optional<WatchEvent> event(byte[] storedKey, Change change) throws IOException {
        return switch (change) {
            case Change.Put put -> put(storedKey, change.at(), put);
            case Change.Delete _ -> endsAgain(storedKey, change.at()) ? Optional.empty() : end(storedKey, change.at());
            case Change.Removal removal -> {
                Optional<Change.Put> left = find(storedKey, change.at().revision());
                if (left.isEmpty()) {
                    yield hadEnded(storedKey, removal) ? Optional.empty() : end(storedKey, change.at());
                }
                boolean unchanged = left.get().at().revision() > removal.to();
                yield unchanged ? Optional.empty() : put(storedKey, change.at(), left.get());
            }
        };
    }

    /// Whether the delete of another site follows one that every watch is told of.
    private boolean endsAgain(byte[] storedKey, Moment at) throws IOException {
        return values.provenance(at).isPresent()
                && at.previousRevision() >= reach.horizon()
                && visible(storedKey, at.previousRevision()).orElse(null) instanceof Change.Delete;
    }

    /// Whether a removal only took away what was behind the delete of a key.
    private boolean hadEnded(byte[] storedKey, Change.Removal removal) throws IOException {
        return at(removal.at().revision())
                .newestSeen(storedKey)
                .filter(left -> left.at().revision() > removal.to()
                        && !reach.of(storedKey).leavesOut(left))
                .filter(left -> !left.at().isOfRemoval())
                .isPresent();
    }

    private Optional<WatchEvent> put(byte[] storedKey, Moment at, Change.Put put) throws IOException {
        return request.puts()
                ? Optional.of(new WatchEvent.Put(at.revision(), values.pair(storedKey, put), previous(storedKey, at)))
                : Optional.empty();
    }

    private Optional<WatchEvent> end(byte[] storedKey, Moment at) throws IOException {
        if (!request.deletes()) {
            return Optional.empty();
        }
        Key key = Key.ofStored(storedKey);
        return Optional.of(new WatchEvent.Deleted(
                at.revision(), key, at.ordinal(), at.stamp(), values.author(at), previous(storedKey, at)));
    }

    private Optional<KeyValue> previous(byte[] storedKey, Moment at) throws IOException {
        long before = at.revision() - 1;
        return request.previous() && before >= Math.max(1, reach.of(storedKey).horizon())
                ? find(storedKey, before).map(put -> values.pair(storedKey, put))
                : Optional.empty();
    }

    private Optional<Change.Put> find(byte[] storedKey, long revision) throws IOException {
        return at(revision).find(storedKey);
    }

    private VersionReader at(long revision) {
        return new VersionReader(set, reach, began, View.at(revision));
    }
}
