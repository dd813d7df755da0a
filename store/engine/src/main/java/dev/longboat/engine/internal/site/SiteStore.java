package dev.longboat.engine.internal.site;

import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.SiteEpochs;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.UnsharedKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.RangeSet;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A store as one of several sites, each of which takes writes by itself. Sites that have merged
/// each other's updates have the same versions of every key (E24). This class tells updates,
/// the room `mesh` carries them, and a transaction by [#authorOf] merges them.
///
/// Each start is a new *epoch* with a random number, and so is each new leader of a cluster. So a
/// revision of an epoch means one thing even if the store is restored, or its directory is replaced
/// by an older copy. Safe for concurrent use, but only one thread at a time may call [#tidy].
public final class SiteStore {
    private final Store store;
    private final SiteKeyHistory.Epoch epoch;
    private final RemovalCleanup cleanup = new RemovalCleanup(this);

    private SiteStore(Store store, SiteKeyHistory.Epoch epoch) {
        this.store = store;
        this.epoch = epoch;
    }

    /// Returns the name of the site that a store is; empty if it has never been one.
    public static Optional<String> nameOf(Store store) {
        return SiteEpochs.nameOf(store);
    }

    /// Like [#nameOf], as far as this node knows. It asks no other.
    public static Optional<String> knownNameOf(Store store) {
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.get(SiteKeys.SELF)
                    .map(pair -> SiteKeyHistory.Epoch.of(pair).site());
        }
    }

    /// Begins a new epoch. The store is a site from now on. An epoch from before the store was
    /// opened has ended then, because an older copy uses the revisions after that a second time.
    ///
    /// @throws IllegalArgumentException when no site may have this name, the store has another, or
    ///     it drops deleted keys or has done so
    public static SiteStore begin(Store store, String name) {
        return new SiteStore(store, SiteEpochs.begin(store, store.core(), name));
    }

    /// Returns the newest put or delete of a key, with its origin and the lease that it has there;
    /// empty if there is none, or the store is no site. May block on disk.
    public static Optional<Update> newest(Store store, Key key) {
        return store.core()
                .readSite(history ->
                        history.isSite() ? history.topRow(key, View.NEWEST).map(Held::update) : Optional.empty());
    }

    /// Returns the put of another site that is the newest version of a key, if it has a lease
    /// there. May block on disk.
    public static Optional<Update> leasedElsewhere(Store store, Key key) {
        return store.core().readSite(history -> {
            Optional<KeyValue> live = history.newest(key);
            return live.isEmpty()
                    ? Optional.empty()
                    : history.leases().elsewhere(key, live.get().version().revision());
        });
    }

    /// Returns when the version of a revision ends by the lease of another site, as far as this
    /// store knows; empty if it has no such lease. May block on disk.
    public static Optional<Instant> endElsewhere(Store store, Key key, long revision) {
        Instant now = Instant.ofEpochMilli(store.core().ports().clock().wallMillis());
        return store.core().readSite(history -> history.leases().endElsewhere(key, revision, now));
    }

    /// Whether a store is a site that shares a key. May block on disk.
    public static boolean shares(Store store, Key key) {
        return store.core()
                .readSite(history -> history.isSite()
                        && !UnsharedKeys.of(history.newest(SiteKeys.UNSHARED)).contains(key));
    }

    /// Deletes the keys that have a lease at another site, which will never end them. They are
    /// ordinary deletes, and a key that is written meanwhile stays.
    ///
    /// @return how many keys were deleted
    public static long endLeasesOf(Store store, String site, String author) {
        return new SiteSweeps(store).endLeasesOf(site, author);
    }

    /// Prepares a change of the keys that the site shares. What it removes of other keys is removed
    /// only here. Keys that it has deleted meanwhile and now shares again are purged here first,
    /// so that these deletes stay local too.
    ///
    /// @param offered the keys that this site wants to share
    /// @param taken those that any other site does. Deletes of the rest are still sent later
    /// @param writable those of which any other site accepts its writes
    /// @return the operation that makes the change; empty if there is none
    public Optional<Operation> sharing(List<KeyRange> offered, List<KeyRange> taken, List<KeyRange> writable) {
        RangeSet shared = new RangeSet(offered);
        UnsharedKeys before = store.core().readSite(history -> UnsharedKeys.of(history.newest(SiteKeys.UNSHARED)));
        UnsharedKeys after = before.sharing(shared, new RangeSet(taken), new RangeSet(writable), store.revision());
        if (before.equals(after)) {
            return Optional.empty();
        }
        before.withdrawn()
                .intersection(shared)
                .ranges()
                .forEach(range -> new SiteSweeps(store).endLocalDeletes(range, before));
        return Optional.of(new Operation.Put(SiteKeys.UNSHARED, NewValue.of(after.encode())));
    }

    /// Whether the site has ever removed versions of a key that it did not share.
    public boolean hasDropped() {
        return store.core().readSite(history -> history.hasRows(SiteKeys.DROPPED_ANY));
    }

    /// Whether a purge has undone refused writes since the site last disowned its epochs. It must
    /// then do so again, so that it gets these keys back.
    public boolean mustRefetch() {
        return store.core()
                .readSite(history -> revisionOf(SiteKeys.REFETCH, history) > revisionOf(SiteKeys.DISOWNED, history));
    }

    private static long revisionOf(Key own, SiteKeyHistory history) throws IOException {
        return history.newest(own).map(it -> it.version().revision()).orElse(0L);
    }

    public Store store() {
        return store;
    }

    public String name() {
        return epoch.site();
    }

    /// The number of this epoch.
    public long epoch() {
        return epoch.number();
    }

    /// The revision with which this epoch has begun.
    public long begun() {
        return epoch.revision();
    }

    /// Returns the condition that no later epoch has begun.
    public Condition isRunning() {
        return Condition.on(SiteKeys.SELF).revision(Condition.Is.EQUAL, epoch.revision());
    }

    /// Whether this node knows of a later epoch. May block on disk.
    public boolean hasEnded() {
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.get(SiteKeys.SELF)
                    .filter(self -> self.version().revision() > epoch.revision())
                    .isPresent();
        }
    }

    /// Returns the operation after which no revision of the epochs so far counts as passed. It is
    /// for a store that has been set back within an epoch. A new epoch must follow.
    public Operation disowning() {
        return new Operation.Put(SiteKeys.DISOWNED, NewValue.of(new byte[0]));
    }

    /// The revision of the last [#disowning] or salvage; 0 if there was none. What the site has
    /// noted before it about its progress with others is void.
    public long disowned() {
        return store.core().readSite(history -> revisionOf(SiteKeys.DISOWNED, history));
    }

    /// Repeats the removals whose rows a salvage has lost. It reads all notes of removals.
    public void mend() {
        new SiteMending(this).repeatRemovals();
    }

    /// Corrects what a salvage has left of a version, by the copy of another site. Call it before
    /// the update is merged.
    ///
    /// @param value the first bytes of its value
    public void mend(Update update, byte[] value) {
        new SiteMending(this).learnFrom(update, value);
    }

    /// Whether the store still has all that it had at a revision of some epoch. If not, it has been
    /// set back since. May block on disk.
    public boolean hasPassed(long epochNumber, long revision) {
        try {
            store.core().parts().state().past().checkKnown(revision);
        } catch (RevisionException _) {
            return false;
        }
        long end = store.revision();
        if (epochNumber == epoch.number()) {
            return revision <= end;
        }
        try (Snapshot now = store.snapshot();
                KeyCursor epochs = now.keys(SiteKeys.EPOCHS, Order.ASCENDING)) {
            long disowned = now.get(SiteKeys.DISOWNED)
                    .map(it -> it.version().revision())
                    .orElse(0L);
            while (epochs.next() && epochs.current().version().revision() > disowned) {
                if (SiteKeyHistory.Epoch.of(epochs.current()).number() == epochNumber) {
                    return revision <= end;
                }
                end = SiteKeys.endBefore(epochs.current().key());
            }
        }
        return false;
    }

    /// Returns a feed of the updates that have come after a revision.
    ///
    /// @throws RevisionException when that revision was lost
    public UpdateFeed follow(long revision) {
        return new UpdateFeed(store.core().parts().reads(), revision);
    }

    /// Opens a scan of all updates of a range.
    public UpdateScan scan(KeyRange range) {
        return UpdateScan.open(store.core().parts().reads(), range);
    }

    /// Notes the damage that the merge of an update has met, which is then to be left out.
    ///
    /// @throws CorruptionException when the update must be tried again instead
    public void passBy(CorruptionException failure) {
        try (ReadState read = store.core().parts().reads().beginApplied()) {
            store.core().parts().reads().salvage(read).passBy(failure);
        }
    }

    /// Returns a number that grows whenever a feed or a scan passes by a damaged block.
    public long passedBy() {
        return store.core().parts().damaged().passedByCount();
    }

    /// Says which updates are left out because a table is damaged; empty if none is known to be.
    public Optional<String> damage() {
        return store.core().parts().damaged().list().stream()
                .filter(finding -> finding.file().startsWith("tables/"))
                .findFirst()
                .map(finding -> finding.file() + " is damaged, and its unreadable keys are left out until the store is"
                        + " restored; all others go on");
    }

    /// Returns the author of a transaction that merges an update. Updates for which it is the same
    /// may share a transaction.
    ///
    /// @param lender the site that has sent the update here
    public static String authorOf(Update update, String lender) {
        return Provenance.of(update, lender).name();
    }

    /// Does what removals have left to do for some keys; see [RemovalCleanup]. Call it now and
    /// then.
    ///
    /// @return whether more keys may wait
    public boolean tidy() {
        return cleanup.step();
    }
}
