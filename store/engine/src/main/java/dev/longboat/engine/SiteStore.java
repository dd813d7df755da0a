package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Rank;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Update;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.UnsharedKeys;
import dev.longboat.rows.RangeSet;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        return store.get(SiteKeys.SELF)
                .map(pair -> SiteKeyHistory.Epoch.of(pair).site());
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
        checkMayBeSite(store);
        String former = nameOf(store).orElse(Rank.checkSite(name));
        if (!former.equals(name)) {
            throw new IllegalArgumentException(
                    "the store is that of the site " + former + ", and a site keeps its name");
        }
        long drawn = store.ports.randomness().nextLong();
        long number =
                UpdateTags.TRACKING_EPOCH_MIN + Math.floorMod(drawn, Rank.NUMBER_MAX - UpdateTags.TRACKING_EPOCH_MIN);
        NewValue text = NewValue.of((name + " " + number).getBytes(StandardCharsets.UTF_8));
        long before = store.isReplica() ? store.revision() : store.openedRevision;
        while (true) { // The key of an epoch must be in order, so no other may begin in between.
            Commit commit = store.commit(Transaction.when(
                            Condition.on(SiteKeys.SELF).revision(Condition.Is.LESS, before + 1))
                    .then(new Operation.Put(SiteKeys.SELF, text), new Operation.Put(SiteKeys.epoch(before), text)));
            if (commit.succeeded()) {
                return new SiteStore(store, new SiteKeyHistory.Epoch(name, number, commit.revision()));
            }
            var _ = nameOf(store); // A replica catches up before it reads.
            before = store.revision();
        }
    }

    /// Reads something from what a site knows of its keys.
    @FunctionalInterface
    interface Reading<T> {
        T from(SiteKeyHistory history) throws IOException;
    }

    static <T> T read(Store store, Reading<T> reading) {
        try (ReadState read = store.parts.reads().beginApplied()) {
            return reading.from(SiteKeyHistory.of(read, 0, store.parts.values()));
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Returns the newest put or delete of a key, with its origin and the lease that it has there;
    /// empty if there is none, or the store is no site. May block on disk.
    public static Optional<Update> newest(Store store, Key key) {
        return read(
                store,
                history -> history.isSite() ? history.topRow(key, View.NEWEST).map(Held::update) : Optional.empty());
    }

    /// Whether a store is a site that shares a key. May block on disk.
    public static boolean shares(Store store, Key key) {
        return read(
                store,
                history -> history.isSite()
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
        UnsharedKeys before = read(store, history -> UnsharedKeys.of(history.newest(SiteKeys.UNSHARED)));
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
        return read(store, history -> history.hasRows(SiteKeys.DROPPED_ANY));
    }

    /// Whether a purge has undone refused writes since the site last disowned its epochs. It must
    /// then do so again, so that it gets these keys back.
    public boolean mustRefetch() {
        return read(store, history -> revisionOf(SiteKeys.REFETCH, history) > revisionOf(SiteKeys.DISOWNED, history));
    }

    private static long revisionOf(Key own, SiteKeyHistory history) throws IOException {
        return history.newest(own).map(it -> it.version().revision()).orElse(0L);
    }

    /// Makes sure that a store has never dropped a deleted key. Sites rank the changes of a key by
    /// their ordinals, which must therefore never begin anew.
    ///
    /// @throws IllegalArgumentException when it drops deleted keys, or has done so, or when a
    ///     prefix has a shorter history
    public static void checkMayBeSite(Store store) {
        if (store.trimSettings().dropsDeletedKeys()
                || store.parts.state().reach().droppedBelow() > 0
                || store.parts.state().reach().prefixes().stream().anyMatch(each -> each.droppedBelow() > 0)) {
            throw new IllegalArgumentException("a store that drops deleted keys, or has done so, cannot be a site");
        }
        if (!store.prefixHorizons().all().isEmpty()) {
            throw new IllegalArgumentException("a store in which a prefix has a shorter history cannot be a site:"
                    + " while it is no site, remove its rules, and move the store's horizon past theirs");
        }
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
        return read(store, history -> revisionOf(SiteKeys.DISOWNED, history));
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
            store.parts.state().past().checkKnown(revision);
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
        return new UpdateFeed(store.parts.reads(), revision);
    }

    /// Opens a scan of all updates of a range.
    public UpdateScan scan(KeyRange range) {
        return UpdateScan.open(store.parts.reads(), range);
    }

    /// Notes the damage that the merge of an update has met, which is then to be left out.
    ///
    /// @throws CorruptionException when the update must be tried again instead
    public void passBy(CorruptionException failure) {
        try (ReadState read = store.parts.reads().beginApplied()) {
            store.parts.reads().salvage(read).passBy(failure);
        }
    }

    /// Returns a number that grows whenever a feed or a scan passes by a damaged block.
    public long passedBy() {
        return store.parts.damaged().passedByCount();
    }

    /// Says which updates are left out because a table is damaged; empty if none is known to be.
    public Optional<String> damage() {
        return store.parts.damaged().list().stream()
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
