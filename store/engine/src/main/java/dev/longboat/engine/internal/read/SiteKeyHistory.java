package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Order;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.UpdateTags;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads what a site knows of a key, by ranks. The rows of a key are the changes that have been its
/// newest here, in the order of their ranks. What was beaten before it came is kept beside them,
/// under [SiteKeys]. Both together are the same at every site that has forgotten nothing.
///
/// Confined to one thread. Lifetime: borrows the rows.
public final class SiteKeyHistory {
    private static final int REMEMBERED_MAX = 256;

    private final RowSource set;
    private final Reach reach;
    private final VersionReader reader;
    private final ValueReader values;
    private final Points points;
    private final SiteOrigins origins;

    /// The present epoch; null until it has been found.
    private @Nullable Epoch present;

    /// Finds the newest version of a key.
    @FunctionalInterface
    public interface Points {
        Optional<KeyValue> get(Key key) throws IOException;
    }

    /// A site from one of its starts to the next.
    ///
    /// @param revision the revision with which it began
    public record Epoch(String site, long number, long revision) {
        public static Epoch of(KeyValue pair) {
            String text = pair.value().text();
            int space = text.indexOf(' ');
            long number = Long.parseLong(text.substring(space + 1));
            return new Epoch(text.substring(0, space), number, pair.version().revision());
        }
    }

    /// @param reader has no bound
    public SiteKeyHistory(RowSource set, Reach reach, VersionReader reader, ValueReader values, Points points) {
        this.set = set;
        this.reach = reach;
        this.reader = reader;
        this.values = values;
        this.points = points;
        this.origins = new SiteOrigins(this, values);
    }

    /// Returns the history that a read sees at a revision, or now if that is 0.
    public static SiteKeyHistory of(ReadState read, long revision, ValueReader values) {
        VersionReader reader = read.reader(View.at(revision));
        Points points = key -> reader.find(key.stored()).map(put -> values.pair(key.stored(), put));
        return new SiteKeyHistory(read.set(), read.reach(), reader, values, remembering(points));
    }

    /// The newest version of a program's key may lie behind many erased ones, and is asked for with
    /// each older one.
    private static Points remembering(Points points) {
        Map<Key, Optional<KeyValue>> known = new HashMap<>();
        return key -> {
            Optional<KeyValue> newest = known.containsKey(key) ? known.get(key) : points.get(key);
            if (known.size() == REMEMBERED_MAX) {
                known.clear();
            }
            if (key.isIn(Keyspace.DATA)) {
                known.put(key, newest);
            }
            return newest;
        };
    }

    public SiteOrigins origins() {
        return origins;
    }

    public OriginLeases leases() {
        return new OriginLeases(this, set, reader.began(), values);
    }

    public boolean isSite() throws IOException {
        if (present == null) {
            present = points.get(SiteKeys.SELF).map(Epoch::of).orElse(null);
        }
        return present != null;
    }

    /// Whether the store is a site that made settlements at a revision.
    public boolean tracksAt(long revision) throws IOException {
        return isSite() && epochAt(revision).number() >= UpdateTags.TRACKING_EPOCH_MIN;
    }

    /// Returns the newest version of any key.
    public Optional<KeyValue> newest(Key key) throws IOException {
        return points.get(key);
    }

    /// Returns the epoch in which this site made a revision. What it did before it became a site
    /// belongs to epoch 0.
    private Epoch epochAt(long revision) throws IOException {
        if (!isSite() || present == null) {
            throw new IllegalStateException("the store is no site");
        }
        return revision > present.revision() ? present : origins.epochAt(present.site(), revision);
    }

    /// Whether the store was a site when it made a revision.
    public boolean wasSite(long revision) throws IOException {
        return epochAt(revision).number() != 0;
    }

    /// Returns the rank of a change that this site has made. After a faulty site has used the last
    /// stamp of a key, a removal or a merged row has one that is too high for a rank.
    public Rank ownRank(Moment at) throws IOException {
        Epoch epoch = epochAt(at.revision());
        return new Rank(at.ordinal(), Math.min(at.stamp(), Rank.NUMBER_MAX), epoch.site(), epoch.number());
    }

    /// Returns the update that a row stands for, be it a row of a program's key or one beside it.
    /// The row of a removal stands for none: its update is read from the [SiteKeys].
    public Optional<Held> held(Key key, Change change) throws IOException {
        if (change.at().isOfRemoval() || key.isIn(Keyspace.ACCESS)) {
            return Optional.empty();
        }
        if (key.isIn(Keyspace.DATA)) {
            return Optional.of(row(key, change));
        }
        if (!(change instanceof Change.Put put)) {
            return Optional.empty();
        }
        if (LastWrites.isNote(key)) {
            return new LastWrites(this).note(values.pair(key.stored(), put), lender(put.at()));
        }
        Value value = values.pair(key.stored(), put).value();
        String author = author(put.at());
        Optional<Update> update = SiteKeys.isFloor(key)
                ? Optional.of(SiteKeys.owning(key).trim(value, author))
                : SiteKeys.update(key, author);
        if (update.isEmpty()) {
            return Optional.empty();
        }
        Update it = update.get();
        if (it.kind() == Update.Kind.PUT || it.kind() == Update.Kind.DELETE) {
            values.checkAuthor(put.at()); // The author says whether it is a reprise.
        }
        if (it.kind() == Update.Kind.ERASE && value.size() > 0) {
            it = UpdateTags.purging(it, 0);
        } else if (it.kind() == Update.Kind.DELETE && value.size() > 0) {
            it = new Update(it.key(), it.kind(), it.rank(), new String(value.bytes(), StandardCharsets.UTF_8));
        }
        // A delete beside the rows may have been made here, in answer to an update.
        Optional<String> lender = it.kind() == Update.Kind.DELETE ? Optional.empty() : lender(put.at());
        Optional<Value> content = it.kind() == Update.Kind.PUT ? Optional.of(value) : Optional.empty();
        return Optional.of(new Held(it, content, put.at().revision(), lender));
    }

    /// Returns the put or delete of a program's key or a floor at a revision, unless it has been
    /// removed or forgotten. Floors and notes of erases say so, without a step for each later one.
    ///
    /// @param revision one that the store has made as a site, and not below the horizon
    public Optional<Change> kept(Key key, long revision) throws IOException {
        Optional<Change> newest = set.find(key.stored(), reader.began());
        Moment last = newest.map(Change::at).orElse(Moment.NEVER);
        Optional<Change> found = (last.revision() > revision ? set.find(key.stored(), revision) : newest)
                .filter(it -> it.at().revision() == revision && !it.at().isOfRemoval());
        if (found.isEmpty() || last.revision() == revision) {
            return found;
        }
        boolean isGone = (reach.limitsVersions() && !isRetained(key, found.get(), last))
                || (last.openRemoval() > revision && isRemoved(key, found.get()));
        return isGone ? Optional.empty() : found;
    }

    /// Whether a limit of versions keeps a change that is not the last of its key.
    private boolean isRetained(Key key, Change change, Moment last) throws IOException {
        long revision = change.at().revision();
        return change instanceof Change.Put
                && points.get(key)
                        .map(KeyValue::version)
                        .filter(live -> live.createRevision() <= revision)
                        .filter(live -> live.revision() == revision || !reach.isBeyond(change.at(), last.ordinal()))
                        .isPresent();
    }

    private boolean isRemoved(Key key, Change change) throws IOException {
        Rank rank = rank(key, change.at());
        Key erase = new SiteKeys(key).beside(Update.Kind.ERASE, rank);
        return floor(key).filter(floor -> floor.beats(rank)).isPresent()
                || (change instanceof Change.Put && reader.find(erase.stored()).isPresent())
                || (hasDropped(key)
                        && topRow(key, View.at(change.at().revision()))
                                .filter(row -> row.revision() == change.at().revision())
                                .isEmpty());
    }

    /// Whether rows of a key have been removed at this site alone, of which no floor or note tells.
    public boolean hasDropped(Key key) throws IOException {
        return points.get(new SiteKeys(key).dropped()).isPresent();
    }

    /// Returns the update that a put or a delete of a program's key stands for.
    public Held row(Key key, Change change) throws IOException {
        Moment at = change.at();
        Optional<Value> value = change instanceof Change.Put put
                ? Optional.of(values.pair(key.stored(), put).value())
                : Optional.empty();
        Update.Kind kind = value.isPresent() ? Update.Kind.PUT : Update.Kind.DELETE;
        Update update = leases().withLease(new Update(key, kind, rank(key, at), author(at)), change);
        return new Held(update, value, at.revision(), lender(at));
    }

    /// Returns an erase that names no version, if only the last row of a key says that it has come
    /// beyond an ordinal. That happens after removals from before the store was a site.
    public Optional<Held> reachedBeyond(Key key, long ordinal) throws IOException {
        Optional<Moment> last = set.find(key.stored(), reader.began())
                .map(Change::at)
                .filter(at -> at.isOfRemoval() && at.ordinal() > ordinal);
        if (last.isEmpty() || hasDropped(key)) {
            return Optional.empty();
        }
        Update erase = new Update(key, Update.Kind.ERASE, ownRank(last.get()), author(last.get()));
        return Optional.of(new Held(erase, Optional.empty(), last.get().revision(), Optional.empty()));
    }

    /// Only the name of its author tells a row from another site from one of this site.
    public Rank rank(Key key, Moment at) throws IOException {
        values.checkAuthor(at);
        return rank(key, at, values.provenance(at));
    }

    /// Returns the rank of a row, whose author may still be in flight.
    public Rank rank(Key key, Moment at, Optional<Provenance> named) throws IOException {
        Optional<Provenance> from = named.isPresent() ? named : origins.learnt(at);
        if (from.isEmpty()) {
            return ownRank(at);
        }
        long stamp = points.get(new SiteKeys(key).stamp(at.ordinal(), at.revision()))
                .map(pair -> ByteBuffer.wrap(pair.value().bytes()).getLong())
                .orElse(at.stamp());
        return new Rank(at.ordinal(), stamp, from.get().site(), from.get().epoch());
    }

    private String author(Moment at) throws IOException {
        String name = values.author(at);
        return values.provenance(at).isPresent()
                ? name
                : origins.learnt(at).map(Provenance::author).orElse(ownAuthor(name));
    }

    /// Returns how other sites are told of an author of this one.
    public String ownAuthor(String name) throws IOException {
        return (name.isEmpty() ? "(" : RewrittenVersion.setApart(name) + " (")
                + epochAt(Long.MAX_VALUE).site() + ")";
    }

    public Optional<String> lender(Moment at) {
        return values.provenance(at).map(Provenance::lender);
    }

    /// Returns the trim that has set the floor of a key, without its author.
    public Optional<Update> trim(Key key) throws IOException {
        SiteKeys own = new SiteKeys(key);
        return points.get(own.floor()).map(pair -> own.trim(pair.value(), ""));
    }

    /// Returns the rank below which everything of a key has been removed.
    public Optional<Rank> floor(Key key) throws IOException {
        return trim(key).map(Update::rank);
    }

    /// Returns the update that one of the [SiteKeys] stands for, if it exists.
    public Optional<Held> beside(Key own) throws IOException {
        Optional<Change.Put> put = reader.find(own.stored());
        return put.isEmpty() ? Optional.empty() : held(own, put.get());
    }

    /// Says whether an update is the one that is looked for.
    @FunctionalInterface
    public interface Search {
        boolean isFound(Held held) throws IOException;
    }

    /// Shows a visitor the rows of a key that a view sees, from the highest rank down.
    public void visit(Key key, View view, VersionReader.Visitor visitor) throws IOException {
        long revision = view.revision() == 0 ? reader.revisionMax() : view.revision();
        new VersionReader(set, reach, reader.began(), new View(revision, view.bound())).visit(key.stored(), visitor);
    }

    /// Searches the rows of a key that a view sees, from the highest rank down.
    public Optional<Held> findRow(Key key, View view, Search search) throws IOException {
        List<Held> found = new ArrayList<>();
        visit(key, view, change -> {
            Held held = row(key, change);
            return !(search.isFound(held) && found.add(held));
        });
        return found.stream().findFirst();
    }

    /// Returns the row that has a rank.
    public Optional<Held> rowOf(Key key, Rank rank) throws IOException {
        View upToIt = View.NEWEST.ordinalMax(rank.ordinal());
        return findRow(key, upToIt, row -> !row.rank().beats(rank))
                .filter(row -> row.rank().equals(rank));
    }

    /// Whether a rank that is neither erased nor below the floor has a row. Such a row need not be
    /// checked against each later removal, unless it may have been forgotten, or removed before the
    /// store was a site.
    public boolean hasRow(Key key, Rank rank) throws IOException {
        return (rank.epoch() != 0
                        && !reach.limitsVersions()
                        && hasWrittenFrom(key, rank, reach.horizon() + 1)
                        && !hasDropped(key))
                || (hasWrittenFrom(key, rank, 0) && rowOf(key, rank).isPresent());
    }

    /// Whether a rank has a row at a revision or later, even if that has been removed.
    public boolean hasWrittenFrom(Key key, Rank rank, long revision) throws IOException {
        for (Change row : writtenAt(key, rank.ordinal())) {
            if (row.at().revision() >= revision && rank(key, row.at()).equals(rank)) {
                return true;
            }
        }
        return false;
    }

    /// Whether a key has a put with an ordinal among its rows, even if that has been removed.
    public boolean hasWrittenPut(Key key, long ordinal) throws IOException {
        return writtenAt(key, ordinal).stream().anyMatch(Change.Put.class::isInstance);
    }

    /// Whether the store has forgotten all rows of a key up to an ordinal.
    public boolean hasForgottenUpTo(Key key, long ordinal) throws IOException {
        return forgets()
                && (reach.limitsVersions()
                        || writtenAt(key, ordinal).stream()
                                .noneMatch(row -> row.at().revision() > reach.horizon()))
                && topRow(key, View.NEWEST.ordinalMax(ordinal)).isEmpty();
    }

    /// Returns the puts and deletes with an ordinal that the tables have, be they removed or
    /// forgotten. Unlike a read, this takes no step for each later removal.
    public List<Change> writtenAt(Key key, long ordinal) throws IOException {
        List<Change> written = new ArrayList<>();
        try (RowCursor rows = set.cursor()) {
            rows.seekAtMost(key.stored(), reader.began(), ordinal, Long.MAX_VALUE);
            for (; rows.valid() && Arrays.equals(rows.key(), key.stored()) && rows.ordinal() == ordinal; rows.next()) {
                Change row = VersionReader.changeAt(rows);
                if (!row.at().isOfRemoval()) {
                    written.add(row);
                }
            }
        }
        return written;
    }

    /// Returns the moment of the last row of a key up to a revision, even of a removal.
    public Moment lastMoment(Key key, long revision) throws IOException {
        return set.find(key.stored(), Math.min(revision, reader.began()))
                .map(Change::at)
                .orElse(Moment.NEVER);
    }

    /// Returns the version that one of the rows has put; empty for a delete.
    public Optional<KeyVersion> version(Held row) throws IOException {
        byte[] key = row.update().key().stored();
        return new VersionReader(set, reach, reader.began(), View.at(row.revision()))
                .find(key)
                .map(put -> values.pair(key, put).version());
    }

    /// Returns the row with the highest rank that a view sees.
    public Optional<Held> topRow(Key key, View view) throws IOException {
        return findRow(key, view, _ -> true);
    }

    /// Searches the puts and deletes beside a key, from an ordinal down to the floor.
    public Optional<Held> findBeside(Key key, long ordinalMax, Search search) throws IOException {
        Optional<Rank> floor = floor(key);
        // What has been purged below the floor still has rows, which may be very many.
        long ordinalMin = Math.min(floor.map(Rank::ordinal).orElse(0L), Math.max(0, ordinalMax));
        KeyRange shelf = new SiteKeys(key).shelf(SiteKeys.Shelf.VERSIONS, ordinalMin, ordinalMax);
        try (ScanCursor entries = keys(shelf, Order.DESCENDING)) {
            while (entries.next()) {
                Held held = beside(entries.key()).orElseThrow();
                if (floor.filter(it -> it.beats(held.rank())).isPresent()) {
                    break;
                }
                if (search.isFound(held)) {
                    return Optional.of(held);
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the put or delete beside a key that beats all its rows up to an ordinal.
    public Optional<Held> winnerBeside(Key key, long ordinalMax) throws IOException {
        Optional<Held> best = findBeside(key, ordinalMax, _ -> true);
        if (best.isEmpty()) {
            return best;
        }
        Optional<Held> top = topRow(key, View.NEWEST.ordinalMax(ordinalMax));
        return best.filter(it -> top.isEmpty() || it.rank().beats(top.get().rank()));
    }

    /// Returns the newest version of a key up to an ordinal, as every site tells it.
    ///
    /// @param seen the newest such version among the rows
    public Optional<KeyValue> upTo(Key key, long ordinalMax, Optional<KeyValue> seen) throws IOException {
        Optional<Held> winner = winnerBeside(key, ordinalMax);
        return winner.isEmpty() || isForgotten(winner.get(), ordinalMax)
                ? seen
                : winner.get().pair();
    }

    /// Whether what lies beside a key has been forgotten with its rows up to an ordinal. It would
    /// otherwise pass for the winner in their place. What may still become the newest stays.
    boolean isForgotten(Held beside, long ordinalMax) throws IOException {
        return forgets()
                && topRow(beside.update().key(), View.NEWEST.ordinalMax(ordinalMax))
                        .isEmpty()
                && isForgottenWithoutRows(beside);
    }

    /// Like [#isForgotten], if the store forgets and the key has no row up to that ordinal.
    public boolean isForgottenWithoutRows(Held beside) throws IOException {
        Key key = beside.update().key();
        Optional<Held> winner = winnerBeside(key, Long.MAX_VALUE);
        Optional<Held> best = winner.isPresent() ? winner : topRow(key, View.NEWEST);
        boolean isBeaten = best.isPresent()
                && RewrittenVersion.standsFor(best.get(), this)
                        .filter(rank -> rank.beats(beside.rank()))
                        .isPresent();
        return isBeaten
                && (reach.limitsVersions()
                        || beside.revision() <= reach.horizon()
                        || topRow(key, View.at(reach.horizon())).isPresent()
                        || isHidden(beside));
    }

    /// Whether a delete that beats a version has taken the place of an erased one whose past had
    /// been forgotten.
    private boolean isHidden(Held beside) throws IOException {
        SiteKeys own = new SiteKeys(beside.update().key());
        KeyRange later = own.shelf(SiteKeys.Shelf.ERASED, beside.rank().ordinal(), Rank.NUMBER_MAX);
        try (ScanCursor erases = keys(later, Order.ASCENDING)) {
            while (erases.next()) {
                Rank after = inPlaceOf(SiteKeys.rankOf(erases.key()));
                if (after.beats(beside.rank())
                        && reader.find(own.beside(Update.Kind.DELETE, after).stored())
                                .isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the rank of the version that was erased last among those that beat a row.
    ///
    /// @param revisionMax if there are erases after this revision, any of those may be returned
    public Optional<Rank> lastErasedAbove(Held row, long revisionMax) throws IOException {
        SiteKeys own = new SiteKeys(row.update().key());
        Optional<Rank> last = Optional.empty();
        long revision = 0;
        try (ScanCursor erases =
                keys(own.shelf(SiteKeys.Shelf.ERASED, row.rank().ordinal(), Rank.NUMBER_MAX), Order.DESCENDING)) {
            while (revision <= revisionMax && erases.next()) {
                Rank rank = SiteKeys.rankOf(erases.key());
                if (rank.beats(row.rank()) && erases.current().version().revision() > revision) {
                    last = Optional.of(rank);
                    revision = erases.current().version().revision();
                }
            }
        }
        return last;
    }

    /// Returns the rank of a delete that takes the place of an erased version. No change lies
    /// between the two ranks, and no site has drawn this epoch.
    public static Rank inPlaceOf(Rank erased) {
        long epoch = Math.min(erased.epoch() + 1, Rank.NUMBER_MAX);
        return new Rank(erased.ordinal(), erased.stampMs(), erased.site(), epoch);
    }

    /// Returns the puts of a key that have one ordinal, in no order.
    public List<Held> putsAt(Key key, long ordinal) throws IOException {
        List<Held> puts = new ArrayList<>();
        Search gathering = held -> {
            if (held.isPut() && held.rank().ordinal() == ordinal) {
                puts.add(held);
            }
            return held.rank().ordinal() < ordinal;
        };
        findRow(key, View.NEWEST.ordinalMax(ordinal), gathering);
        findBeside(key, ordinal, held -> isForgotten(held, ordinal) || gathering.isFound(held));
        return puts;
    }

    /// Whether this is a site that keeps anything beside the rows of its keys.
    public boolean hasAnyBeside() throws IOException {
        return isSite() && hasRows(SiteKeys.BESIDE_ANY);
    }

    /// Returns the keys of [ScanCursor#liveOrDeleted], and those that have versions only beside
    /// them.
    public KeyCursor remembered(VersionReader sight, KeyRange range) throws IOException {
        boolean hasAnyBeside = hasAnyBeside() || (isSite() && hasRows(SiteKeys.KEPT_ANY));
        ScanCursor rows = ScanCursor.liveOrDeleted(set, sight, values, range);
        return hasAnyBeside
                ? new RankedCursor(rows, (key, seen) -> seen.isPresent() ? seen : new TrimReach(this).loser(key))
                : rows;
    }

    /// Whether any key of a range has a row, even if that row only says that the key has ended.
    public boolean hasRows(KeyRange range) throws IOException {
        try (RowCursor rows = set.cursor()) {
            rows.seek(range.storedFrom(), Long.MAX_VALUE);
            return rows.valid() && range.contains(Key.ofStored(rows.key()));
        }
    }

    /// Returns a cursor over the keys of a range that exist.
    public ScanCursor keys(KeyRange range, Order order) throws IOException {
        return ScanCursor.liveUnlessForgotten(set, reader, values, range, order);
    }

    /// Whether the store may have forgotten versions that nobody has removed.
    public boolean forgets() {
        return reach.horizon() > 0 || reach.limitsVersions();
    }
}
