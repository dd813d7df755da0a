package dev.longboat.engine;

import dev.longboat.api.StoreSettings;
import dev.longboat.backup.internal.UrlPaths;
import dev.longboat.disk.Ballast;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.base.NumbersFile;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Uptime;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.base.WriteBudget;
import dev.longboat.engine.internal.check.EndRecorder;
import dev.longboat.engine.internal.check.MissingCommits;
import dev.longboat.engine.internal.check.OlderFormat;
import dev.longboat.engine.internal.check.SalvageAdvice;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.commit.Background;
import dev.longboat.engine.internal.commit.CallerDriver;
import dev.longboat.engine.internal.commit.ClockMonitor;
import dev.longboat.engine.internal.commit.CommitParts;
import dev.longboat.engine.internal.commit.Committer;
import dev.longboat.engine.internal.commit.Compressor;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.commit.InlineWriter;
import dev.longboat.engine.internal.commit.MemtableLimit;
import dev.longboat.engine.internal.commit.Prefetcher;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.commit.SoloReplicator;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.commit.WriterDriver;
import dev.longboat.engine.internal.compaction.Ageing;
import dev.longboat.engine.internal.compaction.AgeingClock;
import dev.longboat.engine.internal.compaction.BackgroundDriver;
import dev.longboat.engine.internal.compaction.CompactionTally;
import dev.longboat.engine.internal.compaction.Compactor;
import dev.longboat.engine.internal.compaction.EagerMerges;
import dev.longboat.engine.internal.compaction.EarlySeal;
import dev.longboat.engine.internal.compaction.Evacuation;
import dev.longboat.engine.internal.compaction.Flush;
import dev.longboat.engine.internal.compaction.InlineBackground;
import dev.longboat.engine.internal.compaction.LongHistories;
import dev.longboat.engine.internal.compaction.PassedTables;
import dev.longboat.engine.internal.compaction.ReclaimParts;
import dev.longboat.engine.internal.compaction.Reclaimer;
import dev.longboat.engine.internal.compaction.SegmentCollector;
import dev.longboat.engine.internal.compaction.WriteBursts;
import dev.longboat.engine.internal.core.OpenStore;
import dev.longboat.engine.internal.core.ReplicaWriter;
import dev.longboat.engine.internal.lease.Lessor;
import dev.longboat.engine.internal.lease.LessorDriver;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.ReaderDriver;
import dev.longboat.engine.internal.lsm.ReleasedTables;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TablePreload;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.ClockCheck;
import dev.longboat.engine.internal.read.IndexPreload;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.engine.internal.repair.WantedPieces;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.space.LiveBytes;
import dev.longboat.engine.internal.space.Quota;
import dev.longboat.engine.internal.space.Shortage;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.journal.CutTail;
import dev.longboat.journal.FoundEnd;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameVisitor;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Compressions;
import dev.longboat.table.BlockCache;
import dev.longboat.table.SlabCache;
import dev.longboat.upgrade.Upgrade;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Opens a store from the files in its directory. The manifest says which files are live, tables
/// are opened by their footers, and the journal is replayed from where the tables end. Nothing on
/// disk is changed before all of this has been found good (E7). After a crash in the middle, every
/// step can be repeated.
///
/// Confined to the opening thread.
final class StoreOpening implements FrameVisitor {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private final Deque<Closeable> opened = new ArrayDeque<>();
    private final StorePorts ports;
    private final StoreOptions options;
    private final Compressor compressor;
    private final DataDirectory directory;
    private final Disk disk;
    private final UUID id;
    private final Clock clock;
    private final Ballast ballast;
    private final MemoryBudget budget;
    private final SegmentPins pins = new SegmentPins();
    private final Replicator replicator;
    private final AppliedState state;
    private final EntryLog log;
    private final ValueReader values;
    private final Manifest manifest;
    private final ReleasedTables released;
    private final TableFiles files;
    private final SlabCache valueCache;
    private final BlockCache blockCache;

    /// The tables in which the opening has passed over damaged leases or authors.
    private final Map<String, IOException> passedOver = new TreeMap<>();

    /// The segments to which the tables point.
    private final Set<Integer> valueSegments = new HashSet<>();

    private long replayedBytes;

    /// The loss that the options have accepted.
    private Optional<MissingCommits.ShortJournal> shortJournal = Optional.empty();

    private boolean hasJumped;
    private final boolean isConverted;

    private StoreOpening(
            DataDirectory directory,
            StorePorts ports,
            StoreOptions options,
            Compressions compressions,
            Replicator replicator)
            throws IOException {
        this.directory = owned(directory);
        this.disk = directory.disk();
        this.id = directory.identity().store();
        this.clock = ports.clock();
        this.replicator = replicator;
        this.ports = ports;
        this.options = options;
        this.ballast = new Ballast(disk, options.ballastBytes());
        this.budget = new MemoryBudget(options.memoryBytes());
        try {
            MissingCommits.checkManifest(disk);
            isConverted = upgrade(id, ports, options, OlderFormat::log);
            manifest = owned(Manifest.open(disk, id));
            checkKind();
            valueCache = owned(new SlabCache(ports.isInMemory() ? 0 : budget.valueCacheBytes()));
            blockCache = owned(new BlockCache(budget.blockCacheBytes(), budget.filterBytes(), valueCache));
            values = new ValueReader(valueCache, SlabCache.ENTRY_BYTES_MAX, compressions);
            released = new ReleasedTables(ports.threads());
            files = new TableFiles(
                    disk,
                    id,
                    blockCache,
                    values,
                    pins,
                    options.tables(),
                    released,
                    manifest.state().nextTable());
            files.reportTo((file, failure, _) -> passedOver.put(file, failure));
            List<LiveTable> tables = new ArrayList<>();
            for (ManifestState.TableEntry entry : manifest.state().tables()) {
                LiveTable table = files.open(entry);
                owned(table.table());
                tables.add(table);
                valueSegments.addAll(table.table().summary().bytesPerSegment().keySet());
            }
            state = new AppliedState(manifest.state(), tables, values, pins, options);
            log = new EntryLog(state, pins, manifest, options.extentBytes());
            compressor = new Compressor(state::settings, compressions, options.compressedValueBytesMin());
        } catch (IOException | RuntimeException e) {
            closeAll();
            throw e;
        }
    }

    static Store open(Path root, StoreOptions options) {
        UrlPaths.refuse(root);
        return open(
                root.toString(),
                () -> DataDirectory.open(root),
                directory -> new StorePorts(directory.disk(), Clock.system(), Randomness.system(), true),
                options,
                new SoloReplicator());
    }

    static Store open(StorePorts ports, StoreOptions options, Replicator replicator) {
        return open(
                ports.disk().toString(),
                () -> DataDirectory.open(ports.disk(), ports.clock(), ports.randomness()),
                _ -> ports,
                options,
                replicator);
    }

    /// Opens a data directory.
    private interface Directories {
        DataDirectory open() throws IOException;
    }

    /// Opens the store. Begins again once if a full disk has cost the ballast, and once after a
    /// jump of the revision.
    private static Store open(
            String name,
            Directories directories,
            Function<DataDirectory, StorePorts> ports,
            StoreOptions options,
            Replicator replicator) {
        Compressions compressions = new Compressions();
        options.settings(StoreSettings.defaults()).compression().ifPresent(compressions::named);
        try {
            boolean withBallast = true;
            while (true) {
                DataDirectory directory = directories.open();
                StoreOpening opening =
                        new StoreOpening(directory, ports.apply(directory), options, compressions, replicator);
                Optional<Store> store = opening.open(withBallast);
                if (store.isPresent()) {
                    if (opening.isConverted) {
                        store.get().core().noteConverted();
                    }
                    return WishedSettings.grant(store.get(), options);
                }
                withBallast = withBallast && opening.hasJumped;
            }
        } catch (IOException e) {
            // The directory of a failed restore is removed, and a node is repaired by the others.
            boolean maySalvage = replicator instanceof SoloReplicator && !options.equals(StoreRestore.OPTIONS);
            throw maySalvage ? SalvageAdvice.ofOpen(e, name) : Failures.ofOpen(e);
        }
    }

    /// Replays the journal and puts the store together.
    ///
    /// @return empty when the ballast has been given up, or the revision has jumped
    private Optional<Store> open(boolean withBallast) throws IOException {
        try {
            Position from = manifest.state().applied().position();
            Journal journal =
                    owned(Journal.open(disk, ports.randomness(), id, manifest, from, options.journal(), this));
            if (log.lastIndex() == state.index()) { // Otherwise an entry may still bring the horizon.
                missingCommits().checkHorizon(state.reach().horizon());
            }
            if (replicator instanceof ReplicaWriter) {
                manifest.require(ManifestState.REPLICATED);
            }
            values.attach(journal, state);
            log.attach(journal);
            files.deleteOrphans(manifest.state().tables());
            if (shortJournal.isPresent()) {
                jump(journal, shortJournal.get());
                closeAll();
                return Optional.empty();
            }
            long found = state.revision(); // Leases can end as soon as the parts are wired.
            return Optional.of(new Store(wire(journal), found, compressor, options, ports));
        } catch (DiskFullException e) {
            try {
                if (withBallast && ballast.release()) {
                    return Optional.empty();
                }
            } finally {
                closeAll();
            }
            throw e;
        } catch (IOException | RuntimeException e) {
            closeAll();
            throw e;
        }
    }

    /// Makes sure that a replica is not opened alone, which would commit whatever it holds.
    private void checkKind() throws ForeignFormatException {
        if ((manifest.state().features() & ManifestState.REPLICATED) != 0 && !(replicator instanceof ReplicaWriter)) {
            throw new ForeignFormatException(disk + " holds one replica of several: it cannot be opened alone");
        }
    }

    private MissingCommits missingCommits() {
        return new MissingCommits(disk, id, manifest.state());
    }

    @Override
    public void beforeAnyChange(FoundEnd end) throws IOException {
        if (replicator instanceof SoloReplicator) {
            shortJournal = missingCommits().find(state.applied(end.position()), end);
            if (shortJournal.isPresent() && !options.acceptShortJournal()) {
                throw shortJournal.get().refusal();
            }
            if (!options.acceptShortJournal()) {
                missingCommits().checkValues(valueSegments);
            }
        }
    }

    /// Brings all rows into tables, and moves the revision beyond those that were lost. No entry
    /// or marker is written, so after a crash before the last edit the loss is found again.
    private void jump(Journal journal, MissingCommits.ShortJournal lost) throws IOException {
        Applied reached = state.applied(journal.durable());
        ManifestState live = manifest.state().reaching(reached);
        if (!state.active().isEmpty()) {
            ManifestState.TableEntry table = Flush.write(new Memtable.Sealed(state.active(), reached), files);
            live = live.after(new ManifestEdit.Flushed(table, reached));
        }
        long resumed = lost.revision() + StoreRestore.bumpBeyondAll(lost.revision(), clock, ports.randomness());
        manifest.append(new ManifestEdit.Whole(live.movedOn(resumed - reached.revision(), clock.wallMillis())));
        hasJumped = true;
        LOGGER.log(
                System.Logger.Level.WARNING,
                JournalFiles.nameOf(lost.end().segment()) + ": " + lost.problem()
                        + ". As asked, the store goes on without them, at revision " + resumed);
    }

    /// Replays one frame.
    @Override
    public void frame(FrameHead head, Position payloadAt, int generation, ByteBuffer payload) throws IOException {
        replayedBytes += payload.remaining();
        try {
            switch (head.type()) {
                case MAP -> log.foundMap(payloadAt, generation, payload);
                case CHUNK -> log.foundChunk(payload);
                case TRUNCATION -> log.foundTruncation(head.index(), payloadAt);
                case ENTRY -> {
                    if (log.found(head, payloadAt, generation, payload)) {
                        replicator.found(log);
                    }
                }
                case EXTENT, MARK -> {}
            }
        } catch (IllegalArgumentException e) {
            throw payloadAt.damaged(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void beforeDamagedEndIsCut(CutTail end) throws IOException {
        replicator.beforeDamagedEndIsCut(end.file() + " ends with a damaged frame at byte " + end.offset());
    }

    private OpenStore wire(Journal journal) throws IOException {
        WriteBudget writeBudget = new WriteBudget();
        CallerDriver callers = new CallerDriver(ports.threads(), options.callbacksBlock(), writeBudget);
        StoreHealth health = new StoreHealth(callers, state.feed()::wakeAll);
        directory.onLoss(health::fail);
        Quota quota = new Quota(options.quotaBytes(), new LiveBytes(manifest, journal), clock);
        LongSupplier tableBytes =
                () -> manifest.state().tableBytes() + 2 * state.active().tableBytes();
        SpaceGuard space =
                SpaceGuard.open(disk, clock, ballast, quota, tableBytes, replicator instanceof ReplicaWriter);
        MemtableLimit limit =
                new MemtableLimit(log, state, manifest, options, options.isRowsMaxSet(), budget, replayedBytes);
        CommitClock commits = new CommitClock(clock);
        Uptime uptime = new Uptime(clock, log.lastIndex());
        Shortage shortage = new Shortage(space, state, clock);
        space.explainBy(shortage::explain);
        Committer committer = new Committer(new CommitParts(
                log, replicator, state, values, pins, commits, uptime, health, limit, space, shortage, options));
        Writer writer = writer(committer, health, writeBudget);
        ClockMonitor monitor = new ClockMonitor(state, commits, writer, replicator);
        CompactionTally compactions = new CompactionTally();
        DamagedFiles damaged = new DamagedFiles(manifest, writer, clock);
        TablePreload preload = new TablePreload(state, blockCache);
        Flush flush = new Flush(state, manifest, files, preload, space, options.tableBytesMax());
        SegmentCollector collector = new SegmentCollector(
                manifest, journal, pins, clock, options.collectBelowPercent(), options.extentBytes());
        EarlySeal seal = new EarlySeal(state, log, manifest, writer, clock);
        ReclaimParts reclaiming = new ReclaimParts(
                state, manifest, disk, pins, collector, seal, space, damaged, writer, replicator, clock);
        boolean serves = !options.equals(StoreRestore.OPTIONS);
        Reclaimer reclaimer = new Reclaimer(reclaiming, shortage, wireRepair(reclaiming, journal), serves);
        NumbersFile doubts = new NumbersFile(disk, NumbersFile.AGEING);
        AgeingClock ages = new AgeingClock(state, commits, Optional.of(doubts).filter(_ -> serves));
        Compactor compactor = new Compactor(
                state,
                manifest,
                files,
                preload,
                values,
                collector,
                damaged,
                new PassedTables(damaged, clock),
                writer,
                space,
                options,
                compactions,
                new Ageing(state, writer, commits, ages, monitor::step),
                seal,
                new EagerMerges(state, clock),
                new WriteBursts(clock, state.totals(), !options.isFanInSet()),
                new LongHistories(options, clock),
                reclaimer,
                ports.randomness().nextLong());
        Background background = ports.threads()
                ? new BackgroundDriver(flush, compactor, valueCache, clock, health, options.compactionBytesPerSecond())
                : new InlineBackground(flush, compactor, health);
        var _ = health.failure().thenRun(() -> health.asException().ifPresent(reclaimer::end));
        limit.attach(background);
        space.onRoom(background::wake, reclaimer::hasWork);
        monitor.step();
        if (background instanceof BackgroundDriver driver) {
            driver.start();
        }
        if (writer instanceof WriterDriver driver) {
            driver.start();
        }
        Lessor lessor = new Lessor(clock, uptime, state.leases(), writer);
        state.leases().attach(lessor);
        lessor.restart();
        if (writer instanceof WriterDriver) {
            lessor.endOverdue();
        }
        Optional<LessorDriver> lessorDriver =
                writer instanceof WriterDriver ? Optional.of(new LessorDriver(lessor, health)) : Optional.empty();
        lessorDriver.ifPresent(LessorDriver::start);
        Optional<ExecutorService> readers = ports.threads() ? Optional.of(ReaderDriver.start()) : Optional.empty();
        Prefetcher prefetcher =
                new Prefetcher(state, readers.<Executor>map(each -> each).orElse(_ -> {}));
        readers.ifPresent(state::acceptHelp);
        readers.filter(_ -> !ports.isInMemory()).ifPresent(preload::runSoon);
        ReadPath reads = new ReadPath(state, values, space, replicator, damaged, new ClockCheck(state, commits));
        return new OpenStore(
                directory,
                manifest,
                journal,
                state,
                reads,
                values,
                pins,
                compactions,
                damaged,
                valueCache,
                blockCache,
                released,
                health,
                space,
                reclaimer,
                background,
                writer,
                replicator,
                log,
                writeBudget,
                callers,
                lessor,
                lessorDriver,
                prefetcher,
                preload,
                ports.threads() ? Optional.of(startIndexPreload(reads, health)) : Optional.empty(),
                replicator instanceof SoloReplicator
                        ? Optional.of(startEndRecorder(journal, health))
                        : Optional.empty(),
                readers,
                options.extentBytes(),
                options.leasesHeldMax());
    }

    private EndRecorder startEndRecorder(Journal journal, StoreHealth health) {
        EndRecorder recorder = new EndRecorder(directory, journal, state, health);
        recorder.record();
        if (ports.threads()) {
            recorder.start(clock);
        }
        return recorder;
    }

    private WorkerDriver startIndexPreload(ReadPath reads, StoreHealth health) {
        IndexPreload work = new IndexPreload(reads);
        WorkerDriver driver = new WorkerDriver(
                "store-index", work, clock, health, () -> {}, IndexPreload.EVERY_MILLIS, Long.MAX_VALUE);
        driver.start();
        return driver;
    }

    /// Lets reads report damage, and a replica repair it.
    private Optional<Evacuation> wireRepair(ReclaimParts parts, Journal journal) throws IOException {
        DamagedFiles damaged = parts.damaged();
        files.reportTo(damaged);
        passedOver.forEach((file, failure) -> damaged.note(file, failure, "leases or the names of authors"));
        if (!(replicator instanceof ReplicaWriter replica)) {
            values.reportTo(damaged, Optional.empty());
            String keys = "those whose values lie there; a scrub names them";
            missingCommits()
                    .shortSegments()
                    .forEach((segment, failure) -> damaged.note(JournalFiles.nameOf(segment), failure, keys));
            return Optional.empty();
        }
        WantedPieces wanted = new WantedPieces(replica.repairWaits(), values.replacements());
        values.reportTo(damaged, Optional.of(wanted));
        Evacuation evacuation = new Evacuation(parts, values.replacements(), wanted);
        ReplicaDamage damage = new ReplicaDamage(
                new StoreFiles(directory, manifest, journal, state, damaged), values, log, wanted, evacuation);
        damage.load(passedOver.keySet());
        replica.repairWaits().attach(damage);
        return Optional.of(evacuation);
    }

    private Writer writer(Committer committer, StoreHealth health, WriteBudget writeBudget) {
        if (replicator instanceof ReplicaWriter replica) {
            return replica.attach(committer, state, health, writeBudget);
        }
        return ports.threads()
                ? new WriterDriver(committer, health, writeBudget, clock)
                : new InlineWriter(committer, health, writeBudget, clock);
    }

    /// Remembers to close a part if the opening fails.
    private <T extends Closeable> T owned(T part) {
        opened.push(part);
        return part;
    }

    private void closeAll() throws IOException {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    /// Upgrades the store on the disk of the ports, if it has an older format. The caller holds its
    /// lock.
    static boolean upgrade(UUID store, StorePorts ports, StoreOptions options, Consumer<String> progress)
            throws IOException {
        return Upgrade.runIfNeeded(
                ports.disk(),
                store,
                new Upgrade.Options(options.journal(), options.tables(), ports.clock(), ports.randomness(), progress));
    }
}
