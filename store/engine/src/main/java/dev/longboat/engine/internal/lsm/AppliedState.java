package dev.longboat.engine.internal.lsm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreSettings;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.index.LiveIndex;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Past;
import dev.longboat.manifest.TableOrder;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Reach;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.TrimState;
import dev.longboat.table.TableSearch;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The state of the store after the committed entries. One thread applies the entries in order, and
/// others write sealed memtables to tables and merge tables. Applying an entry depends on no table,
/// no clock and no random number (E2).
///
/// Safe for concurrent use: [#apply] and [#seal] belong to the store-journal thread (during replay,
/// to the thread that opens the store), [#flushed] to store-flush and [#merged] to
/// store-compaction. Any thread may call the other methods.
public final class AppliedState {
    /// To decode a shorter entry takes hardly longer than to wake a thread for it.
    private static final int PREPARED_BYTES_MIN = 16 << 10;

    private final int inlineBytesMax;
    private final ValueReader values;
    private final SegmentPins pins;
    private final Past past;
    private final ChangeFeed feed;
    private final LiveIndex liveIndex;
    private final Authors authors;
    private final Leases leases;

    /// The newest revision that reads see. A reader first reads this field, then holds [#current],
    /// then reads [#reach]. [#apply] sets this field last.
    ///
    /// With the first two steps exchanged, a memtable that was begun in between would be missing
    /// from the set, although its rows already count. With the last two exchanged, a compaction
    /// might have left out rows that the older reach still shows. If the tables of the set hold
    /// rows above the revision, the reader starts again: their compactions may have left out what
    /// can only be seen at that revision.
    private volatile long revision;

    /// The memtables and tables that new reads use. It has the rows up to [#revision], and is
    /// replaced only under the lock of this object.
    private volatile TableSet current;

    /// How far back new reads may look. It is at least as recent as the merges in [#current].
    private volatile Reach reach;

    /// The settings after the last applied entry. They are set after the [#reach] that they imply.
    private volatile StoreSettings settings;

    /// The trim state after the last applied entry.
    private volatile TrimState trimState;

    /// The index of the last entry that was applied. No answer depends on the order in which this
    /// field and the totals are set.
    private volatile long index;

    /// The totals after the last applied entry. They are set before [#revision].
    private volatile Totals totals;

    /// They are set before [#totals].
    private volatile ClockCorrections corrections;

    /// Those of the second of the last commit. They have an entry before [#revision] has.
    private volatile SecondSteps steps;

    /// The last applied note. Only the thread that applies entries uses it.
    private volatile String note;

    /// The revision of the last removal from data since the store was opened. It is set before
    /// [#revision].
    private volatile long lastRemoval;

    private volatile Optional<Executor> helpers = Optional.empty();

    /// What a helper prepares of the next entry. Only the thread that applies entries uses it.
    private @Nullable PreparedEntry prepared;

    /// Set before [#current] is released for good, so that [#hold] stops trying.
    private volatile boolean closed;

    /// @param live the state in the manifest when the store was opened
    /// @param tables the tables, newest first
    public AppliedState(
            ManifestState live, List<LiveTable> tables, ValueReader values, SegmentPins pins, StoreOptions options)
            throws IOException {
        Applied applied = live.applied();
        this.past = live.past();
        MemoryBudget budget = new MemoryBudget(options.memoryBytes());
        this.feed = new ChangeFeed(budget.changeFeedBytes(), applied.revision() + 1);
        this.liveIndex = new LiveIndex(budget.liveIndexBytes(), applied.revision());
        this.inlineBytesMax = options.inlineValueBytesMax();
        this.values = values;
        this.pins = pins;
        this.settings = applied.settings();
        this.trimState = applied.trimState();
        // Tables do not tell trims from other removals.
        this.reach = applied.reach().withLastTrim(LiveTable.revisionMax(tables, LiveTable::hasRemovals));
        this.current = new TableSet(new Memtable(pins.pin()), List.of(), SortedRun.of(tables));
        this.authors = Authors.of(current.runs(), applied.revision());
        this.leases = Leases.of(current, authors, new Features(live.features()));
        this.corrections = ClockCorrections.of(current, new Features(live.features()));
        this.steps =
                SecondSteps.read(current, applied.revision(), applied.totals().commitTime());
        this.revision = applied.revision();
        this.index = applied.index();
        this.totals = applied.totals();
        this.note = applied.note();
    }

    /// Returns the revision of the newest change that is visible.
    public long revision() {
        return revision;
    }

    /// Whether changes of data may have been removed after a revision that a read has seen.
    public boolean hasRemovedAfter(long seen) {
        return lastRemoval > seen;
    }

    public long index() {
        return index;
    }

    /// Returns the commit time of the last applied entry that had a transaction, in milliseconds.
    public long commitTime() {
        return totals.commitTime();
    }

    /// Returns the milliseconds of the commits in the second of the last one.
    public SecondSteps steps() {
        return steps;
    }

    public ClockCorrections corrections() {
        return corrections;
    }

    /// Returns the last note among the applied entries; empty when there was none.
    public String note() {
        return note;
    }

    public long keys() {
        return totals.keys();
    }

    public Totals totals() {
        return totals;
    }

    /// Returns how far back a read that begins now can look.
    public Reach reach() {
        return reach;
    }

    public StoreSettings settings() {
        return settings;
    }

    /// Returns the compacted revision as it was set, and what is forgotten below it.
    public TrimState trimState() {
        return trimState;
    }

    /// Returns the compacted revision, which is never below the horizon; 0 for none.
    public long compactedRevision() {
        return Math.max(trimState.compacted(), reach.horizon());
    }

    /// Returns what has become of revisions that lie above the horizon.
    public Past past() {
        return past;
    }

    public Authors authors() {
        return authors;
    }

    public Leases leases() {
        return leases;
    }

    public ChangeFeed feed() {
        return feed;
    }

    public LiveIndex liveIndex() {
        return liveIndex;
    }

    public int sealedCount() {
        return current.sealed().size();
    }

    /// Returns about how much heap the sealed memtables take.
    public long sealedBytes() {
        return current.sealed().stream().mapToLong(each -> each.rows().bytes()).sum();
    }

    /// Returns the memtable that takes new rows.
    public Memtable active() {
        return current.active();
    }

    /// Returns the current table set. The caller must release it.
    ///
    /// @throws StoreClosedException when the store has let go of its tables
    public TableSet hold() {
        while (!closed) {
            TableSet set = current;
            if (set.tryHold()) {
                return set;
            }
        }
        throw new StoreClosedException("the store is closed");
    }

    /// Releases a table set that [#hold] returned.
    public void release(TableSet set) {
        try {
            set.release();
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Sets the threads that may take a share of the work of the store-journal thread.
    public void acceptHelp(Executor threads) {
        helpers = Optional.of(threads);
    }

    /// Returns where to offer a `SideJob`.
    public Executor helpers() {
        return helpers.orElse(_ -> {});
    }

    /// Has a helper prepare the next entry while that is synced, if it is large enough to gain from
    /// this. A store without threads prepares every entry itself, so that simulations cover this
    /// way.
    ///
    /// @return must be closed when the entry has been applied, or has failed to be written
    Closeable prepareAside(PlacedEntry entry) {
        int bytes = entry.payload().remaining();
        boolean pays = bytes >= PREPARED_BYTES_MIN && bytes <= MemoryBudget.PREPARED_BYTES_MAX;
        if ((helpers.isPresent() && !pays) || EntryCodec.commitsDraft(entry.payload())) {
            return () -> {};
        }
        PreparedEntry next = prepare(entry);
        next.offer(helpers.orElse(Runnable::run));
        prepared = next;
        return () -> {
            prepared = null;
            next.close();
        };
    }

    private PreparedEntry prepare(PlacedEntry entry) {
        return new PreparedEntry(entry, current.active(), new ValuePlaces(entry, values, inlineBytesMax));
    }

    /// Applies one committed entry. An entry that builds on another revision than the current one
    /// is void, and changes nothing in the store but its note.
    ///
    /// @throws IllegalArgumentException when the payload is not an entry
    public void apply(PlacedEntry entry) {
        EntryCodec.Head head = EntryCodec.head(entry.payload());
        if (head.baseRevision() == revision) {
            Memtable memtable = current.active();
            Application application = new Application(memtable, entry, new ChangeTally(memtable, totals, head));
            if (EntryCodec.commitsDraft(entry.payload())) {
                leases.applyDraft(revision);
            }
            (prepared == null ? prepare(entry) : prepared).applyTo(application);
            prepared = null;
            if (head.transactions() > 0) {
                if (head.commitTime() < totals.commitTime()) {
                    corrections = corrections.with(memtable, head, totals.commitTime());
                }
                steps = TimeIndex.add(memtable, head, totals, steps);
                totals = application.tally.end();
            }
            reach = reach.trimmedTo(application.horizon).dropping(trimState);
            application.configured.ifPresent(this::configure);
            feed.add(application.changed);
            long next = EntryCodec.revisionAfter(entry.payload());
            feed.advanceTo(next);
            // This publishes the rows: readers ignore rows above the revision that they read here.
            revision = next;
            feed.wake();
        } else {
            note = EntryCodec.note(entry.payload()).orElse(note);
        }
        index = entry.index();
    }

    /// Takes over new settings. What the last retention has hidden stays hidden, because merges may
    /// have left out some of it. So if the new one keeps more versions, the newest revision becomes
    /// the oldest one that can be read, whatever the merges of this node have done.
    private void configure(StoreSettings configured) {
        int versionsMax = configured.retention().versionsMax();
        long horizon = versionsMax > reach.versionsMax() ? revision : reach.horizon();
        reach = new Reach(horizon, versionsMax).withLastTrim(reach.lastTrim()).dropping(trimState);
        settings = configured;
    }

    /// Turns the effects of an entry into rows.
    private final class Application implements PreparedEntry.Sink {
        private final Memtable memtable;
        private final PlacedEntry entry;
        private final ChangeTally tally;
        private long horizon;
        private Optional<StoreSettings> configured = Optional.empty();

        /// The keys that each transaction of the entry has changed so far.
        private final List<List<byte[]>> changed = new ArrayList<>();

        Application(Memtable memtable, PlacedEntry entry, ChangeTally tally) {
            this.memtable = memtable;
            this.entry = entry;
            this.tally = tally;
        }

        @Override
        public void effect(Effect effect) {
            byte[] storedKey = effect.storedKey();
            effect(effect, TableSearch.hash(storedKey), memtable.write(storedKey, effect.change()));
        }

        @Override
        public void effect(Effect effect, long hash, long row) {
            byte[] storedKey = effect.storedKey();
            Change change = effect.change();
            memtable.add(storedKey, change, hash, row);
            liveIndex.apply(effect);
            if (change instanceof Change.Removal removal && StoredKeys.isData(storedKey)) {
                lastRemoval = change.at().revision();
                reach = removal.mayBeTrim() ? reach.withLastTrim(lastRemoval) : reach;
            }
            if (LeaseRows.isLease(storedKey)) {
                leases.apply(storedKey, change);
            } else if (LeaseRows.isLeasedKey(storedKey)) {
                leases.applyAttachment(storedKey, change);
            } else if (DeadlineRows.isKey(storedKey)) {
                leases.applyDeadline(storedKey, change);
            } else if (Author.isAuthor(storedKey)) {
                authors.add(Author.of(storedKey, change));
            }
            tally.add(effect);
            long transaction = change.at().revision() - revision;
            while (changed.size() < transaction) {
                changed.add(new ArrayList<>(1));
            }
            if (transaction > 0) {
                changed.getLast().add(storedKey);
            }
        }

        @Override
        public void named(Author author, long revision) {
            authors.add(author, revision, EntryCodec.head(entry.payload()).commitTime(), memtable);
        }

        @Override
        public void trimmed(long revision) {
            horizon = revision;
        }

        @Override
        public void configured(StoreSettings settings) {
            configured = Optional.of(settings);
        }

        @Override
        public void trimStateChanged(TrimState state) {
            trimState = state;
        }
    }

    /// Begins a new memtable and seals the current one, unless that is empty.
    ///
    /// @param position the place in the journal before which every frame has been applied
    public synchronized void seal(Position position) throws IOException {
        TableSet set = current;
        if (set.active().isEmpty()) {
            return;
        }
        steps.storeIn(set.active());
        List<Memtable.Sealed> sealed = new ArrayList<>(set.sealed());
        sealed.addFirst(new Memtable.Sealed(set.active(), applied(position)));
        replace(new TableSet(new Memtable(pins.pin()), sealed, set.runs()));
    }

    /// Returns how far the store has come.
    ///
    /// @param position the place in the journal before which every frame has been applied
    public Applied applied(Position position) {
        return new Applied(position, index, revision, totals, reach.horizon(), settings, trimState, note);
    }

    /// Replaces the oldest sealed memtable by a run that holds all of its rows. Reads that begin
    /// from now on use the run, and so do reads that still hold the memtable.
    public synchronized void flushed(Memtable.Sealed memtable, SortedRun run) throws IOException {
        TableSet set = current;
        List<Memtable.Sealed> sealed = new ArrayList<>(set.sealed());
        if (sealed.isEmpty() || sealed.removeLast().rows() != memtable.rows()) {
            throw new IllegalStateException("only the oldest sealed memtable is flushed");
        }
        List<SortedRun> runs = new ArrayList<>(set.runs());
        runs.addFirst(run);
        memtable.rows().flushedTo(run);
        replace(new TableSet(set.active(), sealed, runs));
    }

    /// Replaces tables by those into which they were merged.
    ///
    /// @param tables the new tables, and those that have moved to their run
    public synchronized void merged(List<LiveTable> replaced, List<LiveTable> tables) throws IOException {
        TableSet set = current;
        Set<LiveTable> gone = new HashSet<>(replaced);
        gone.addAll(tables);
        List<LiveTable> left = TableOrder.replace(set.tables(), gone::contains, tables, LiveTable::run);
        replaced.forEach(LiveTable::retire);
        replace(new TableSet(set.active(), set.sealed(), SortedRun.of(left)));
    }

    @GuardedBy("this")
    private void replace(TableSet next) throws IOException {
        TableSet before = current;
        current = next;
        before.release();
    }

    /// Lets go of the tables. After this, [#hold] refuses every call.
    public synchronized void close() throws IOException {
        closed = true;
        current.release();
    }
}
