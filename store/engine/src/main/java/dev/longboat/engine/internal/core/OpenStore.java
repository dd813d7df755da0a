package dev.longboat.engine.internal.core;

import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.base.WriteBudget;
import dev.longboat.engine.internal.check.EndRecorder;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.commit.Background;
import dev.longboat.engine.internal.commit.CallerDriver;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.commit.Prefetcher;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.compaction.CompactionTally;
import dev.longboat.engine.internal.compaction.Reclaimer;
import dev.longboat.engine.internal.lease.Lessor;
import dev.longboat.engine.internal.lease.LessorDriver;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.ReleasedTables;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TablePreload;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.UploadPins;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalStatistics;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.BlockCache;
import dev.longboat.table.CacheStatistics;
import dev.longboat.table.SlabCache;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;

/// The parts of a store that is open, wired by `StoreOpening`. The layers never see it: each of
/// their types is given only the parts that it uses. Safe for concurrent use. Lifetime: owns all of
/// them.
public record OpenStore(
        DataDirectory directory,
        Manifest manifest,
        Journal journal,
        AppliedState state,
        ReadPath reads,
        ValueReader values,
        SegmentPins pins,
        CompactionTally compactions,
        DamagedFiles damaged,
        SlabCache valueCache,
        BlockCache blockCache,
        ReleasedTables released,
        StoreHealth health,
        SpaceGuard space,
        Reclaimer reclaimer,
        Background background,
        Writer writer,
        Replicator replicator,
        EntryLog log,
        WriteBudget writeBudget,
        CallerDriver callers,
        Lessor lessor,
        Optional<LessorDriver> lessorDriver,
        Prefetcher prefetcher,
        TablePreload preload,
        Optional<WorkerDriver> indexPreload,
        Optional<EndRecorder> endRecorder,
        Optional<ExecutorService> readers,
        int extentBytes,
        int leasesHeldMax) {
    /// Whether every node can keep notes, as far as this one knows.
    public boolean keepsNotes() {
        return replicator.mayUse(Features.NOTES, log);
    }

    /// Has the leader answer a question. A store that runs alone is its own leader.
    <T> CompletableFuture<T> ask(Request.FromMemory<T> question) {
        return replicator instanceof ReplicaWriter replica ? replica.ask(question) : question.answer(this);
    }

    /// Returns the parts that a scrub needs.
    public StoreFiles files() {
        return new StoreFiles(directory, manifest, journal, state, damaged);
    }

    /// Flushes everything that has been applied to tables, and records this durably, so that no
    /// start replays what is in the journal now. An open draft is given up. Blocks until this is
    /// done.
    ///
    /// @throws DiskFullException when there is no room for it
    public void settle() throws DiskFullException {
        writer.checkMayWait();
        boolean isDone;
        do {
            CompletableFuture<Position> sealed = new CompletableFuture<>();
            writer.proposeOwn(Proposal.Seal.endingDraft(sealed));
            Position applied = Threads.join(sealed);
            BooleanSupplier reached =
                    () -> manifest.state().applied().position().compareTo(applied) >= 0;
            background.await(() -> reached.getAsBoolean() || state.sealedCount() == 0);
            health.check();
            isDone = reached.getAsBoolean();
        } while (!isDone);
    }

    /// Does what `Store.flush` says.
    public void flush() throws IOException {
        state.seal(journal.durable());
        background.wake();
        health.check();
        if (state.sealedCount() > 0) {
            throw new IOException("memtables could not be flushed");
        }
    }

    /// Changes the settings of the store, and waits until that is durable.
    public void configure(StoreSettings settings) {
        writer.checkMayWait();
        CompletableFuture<Void> done = new CompletableFuture<>();
        writer.proposeOwn(new Proposal.Configure(settings, done));
        writer.await(done);
    }

    /// Returns the pins that keep the pieces of an upload that begins now.
    public UploadPins pinUpload() {
        return new UploadPins(pins, () -> journal.durable().segment());
    }

    /// Does what `Store.renew` says.
    public Optional<Duration> awaitRenewal(long lease) {
        CompletableFuture<Optional<Duration>> renewed = ask(new Request.Renew(lease, LeaseRights.ALL));
        if (!renewed.isDone()) {
            writer.checkMayWait();
        }
        return writer.await(renewed);
    }

    /// Renews a lease on this node, if the rights allow it.
    CompletableFuture<Optional<Duration>> renew(long lease, LeaseRights rights) {
        boolean isAllowed = state.leases().find(lease).filter(rights::mayUse).isPresent();
        return isAllowed ? lessor.renew(lease) : CompletableFuture.completedFuture(Optional.empty());
    }

    public Optional<LeaseStatus> lease(long id) {
        return state.leases().find(id).map(this::status);
    }

    public List<LeaseStatus> leases(long after, int limit) {
        return state.leases().page(after, limit).stream().map(this::status).toList();
    }

    private LeaseStatus status(Lease lease) {
        return new LeaseStatus(lease, Duration.ofMillis(lessor.remainingMillis(lease)));
    }

    public StoreStatistics statistics() {
        ManifestState files = manifest.state();
        JournalStatistics journalled = journal.statistics();
        CacheStatistics hot = valueCache.statistics();
        CacheStatistics blocks = blockCache.statistics();
        long segmentBytes =
                files.segments().stream().mapToLong(ChainedSegment::end).sum()
                        + journal.durable().offset();
        return new StoreStatistics(
                state.revision(),
                Math.max(1, state.reach().horizon()),
                state.keys(),
                segmentBytes,
                files.tableBytes(),
                files.tables().size(),
                memtableBytes(),
                journalled.syncs(),
                journalled.batches(),
                journalled.payloadBytes(),
                journalled.paddingBytes(),
                hot.hits(),
                hot.misses(),
                blocks.hits(),
                blocks.misses(),
                hot.bytes() + blocks.bytes(),
                compactions.compactions(),
                compactions.bytesRead(),
                compactions.bytesWritten(),
                compactions.rowsForgotten(),
                state.leases().count(),
                Math.min(state.settings().leasesMax(), replicator.leasesHeldMax(leasesHeldMax)),
                damaged.list().size(),
                space.statistics());
    }

    private long memtableBytes() {
        TableSet set = state.hold();
        try {
            return set.active().bytes()
                    + set.sealed().stream()
                            .mapToLong(each -> each.rows().bytes())
                            .sum();
        } finally {
            state.release(set);
        }
    }

    /// Commits what has been accepted, and refuses further changes. Images can still be taken.
    public void endWrites() {
        lessorDriver.ifPresent(LessorDriver::close);
        lessor.close();
        background.stopCompacting();
        writer.drain();
    }

    /// Closes the parts in the order in which work flows: first the ending of leases, then reading
    /// ahead, compaction, proposals and flushes, and last the files.
    ///
    /// @throws IOException when a file fails, unless the store had reported a failure before
    public void close() throws IOException {
        boolean hadFailed = health.hasFailed();
        lessorDriver.ifPresent(LessorDriver::close);
        lessor.close();
        preload.stop();
        indexPreload.ifPresent(WorkerDriver::close);
        readers.ifPresent(ExecutorService::close);
        background.stopCompacting();
        reclaimer.end(new StoreClosedException("the store is closed"));
        writer.close();
        background.close();
        endRecorder.ifPresent(EndRecorder::close);
        damaged.close();
        try (DataDirectory _ = directory;
                SlabCache _ = valueCache;
                BlockCache _ = blockCache;
                Manifest _ = manifest;
                Journal _ = journal;
                ReleasedTables _ = released) {
            values.close();
            state.close();
            state.feed().wakeAll();
        } catch (IOException e) {
            if (!hadFailed) {
                throw e;
            }
        }
    }
}
