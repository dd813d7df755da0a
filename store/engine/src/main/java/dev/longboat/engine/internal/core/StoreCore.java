package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Deleted;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.api.internal.Lookup;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ScheduleSlot;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.commit.LargeValues;
import dev.longboat.engine.internal.commit.LeaseDraw;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.SyncTimer;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.revert.LargeCommit;
import dev.longboat.engine.internal.revert.RevertAttempt;
import dev.longboat.engine.internal.revert.Reverts;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.optimistic.Transactor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// The inside of a `Store`: its parts, and the calls that only servers, nodes, sites and tools
/// make. Its reads and writes behave like those of the store. Safe for concurrent use.
public final class StoreCore {
    private final OpenStore parts;
    private final Intake intake;
    private final Transactor transactor;
    private final Reverts reverts;
    private final StorePorts ports;
    private final ScheduleSlot schedule;
    private final Scrub scrub;
    private final AtomicLong nextUpload;
    private final AtomicBoolean closed = new AtomicBoolean();
    final int segmentBytes;
    final Ancestry ancestry = new Ancestry(this);

    /// The revision that the directory had when the store was opened.
    final long openedRevision;

    private final boolean openedWithoutEntries;
    private volatile boolean isConverted;

    public StoreCore(OpenStore parts, long openedRevision, LargeValues large, StoreOptions options, StorePorts ports) {
        this.parts = parts;
        this.transactor =
                parts.replicator() instanceof ReplicaWriter replica ? replica.host.transactor() : new Transactor();
        this.openedRevision = openedRevision;
        this.openedWithoutEntries = parts.state().index() == 0;
        this.scrub = new Scrub(parts, ports.clock(), ports.threads());
        this.intake = new Intake(
                parts.writer(),
                parts.prefetcher(),
                parts.writeBudget(),
                ThreadLocal.withInitial(Caller::new),
                parts.callers(),
                large,
                new LeaseDraw(this::drawLease));
        this.segmentBytes = options.segmentBytes();
        this.ports = ports;
        long opened = parts.state().revision();
        this.schedule = new ScheduleSlot(ports.disk(), () -> new StoreImages(this).lastWrite() > opened);
        this.nextUpload = new AtomicLong(ports.randomness().nextLong());
        this.reverts = new Reverts(
                new RevertAttempt.Parts(
                        parts.reads(), parts.writer(), parts.lessor(), parts.extentBytes(), parts::keepsNotes),
                this::nextUpload,
                new MemoryBudget(options.memoryBytes()));
    }

    public OpenStore parts() {
        return parts;
    }

    public Intake intake() {
        return intake;
    }

    public Transactor transactor() {
        return transactor;
    }

    public Reverts reverts() {
        return reverts;
    }

    public StorePorts ports() {
        return ports;
    }

    public ScheduleSlot schedule() {
        return schedule;
    }

    /// Returns a number that no other upload has.
    public long nextUpload() {
        return nextUpload.getAndIncrement();
    }

    /// Commits without waiting, on behalf of a caller. Commits of one caller keep their
    /// order, and callers take turns.
    public CompletableFuture<Commit> commitAsync(Transaction transaction, Caller caller) {
        transactor.refuseFuture("a write that returns a future");
        return intake.commitAsync(transaction, caller);
    }

    /// Returns a random id that no lease has now.
    public long drawLease() {
        while (true) {
            long id = ports.randomness().nextLong() & Long.MAX_VALUE;
            if (id != 0 && parts.lease(id).isEmpty()) {
                return id;
            }
        }
    }

    /// Returns how long a version has left that was put with a time to live, also if it has been
    /// replaced. It is empty for a granted lease, and if the deadline is forgotten.
    public Optional<Duration> timeLeft(KeyVersion version) {
        checkOpen();
        return parts.lease(version.lease())
                .filter(it ->
                        it.lease().holds(version) && parts.state().leases().expires(version.lease()))
                .map(LeaseStatus::remaining)
                .or(() -> parts.reads()
                        .formerLease(version)
                        .map(it -> Duration.ofMillis(
                                it.deadlineMillis() - parts.lessor().realMillis())));
    }

    /// Like `Store.renew`, without waiting. A lease that the rights do not allow counts as missing.
    public CompletableFuture<Optional<Duration>> renewAsync(long lease, LeaseRights rights) {
        checkOpen();
        return intake.given(parts.ask(new Request.Renew(lease, rights)));
    }

    /// Like `Store.leases`, but a replica asks the leader. A list of thousands is gathered in
    /// pages, and so is not from one moment.
    public CompletableFuture<List<LeaseStatus>> leasesAsync(long after, int limit) {
        checkOpen();
        return intake.given(LeaseListing.of(parts, after, limit));
    }

    /// Returns keys that a lease holds, in order. It stops at about 1 MiB of keys, but returns at
    /// least one if there is one. May block on disk.
    ///
    /// @param after only keys after this one are returned; empty to begin with the first
    /// @param keysMax the highest number of keys to return
    public HeldKeys heldKeys(Lease lease, byte[] after, int keysMax) {
        beginAlone("a list of the keys of a lease");
        return parts.reads().heldKeys(lease, after, keysMax);
    }

    /// Deletes the keys of a range in one revision, also if they are too many for a transaction.
    /// It is refused if they do not fit into memory, and otherwise fails like `Store.revert`.
    public Deleted deleteAll(KeyRange keys, String author) {
        return perform(new Request.DeleteAll(keys, afterOwn("deleteAll", author)));
    }

    /// Like [#deleteAll], for several deletes and puts that touch no key twice. A put has a value
    /// of at most 64 KiB, and no time to live of its own.
    ///
    /// @param read keys that must not have changed after the revision `seen`
    /// @return the revision of the change; 0 if nothing has changed
    /// @throws InvalidRequestException with the reason `CONFLICT` if one of them has
    public long commitLarge(List<Operation> writes, List<KeyRange> read, long seen, String author) {
        return perform(new Request.CommitLarge(new LargeCommit(writes, read, seen), afterOwn("commitLarge", author)));
    }

    /// Has the leader do some work, and waits for it.
    public <T> T perform(Request.Work<T> work) {
        return parts.replicator() instanceof ReplicaWriter replica ? replica.perform(work, this) : work.run(this);
    }

    /// Tells a listener, in place of any earlier one, the nanoseconds of each sync of commits. It
    /// runs on the writing thread, and must neither block nor throw.
    public void timeSyncs(LongConsumer nanos) {
        parts.log().timeSyncs(new SyncTimer(ports.clock(), nanos));
    }

    /// Returns the calls that list changes and take them back.
    public PastCalls past() {
        return new PastCalls(this);
    }

    /// Waits for what this thread has asked for before, and returns the name as the store keeps it.
    public String afterOwn(String call, String author) {
        transactor.refuseInTransaction(call);
        Transaction nothing = Transaction.of().by(author);
        intake.commit(nothing);
        return nothing.author();
    }

    /// Like `Store.trimTo`, without waiting, on behalf of a caller.
    public CompletableFuture<Void> trimToAsync(long revision, Caller caller) {
        transactor.refuseInTransaction("a trim");
        return intake.trimToAsync(revision, caller);
    }

    /// The revision below which callers have said that they need no history, or the oldest readable
    /// one if that is higher; 0 if the store was never compacted or trimmed. Never blocks, so a
    /// replica may not have the newest.
    public long compactedRevision() {
        return parts.state().compactedRevision();
    }

    /// Raises the [#compactedRevision()], as the `Compact` of etcd does. This takes no revision,
    /// and changes no read. The store trims what is below it when that is older than
    /// `TrimSettings.compactedHistory`, but keeps the revision just before it. When space is
    /// short, it trims earlier, and at last that revision too.
    ///
    /// The future fails with a `RevisionException` when the revision is above the newest one, or
    /// not above the compacted one.
    public CompletableFuture<Void> compactAsync(long revision, Caller caller) {
        transactor.refuseInTransaction("a trim");
        return intake.changeAsync(new TrimChange.Compact(revision), caller);
    }

    /// Brings `Features.ETCD_SETUP` into use, for a server that is about to store what needs it.
    public void useEtcdSetup() {
        intake.advanceTo(0);
    }

    /// Looks up the version of a key that a view sees, using only what is in memory. Never blocks
    /// on disk.
    ///
    /// @throws RevisionException when the view's revision cannot be read
    public Lookup tryGet(Key key, View view) {
        return tryGet(key, view, Freshness.NEWEST);
    }

    /// Like [#tryGet(Key, View)], but a replica asks no other node if it [#canAnswer] by itself.
    public Lookup tryGet(Key key, View view, Freshness wanted) {
        beginRead(view, "tryGet");
        ReadPath reads = parts.reads();
        if (reads.canAnswer(view, wanted)) {
            return reads.tryGetHere(key, view);
        }
        return new Lookup.Unconfirmed(parts.callers()
                .given(parts.writer(), parts.replicator().barrier().thenApply(_ -> reads.tryGetHere(key, view))));
    }

    /// Runs reads for a caller who has passed a `Store.barrier`. They see what this node has, and
    /// wait for no other node. Without that barrier, a replica may show them the past.
    public <T> T locally(Supplier<T> reads) {
        return parts.replicator().locally(reads);
    }

    /// Whether this store has the revision of a view, and knows that it is as fresh as a reader
    /// wants. The reader then needs no `Store.barrier` before it reads [#locally]. Never blocks.
    public boolean canAnswer(View view, Freshness wanted) {
        return parts.reads().canAnswer(view, wanted);
    }

    /// Whether the store has no stored settings that the options of its start could overrule: it
    /// was never written or configured, or has just been converted from a format without them.
    public boolean isNew() {
        return isConverted || (openedWithoutEntries && parts.state().revision() == 1);
    }

    public void noteConverted() {
        isConverted = true;
    }

    /// Whether this is the store of a node in a cluster.
    public boolean isReplica() {
        return !parts.replicator().isCurrent();
    }

    /// Like `Store.watch`, for a reader that polls without waiting.
    public StoreWatch watch(WatchQuery request) {
        return watch(request, () -> {});
    }

    /// Begins to watch keys, and calls `signal` when there is something to read.
    ///
    /// @param signal is called when there are events again after a batch whose `more()`
    ///     was false, and when the store fails or is closed. It may also be called without need,
    ///     and before this method returns. It must be quick, because it runs on a thread of the
    ///     store, or on the one that commits
    /// @throws RevisionException as for `Store.watch`
    public StoreWatch watch(WatchQuery request, Runnable signal) {
        beginAlone("a watch");
        return StoreWatch.begin(parts, request, signal);
    }

    /// Describes, in a sentence for a log, what was left out at the end of the journal when the
    /// store was opened; empty when there was nothing. The files cannot tell a write that was cut
    /// short from one that was damaged later. If an acknowledged write is missing, this helps to
    /// find out why.
    public Optional<String> leftOut() {
        return parts.journal()
                .cutTail()
                .map(cut -> cut.file() + ": left out " + cut.bytes() + " bytes from byte " + cut.offset()
                        + " on, which are not whole frames: a write that was not finished when the store ended, or"
                        + " damage to one of the last before that");
    }

    /// The scrub, which searches for damaged files.
    public Scrub scrub() {
        return scrub;
    }

    /// Returns the files of the store as they are now. They are kept until the image is closed.
    /// If the newest changes are damaged in the journal, they first go from memory to a table.
    ///
    /// @throws dev.longboat.api.CorruptionException when a file that all copies need cannot be read
    public Image image() {
        beginAlone("an image of the files");
        return StoreImage.forBackup(this, Optional.empty());
    }

    public void beginAlone(String call) {
        transactor.refuseInTransaction(call);
        checkOpen();
    }

    /// Begins a read that may look at the past from inside a transaction, but cannot join it.
    public void beginRead(View view, String call) {
        if (view.revision() == 0) {
            transactor.refuseInTransaction(call);
        }
        checkOpen();
    }

    /// Begins a call. It must see the changes that a map of this thread has not committed yet.
    public void checkOpen() {
        transactor.beforeUse();
        if (closed.get()) {
            throw new StoreClosedException("the store is closed");
        }
    }

    /// Reads something from what a site knows of its keys.
    @FunctionalInterface
    public interface SiteReading<T> {
        T from(SiteKeyHistory history) throws IOException;
    }

    /// Reads what a site knows of its keys. May block on disk.
    public <T> T readSite(SiteReading<T> reading) {
        try (ReadState read = parts.reads().beginApplied()) {
            return reading.from(SiteKeyHistory.of(read, 0, parts.values()));
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Refuses all later calls, and returns whether they were accepted until now.
    public boolean markClosed() {
        return closed.compareAndSet(false, true);
    }
}
