package dev.longboat.engine.internal.site;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ChangeFeed;
import dev.longboat.engine.internal.lsm.ChangedKeys;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.read.CatchUp;
import dev.longboat.engine.internal.read.LastWrites;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.Salvage;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.WatchReader;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Change;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Tells the updates that a site holds, in the order in which it got them. Like a watch, it reads
/// them from the rows, so a site writes nothing in order to send them. It tells removals, but no
/// version that has been removed. Confined to one thread at a time.
public final class UpdateFeed {
    private static final int REVISIONS_MAX = 4096;
    private static final int ROWS_MAX = 1 << 16;

    /// Up to so many feeds each search with all the memory of a pass. More feeds share theirs.
    private static final int FULL_PASSES_MAX = 8;

    private static final KeyRange KEYS =
            KeyRange.ofStored(new byte[] {Keyspace.DATA.id()}, new byte[] {(byte) (Keyspace.SITES.id() + 1)});

    private final ReadPath reads;
    private final ChangeFeed feed;
    private final Watcher watcher = new Watcher(KEYS, 0, () -> {});

    /// The keys that have been found and not told.
    private final Deque<ChangedKeys> found = new ArrayDeque<>();

    /// How many keys of the first of these revisions have been told.
    private int told;

    /// The puts and deletes that the removals among these keys have uncovered. They are told last,
    /// so that they do not part the updates of a transaction.
    private final List<Held> uncovered = new ArrayList<>();

    /// The revision up to which keys have been found.
    private long searched;

    /// Whether the feed has come to the revisions of a site, whose removals are noted in ranks.
    private boolean isOfSite;

    private Predicate<Key> wanted = _ -> true;

    /// How many feeds are in use, with this one.
    private int feeds = 1;

    /// The search through revisions that are too old for the change feed.
    private Optional<CatchUp> pass = Optional.empty();

    /// Some updates. Immutable.
    ///
    /// @param through the revision up to which everything has been told by now
    /// @param newest the revision of the store when they were read
    public record Batch(List<Held> updates, long through, long newest) {}

    /// The newest version of a key, and the last one above it that has been erased.
    private record Uncovering(Rank erased, Held top) {}

    /// @param after the last revision that is not told
    UpdateFeed(ReadPath reads, long after) {
        reads.state().past().checkFollowed(after + 1);
        this.reads = reads;
        this.feed = reads.state().feed();
        this.searched = after;
    }

    /// Says how many feeds are in use now, with this one. They share the memory of later searches.
    public void oneOf(int count) {
        feeds = count;
    }

    /// Lets the feed pass over the rows of keys that fail a test, which saves reading them. Other
    /// updates of these keys are still told.
    public void narrowTo(Predicate<Key> keys) {
        wanted = keys;
    }

    /// Returns the next updates. The batch may be empty although it does not reach the newest
    /// revision. May block on disk.
    ///
    /// @param keysMax how many changes are looked at
    /// @param skipsLender says of a site whether what it has sent here is left out
    /// @throws RevisionException when the horizon has passed what is to be told next
    public Batch next(int keysMax, Predicate<String> skipsLender) {
        try (ReadState read = reads.beginApplied()) {
            long horizon = read.reach().horizon();
            if (through() + 1 < horizon) {
                throw RevisionException.trimmed(through() + 1, horizon);
            }
            if (found.isEmpty() && searched < read.revision()) {
                search(read);
            }
            List<Held> updates = tell(read, keysMax, skipsLender);
            return new Batch(updates, through(), read.revision());
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private long through() {
        return found.isEmpty() ? searched : found.getFirst().revision() - 1;
    }

    private void search(ReadState read) throws IOException {
        long first = feed.first();
        if (pass.isEmpty() && searched + 1 >= first) {
            feed.changed(watcher, searched + 1, read.revision(), REVISIONS_MAX).forEach(this::add);
            searched = found.isEmpty() ? searched : found.getLast().revision();
            return;
        }
        long bytes = feed.passBytes() * FULL_PASSES_MAX / Math.max(feeds, FULL_PASSES_MAX);
        CatchUp older =
                pass.orElseGet(() -> new CatchUp(watcher, searched + 1, Math.min(read.revision(), first - 1), bytes));
        pass = Optional.empty();
        if (older.step(reads.salvage(read), ROWS_MAX)) {
            older.next(Integer.MAX_VALUE).forEach(this::add);
            searched = older.through();
        } else {
            pass = Optional.of(older);
        }
    }

    /// Settlements go before the changes of their revision, or the receiver would keep for a moment
    /// what these replace.
    private void add(ChangedKeys changed) {
        List<byte[]> keys = new ArrayList<>(changed.storedKeys());
        keys.removeIf(key -> StoredKeys.isData(key) && !wanted.test(Key.ofStored(key)));
        keys.sort(Comparator.comparing(key -> !SiteKeys.SETTLED_ANY.contains(Key.ofStored(key))));
        found.add(new ChangedKeys(changed.revision(), keys));
    }

    private List<Held> tell(ReadState read, int keysMax, Predicate<String> skipsLender) throws IOException {
        WatchReader reader =
                new WatchReader(read.set(), read.reach(), read.revision(), reads.values(), WatchQuery.of(KEYS));
        SiteKeyHistory history = SiteKeyHistory.of(read, 0, reads.values());
        Salvage salvage = reads.salvage(read);
        List<Held> updates = new ArrayList<>();
        Map<Key, Optional<Uncovering>> tops = new HashMap<>();
        long end = found.stream()
                .limit(keysMax)
                .mapToLong(ChangedKeys::revision)
                .max()
                .orElse(searched);
        for (int left = keysMax; left > 0 && !found.isEmpty(); left--) {
            ChangedKeys changed = found.getFirst();
            if (told < changed.storedKeys().size()) {
                Key key = Key.ofStored(changed.storedKeys().get(told++));
                Optional<Held> held = salvage.attempt(() -> {
                    if (LastWrites.isNote(key)) {
                        return note(key, changed.revision(), read, history);
                    }
                    Optional<Change> change = visible(key, changed.revision(), reader, history)
                            .filter(it -> !isSkipped(key, history.lender(it.at()), skipsLender));
                    return change.isEmpty() ? Optional.empty() : history.held(key, change.get());
                });
                held.filter(it -> it.lender().filter(skipsLender).isEmpty())
                        .ifPresent(it -> (isDeleteBeside(key, it) ? uncovered : updates).add(it));
                if (held.isPresent() && held.get().update().kind() == Update.Kind.ERASE && !LastWrites.isNote(key)) {
                    salvage.attempt(() -> uncoveredBy(held.get(), end, history, tops))
                            .ifPresent(uncovered::add);
                }
            }
            if (told == changed.storedKeys().size()) {
                updates.addAll(uncovered);
                uncovered.clear();
                found.removeFirst();
                told = 0;
            }
        }
        return updates;
    }

    /// A kept write that is still a version has been told as one.
    private static Optional<Held> note(Key register, long revision, ReadState read, SiteKeyHistory history)
            throws IOException {
        Optional<Change> row = read.set()
                .find(register.stored(), revision)
                .filter(it -> it.at().revision() == revision);
        Optional<Held> note = row.isEmpty() ? Optional.empty() : history.held(register, row.get());
        return note.filter(Held::isPut).isPresent()
                        && new LastWrites(history).isAlsoAVersion(note.get().update())
                ? Optional.empty()
                : note;
    }

    /// The reader may walk all later changes of a key, so it is not asked about one that has many.
    private Optional<Change> visible(Key key, long revision, WatchReader reader, SiteKeyHistory history)
            throws IOException {
        isOfSite = isOfSite || history.wasSite(revision);
        if (isOfSite && (key.isIn(Keyspace.DATA) || SiteKeys.isFloor(key))) {
            return history.kept(key, revision);
        }
        return key.isIn(Keyspace.DATA) || SiteKeys.BESIDE_ANY.contains(key)
                ? reader.visible(key.stored(), revision)
                : Optional.empty();
    }

    private static boolean isDeleteBeside(Key key, Held held) {
        return key.isIn(Keyspace.SITES) && held.update().kind() == Update.Kind.DELETE;
    }

    /// Returns the version that is the newest again after an erase. Another site may lack it,
    /// because the one from which it has the key had forgotten it. It may be long, so it goes only
    /// with the last erase above it.
    ///
    /// @param end no later revision is told in this batch
    /// @param tops what has been looked up, each perhaps behind many erased versions
    private static Optional<Held> uncoveredBy(
            Held erase, long end, SiteKeyHistory history, Map<Key, Optional<Uncovering>> tops) throws IOException {
        Key key = erase.update().key();
        if (!tops.containsKey(key)) {
            Optional<Held> top = history.topRow(key, View.NEWEST).filter(Held::isPut);
            Optional<Rank> last = top.isEmpty() ? Optional.empty() : history.lastErasedAbove(top.get(), end);
            tops.put(key, last.map(rank -> new Uncovering(rank, top.orElseThrow())));
        }
        return tops.getOrDefault(key, Optional.empty())
                .filter(it -> it.erased().equals(erase.rank()))
                .map(it -> new Held(it.top().update(), it.top().value(), erase.revision(), Optional.empty()));
    }

    /// Whether a row can be left out before its rank is looked up.
    private static boolean isSkipped(Key key, Optional<String> lender, Predicate<String> skipsLender) {
        return key.isIn(Keyspace.DATA) && lender.filter(skipsLender).isPresent();
    }
}
