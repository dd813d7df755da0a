package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.FileUse;
import dev.longboat.api.Freshness;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.PointInTime;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.api.internal.Conflict;
import dev.longboat.api.internal.Deleted;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.api.internal.Lookup;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.backup.internal.Image;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreClock;
import dev.longboat.engine.StoreSpace;
import dev.longboat.engine.Upload;
import dev.longboat.engine.internal.core.Scrub;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.core.WriteId;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A store as one principal may use it. It has the methods of [Store] that servers need, and each
/// of them first makes sure that the principal may do this to the keys that it touches (A2).
/// Whatever is committed names the principal as its author.
///
/// A principal without any right gets no answer at all, not even the newest revision.
///
/// Whatever is not allowed is refused by a [DeniedException] before anything is done. Safe for
/// concurrent use.
public final class GuardedStore {
    private final Store store;
    private final Principal principal;
    private final LeaseRights leaseRights;
    private final WriteFilter filter;

    /// What the writes through this object say about themselves.
    private final Note note;

    /// Notes in the audit trail what the principal did, and the details.
    private final BiConsumer<String, String> notes;

    /// Makes a store whose use is not noted.
    public GuardedStore(Store store, Principal principal) {
        this(store, principal, new WriteFilter(), (_, _) -> {});
    }

    GuardedStore(Store store, Principal principal, WriteFilter filter, BiConsumer<String, String> notes) {
        this(store, principal, filter, notes, Note.NONE);
    }

    private GuardedStore(
            Store store, Principal principal, WriteFilter filter, BiConsumer<String, String> notes, Note note) {
        this.note = note;
        this.store = store;
        this.principal = principal;
        this.leaseRights = principal.leaseRights().sharedByKeys();
        this.filter = filter;
        this.notes = notes;
    }

    /// Returns a view whose commits, sweeps, undos and reverts carry a note.
    public GuardedStore noting(Note other) {
        return other.equals(note) ? this : new GuardedStore(store, principal, filter, notes, other);
    }

    /// Whose requests these are.
    public Principal principal() {
        return principal;
    }

    /// Makes sure that the principal may do anything at all, whatever it is.
    public void requireAnyRight() {
        requireSomewhere(Right.READ);
    }

    /// Makes sure that the caller has logged in if that is needed. They need not have any right.
    public void requireLogin() {
        if (principal.name().isEmpty()) {
            requireAnyRight();
        }
    }

    /// Makes sure that the principal may read these keys.
    public void requireReading(KeyRange keys) {
        require(Right.READ, keys);
    }

    /// Makes sure that the principal has the rights for a transaction, whichever branch is taken.
    public void requireAllowed(Transaction transaction) {
        var _ = admitted(transaction);
    }

    /// Returns this store with the principal's [Permission.Kind#WRITE_ONLY] permissions added. The
    /// result of a write has what the key held before, so an API that uses this store must call
    /// [#requireReading] before it passes that on.
    public GuardedStore withWriteOnly() {
        Optional<Rights> wider = principal.rights().withWriteOnly();
        if (wider.isEmpty()) {
            return this;
        }
        Principal writer = new Principal(principal.name(), wider.get(), principal.isProgram(), principal.since());
        return new GuardedStore(store, writer, filter, notes, note);
    }

    /// Returns the leases as the rights to their keys let the principal use them.
    public SharedLeases sharedLeases() {
        requireAnyRight();
        return new SharedLeases(store, this, leaseRights);
    }

    /// Makes sure that the principal may read every key, and so see figures of the whole server.
    public void requireReadingAll() {
        requireOnAll(Right.READ, "see figures of the whole store");
    }

    /// See [Store#commit]. Blocks on disk also to find the keys of a lease that is revoked.
    public Commit commit(Transaction transaction) {
        Commit commit;
        try {
            commit = store.commit(filter.passed(admitted(transaction)));
        } catch (InvalidRequestException e) {
            sharedLeases().explain(transaction, e);
            throw e;
        }
        return principal.name().isEmpty() ? commit : noted(transaction, commit);
    }

    /// See `StoreCore.commitAsync`. A [DeniedException] comes through the future
    /// too. May block on disk when the transaction revokes a lease and the principal may not write
    /// every key.
    public CompletableFuture<Commit> commitAsync(Transaction transaction, Caller caller) {
        Transaction admitted;
        try {
            admitted = filter.passed(admitted(transaction));
        } catch (DeniedException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<Commit> done = explained(transaction, store.core().commitAsync(admitted, caller));
        return principal.name().isEmpty() ? done : done.thenApply(commit -> noted(transaction, commit));
    }

    /// See [WriteId#commit]. The transaction must remove no versions, because that is not noted.
    public CompletableFuture<Optional<Commit>> commitAsync(Transaction transaction, Caller caller, WriteId id) {
        return explained(transaction, id.commit(store.core(), filter.passed(admitted(transaction)), caller));
    }

    private <T> CompletableFuture<T> explained(Transaction transaction, CompletableFuture<T> commit) {
        return leaseRights.usesAll() ? commit : sharedLeases().explained(transaction, commit);
    }

    /// See [WriteId#resolve]. A principal finds only its own writes, and only those that it could
    /// still make.
    public CompletableFuture<Optional<Commit>> resolve(Transaction transaction, WriteId id) {
        return id.resolve(store.core(), admitted(transaction));
    }

    /// Notes if a transaction has removed versions, because no version is left to name its author.
    private Commit noted(Transaction transaction, Commit commit) {
        for (OperationResult result : commit.results()) {
            if (result instanceof OperationResult.Removed removed && removed.keys() > 0) {
                notes.accept("sweep", "versions in " + Needs.removals(transaction) + " were removed for good");
                break;
            }
        }
        return commit;
    }

    private Transaction admitted(Transaction transaction) {
        if (principal.rights() != Rights.ALL) {
            requireSomewhere(Right.READ);
            Needs.of(transaction, new RightsCheck(store, this));
        }
        // Leases may change while the transaction waits, so the store asks about them again.
        Transaction noted = note.isEmpty() ? transaction : transaction.noting(note);
        return principal.name().isEmpty() ? noted : noted.by(principal.name(), leaseRights);
    }

    /// Notes a refusal, unless it is that of a caller without credentials. Otherwise anybody could
    /// fill the audit trail.
    DeniedException refused(DeniedException refusal) {
        if (principal.hasCredentials()) {
            notes.accept("refused", String.valueOf(refusal.getMessage()));
        }
        return refusal;
    }

    void require(Right right, KeyRange keys) {
        if (!principal.rights().allow(right, keys)) {
            throw refused(DeniedException.on(principal, right, keys));
        }
    }

    void require(Right right, Key key) {
        if (!principal.rights().allow(right, key)) {
            throw refused(DeniedException.on(principal, right, KeyRange.only(key)));
        }
    }

    void requireSomewhere(Right right) {
        if (!principal.rights().allowSomewhere(right)) {
            throw refused(DeniedException.to(principal, right.verb() + " anything"));
        }
    }

    /// Makes sure that the principal has a right on all keys, in order to do something.
    public void requireOnAll(Right right, String what) {
        if (!principal.rights().allowOnAll(right)) {
            throw refused(DeniedException.to(principal, what));
        }
    }

    /// Makes sure that the principal owns or administers a lease, if this node has one with this
    /// id.
    void requireLease(long id) {
        if (principal.rights() == Rights.ALL) {
            return;
        }
        requireSomewhere(Right.READ);
        if (store.lease(id).filter(found -> !leaseRights.mayUse(found.lease())).isPresent()) {
            throw refused(DeniedException.to(principal, "use the lease " + id + " of somebody else"));
        }
    }

    /// See [Store#barrier]. It tells nothing, so it needs no right. Failures come through the
    /// future.
    public CompletableFuture<?> barrier() {
        try {
            return store.core().isReplica()
                    ? store.barrier().thenAccept(_ -> {})
                    : CompletableFuture.completedFuture(true);
        } catch (StoreClosedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /// Like [#barrier()], but it is passed at once if the store can answer by itself.
    public CompletableFuture<?> barrier(View view, Freshness wanted) {
        return store.core().canAnswer(view, wanted) ? CompletableFuture.completedFuture(true) : barrier();
    }

    /// See `StoreCore.isReplica`.
    public boolean isReplica() {
        return store.core().isReplica();
    }

    /// See `StoreCore.locally`.
    public <T> T locally(Supplier<T> reads) {
        return store.core().locally(reads);
    }

    /// See [Store#get(Key)].
    public Optional<KeyValue> get(Key key) {
        return get(key, View.NEWEST);
    }

    /// See [Store#get(Key, View)].
    public Optional<KeyValue> get(Key key, View view) {
        require(Right.READ, key);
        return store.get(key, view);
    }

    /// See `StoreCore.tryGet`.
    public Lookup tryGet(Key key, View view) {
        return tryGet(key, view, Freshness.NEWEST);
    }

    /// See `StoreCore.tryGet`.
    public Lookup tryGet(Key key, View view, Freshness wanted) {
        require(Right.READ, key);
        return store.core().tryGet(key, view, wanted);
    }

    /// See [Store#snapshot()].
    public GuardedSnapshot snapshot() {
        return snapshot(View.NEWEST);
    }

    /// See [Store#snapshot(View)]. What is read from the snapshot is checked then.
    public GuardedSnapshot snapshot(View view) {
        requireSomewhere(Right.READ);
        return new GuardedSnapshot(store.snapshot(view), this);
    }

    /// See `StoreCore.watch`.
    public StoreWatch watch(WatchQuery request, Runnable signal) {
        require(Right.READ, request.keys());
        return store.core().watch(request, signal);
    }

    /// See [Store#sweepBatchAsync].
    public CompletableFuture<SweptBatch> sweepBatchAsync(
            KeyRange range, Sweep sweep, int keysMax, Caller caller, LongConsumer holding) {
        require(sweep instanceof Sweep.Delete ? Right.WRITE : Right.ADMIN, range);
        filter.check(sweep.on(range));
        CompletableFuture<SweptBatch> swept =
                store.sweepBatchAsync(range, sweep, keysMax, caller, principal.name(), note, holding);
        return sweep instanceof Sweep.Delete
                ? swept
                : swept.whenComplete((batch, failure) -> {
                    if (failure == null && batch.keys() > 0) {
                        notes.accept("sweep", "versions in " + range + " were removed for good");
                    }
                });
    }

    /// See [Store#foreseeBatch].
    public SweptBatch foreseeBatch(KeyRange range, Sweep sweep, int keysMax) {
        require(Right.READ, range);
        return store.foreseeBatch(range, sweep, keysMax);
    }

    /// See `StoreCore.deleteAll`.
    public Deleted deleteAll(KeyRange keys) {
        require(Right.WRITE, keys);
        filter.check(new Operation.Delete(keys));
        return store.core().deleteAll(keys, principal.name());
    }

    /// See `StoreCore.commitLarge`. This node must have the revision `seen`.
    public long commitLarge(List<Operation> writes, List<KeyRange> read, long seen) {
        read.forEach(this::requireReading);
        Transaction whole = new Transaction(List.of(), writes, List.of());
        requireAllowed(whole);
        SharedLeases.usedBy(whole).forEach(this::requireLease); // The store checks no rights in this one.
        writes.forEach(filter::check);
        return store.core().commitLarge(writes, read, seen, principal.name());
    }

    /// See [Store#revert(Revert, String)].
    public Reverted revert(Revert revert) {
        return new ChangeChain(note).revert(revert, undos()::batch, _ -> {});
    }

    /// See [Store#foreseeRevert(Revert, Consumer)].
    public Reverted foreseeRevert(Revert revert, Consumer<Key> changed) {
        require(Right.READ, revert.keys());
        return store.foreseeRevert(revert, changed);
    }

    /// Returns the calls that take changes back.
    public GuardedUndos undos() {
        requireSomewhere(Right.READ);
        return new GuardedUndos(store, this, filter, note);
    }

    /// See [Store#log]. Keys that the principal may not read are left out.
    public LogPage log(LogQuery query) {
        return undos().log(query);
    }

    /// See [Store#diff]. Keys that the principal may not read are left out.
    public DiffPage diff(DiffQuery query) {
        return undos().diff(query);
    }

    /// See [Store#eraseMessage].
    public boolean eraseMessage(long change) {
        return undos().eraseMessage(change, notes);
    }

    /// See `StoreCore.trimToAsync`.
    public CompletableFuture<Void> trimToAsync(long revision, Caller caller) {
        requireOnAll(Right.ADMIN, "forget the past of the whole store");
        return store.core().trimToAsync(revision, caller).whenComplete((_, failure) -> {
            if (failure == null) {
                notes.accept("trim", "the past before revision " + revision + " was forgotten");
            }
        });
    }

    /// See `StoreCore.compactAsync`. A [DeniedException] comes through the future too. It is not
    /// noted in the audit trail, because it removes nothing and a note would take a revision.
    public CompletableFuture<Void> compactAsync(long revision, Caller caller) {
        try {
            requireOnAll(Right.ADMIN, "compact the history of the whole store");
        } catch (DeniedException e) {
            return CompletableFuture.failedFuture(e);
        }
        return store.core().compactAsync(revision, caller);
    }

    /// See [Store#advanceRevision].
    public void advanceRevision(long revision) {
        requireOnAll(Right.ADMIN, "move the revision of the store");
        store.advanceRevision(revision);
        notes.accept("settings", "the revision was moved to at least " + revision);
    }

    /// See `StoreCore.compactedRevision`. It needs no right, because it only serves to refuse
    /// requests that need one.
    public long compactedRevision() {
        return store.core().compactedRevision();
    }

    /// See [Conflicts#visit]. Keys that the principal may not read are left out.
    public void conflicts(KeyRange keys, Predicate<Conflict> visitor) {
        requireSomewhere(Right.READ);
        Conflicts.visit(
                store,
                keys,
                conflict -> !principal.rights().allow(Right.READ, conflict.key()) || visitor.test(conflict));
    }

    /// Tells what sites have to do with a key. May block on disk.
    public KeyOrigin origin(Key key) {
        require(Right.READ, key);
        return new KeyOrigin(SiteStore.shares(store, key), SiteStore.leasedElsewhere(store, key));
    }

    /// See [SiteStore#endElsewhere].
    public Optional<Instant> endElsewhere(Key key, long revision) {
        require(Right.READ, key);
        return SiteStore.endElsewhere(store, key, revision);
    }

    /// See [StoreClock].
    public ClockStatus clock() {
        requireAnyRight();
        StoreClock clock = StoreClock.of(store);
        return new ClockStatus(clock.now(), clock.ahead());
    }

    /// See [StoreClock#correct].
    public Duration correctClock() {
        requireOnAll(Right.ADMIN, "correct the clock of the store");
        Duration back = StoreClock.of(store).correct();
        notes.accept("settings", "the time of commits was set back by " + back.toSeconds() + " seconds");
        return back;
    }

    /// Puts the value of a version that is in a conflict again. Blocks until that is durable.
    ///
    /// @param fits as for [Conflicts#choose]
    /// @return empty when there is no such version
    public Optional<KeyVersion> bringBack(Key key, Predicate<Rank> fits) {
        requireAllowed(Transaction.of(Operation.get(key), new Operation.Put(key, NewValue.of(new byte[0]))));
        return Conflicts.choose(store, key, fits).map(rival -> {
            try (Upload upload = store.upload()) {
                Commit commit = commit(Transaction.of(new Operation.Put(key, upload.copy(rival.value()))));
                return ((OperationResult.Put) commit.results().getFirst()).written();
            }
        });
    }

    /// See [Store#upload(Caller)]. What is uploaded counts for nothing before it is put.
    public Upload upload(Caller caller) {
        requireSomewhere(Right.WRITE);
        return store.upload(caller);
    }

    /// See `StoreCore.drawLease`.
    public long drawLease() {
        requireSomewhere(Right.WRITE);
        return store.core().drawLease();
    }

    /// Whether no lease has this id. Everybody who may grant leases can find this out anyway.
    public boolean isFreeLease(long id) {
        requireSomewhere(Right.WRITE);
        return store.lease(id).isEmpty();
    }

    /// Whether there may be a lease with this id. A node of a cluster cannot rule that out, because
    /// it may not have the lease yet. Never blocks.
    public boolean mayHaveLease(long id) {
        requireSomewhere(Right.WRITE);
        return store.core().isReplica() || store.lease(id).isPresent();
    }

    /// See `StoreCore.leasesAsync`, for which this waits. Leases that the principal may not use are
    /// left out.
    public List<LeaseStatus> leases(long after, int limit) {
        return sharedLeases().usable(after, limit);
    }

    /// See `StoreCore.heldKeys`. Keys that the principal may not read are left out.
    public HeldKeys heldKeys(Lease lease, byte[] after, int keysMax) {
        return sharedLeases().heldKeys(lease, after, keysMax);
    }

    /// See [Store#revision].
    public long revision() {
        requireSomewhere(Right.READ);
        return store.revision();
    }

    /// See [Store#oldestRevision].
    public long oldestRevision() {
        requireSomewhere(Right.READ);
        return store.oldestRevision();
    }

    /// See [Store#prefixHorizons]. Any right shows all, because each may refuse an undo.
    public PrefixHorizons prefixHorizons() {
        requireSomewhere(Right.READ);
        return store.prefixHorizons();
    }

    /// See [Store#findRevision].
    public PointInTime findRevision(Instant time) {
        requireSomewhere(Right.READ);
        return store.findRevision(time);
    }

    /// See [Store#statistics].
    public StoreStatistics statistics() {
        requireReadingAll();
        return store.statistics();
    }

    /// See [Store#files].
    public List<FileUse> files() {
        requireReadingAll();
        return store.files();
    }

    /// See [Store#settings].
    public StoreSettings settings() {
        requireOnAll(Right.READ, "see the settings of the store");
        return store.settings();
    }

    /// See [Store#id].
    public UUID id() {
        requireSomewhere(Right.READ);
        return store.id();
    }

    /// Tells how the search for damage stands. See [Scrub#status].
    public ScrubStatus scrubStatus() {
        requireReadingAll();
        return store.core().scrub().status();
    }

    /// See `StoreCore.scrub`.
    public Scrub scrub() {
        requireOnAll(Right.ADMIN, "search the store for damage");
        return store.core().scrub();
    }

    /// See [Store#space].
    public StoreSpace space() {
        requireOnAll(Right.ADMIN, "free the space of the store");
        return store.space();
    }

    /// See `StoreCore.image`.
    public Image image() {
        requireOnAll(Right.ADMIN, "copy the whole store");
        notes.accept("backup", "of the whole store");
        return store.core().image();
    }
}
