package dev.longboat.cli.source;

import dev.longboat.api.BackupException;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.PointInTime;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.MomentLostException;
import dev.longboat.backup.internal.StagedDirectory;
import dev.longboat.cli.output.ByteCount;
import dev.longboat.client.Progress;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One of Longboat's backups, copied to a [ScratchDisk] and opened as a store. Its clock stands
/// still, so that no lease ends and no history is trimmed while it is read. Confined to the main
/// thread.
public final class StoreBackup implements Backup {
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(64 << 20)
            .ballastBytes(0)
            .closingFlushBytesMin(Long.MAX_VALUE)
            .build();

    /// The space for what the store writes when it is opened.
    private static final long SPARE_BYTES = 16 << 20;

    /// As the longest value to return, this leaves all of them out.
    private static final long NO_VALUES = -1;

    private static final int PAGE_BYTES_MAX = 4 << 20;

    private final ScratchDisk disk;
    private final Store store;
    private final Instant taken;

    record StoppedClock(long wallMillis, long monotonicNanos) implements Clock {}

    StoreBackup(ScratchDisk disk, Store store, Instant taken) {
        this.disk = disk;
        this.store = store;
        this.taken = taken;
    }

    /// Copies a backup, checks every checksum, and upgrades the copy if its format is older.
    ///
    /// @param directory on whose file system the copy lies
    public static StoreBackup open(FinishedBackup backup, Path directory, Progress progress) {
        BackupCatalogue catalogue = backup.catalogue();
        long bytes = catalogue.bytes();
        ScratchDisk disk = new ScratchDisk(directory, written -> {
            if (written < bytes) {
                progress.moved(written, bytes);
            }
        });
        try {
            requireDirectory(directory);
            requireSpace(disk, bytes + (StoreVerifier.isOlderFormat(backup) ? Upgrade.bytesNeeded(bytes) : 0));
            StagedDirectory staged = StagedDirectory.begin(disk, "backup");
            backup.copyTo(staged);
            Clock clock = new StoppedClock(catalogue.takenMillis(), 0);
            Store store = openCopy(staged.disk(), clock);
            long revision = store.revision();
            if (revision != catalogue.revision()) {
                store.close();
                throw new DamagedFileException(
                        "CATALOGUE",
                        0,
                        "it names revision " + catalogue.revision() + ", but its files have " + revision);
            }
            return new StoreBackup(disk, store, Instant.ofEpochMilli(catalogue.takenMillis()));
        } catch (IOException e) {
            disk.close();
            throw FinishedBackup.failure(e);
        } catch (RuntimeException e) {
            disk.close();
            throw e;
        }
    }

    static Store openCopy(Disk copy, Clock stopped) {
        Store store = Store.open(new StorePorts(copy, stopped, Randomness.system(), false), OPTIONS);
        store.core().parts().background().postponeMerges();
        return store;
    }

    static void requireDirectory(Path directory) {
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new BackupException("no temporary copy of the backup can be made in " + directory
                    + "; set TMPDIR to another directory");
        }
    }

    static void requireSpace(ScratchDisk disk, long bytes) throws IOException {
        long free = disk.usableBytes();
        if (free < bytes + SPARE_BYTES) {
            throw new ResourceExhaustedException(
                    ResourceExhaustedException.Reason.DISK_FULL,
                    "a temporary copy of the backup needs " + ByteCount.of(bytes + SPARE_BYTES) + ", and " + disk
                            + " has " + ByteCount.of(free) + " free; set TMPDIR to a directory with more space");
        }
    }

    /// Makes sure that the backup knows what some keys were at a revision. A plain read would take
    /// a key that was purged afterwards for one that did not exist. Prefixes below their horizon
    /// are passed over, because every read of them is refused anyway.
    ///
    /// @throws BackupException with the cause by which a `BackupReader` looks for an earlier backup
    public void requireWhole(KeyRange keys, long revision) {
        if (!keptAt(keys, revision).stream().allMatch(part -> isWhole(part, revision))) {
            throw new BackupException(
                    "the backup cannot tell what all of these keys were at that moment: versions were purged, forgotten or damaged before it was taken",
                    new MomentLostException(revision));
        }
    }

    /// Whether the backup knows what some keys were at a revision.
    ///
    /// @throws RevisionException when that revision cannot be read at all
    public boolean isWhole(KeyRange keys, long revision) {
        long lost = revision == revision() ? 0 : leftAloneByRevert(keys, revision);
        if (lost > 0) {
            try (Stream<KeyValue> then =
                    range(RangeQuery.of(keys).in(View.at(revision)).withoutValues())) {
                lost -= then.filter(pair -> pair.version().lease() != 0)
                        .mapToLong(pair -> leftAloneByRevert(KeyRange.only(pair.key()), revision))
                        .sum();
            } catch (RevisionException _) {
                // A version is forgotten, which the refusal says too.
            }
        }
        return lost <= 0;
    }

    /// A revert leaves a key alone if its old version is lost, or had a lease.
    private long leftAloneByRevert(KeyRange keys, long revision) {
        return store.foreseeRevert(keys, revision).unknown();
    }

    @Override
    public Optional<String> storeId() {
        return Optional.of(store.id().toString().replace("-", ""));
    }

    @Override
    public long revision() {
        return store.revision();
    }

    @Override
    public long oldestRevision() {
        return store.oldestRevision();
    }

    @Override
    public List<PrefixHorizon> prefixHorizons() {
        return store.prefixHorizons().all();
    }

    @Override
    public Optional<Instant> taken() {
        return Optional.of(taken);
    }

    @Override
    public Map<KeyVersion, Instant> endsElsewhere(List<KeyVersion> versions) {
        Map<KeyVersion, Instant> ends = new HashMap<>();
        versions.forEach(
                it -> SiteStore.endElsewhere(store, it.key(), it.revision()).ifPresent(end -> ends.put(it, end)));
        return ends;
    }

    @Override
    public Optional<Instant> deadline(KeyVersion version) {
        return store.core().timeLeft(version).map(taken::plus);
    }

    @Override
    public Optional<Instant> leaseEnd(KeyVersion version) {
        return store.lease(version.lease())
                .filter(it -> it.lease().holds(version))
                .map(it -> taken.plus(it.remaining()));
    }

    @Override
    public PointInTime findRevision(Instant time) {
        return store.findRevision(time);
    }

    @Override
    public Stream<KeyValue> range(RangeQuery query) {
        return store.range(query).stream()
                .map(pair -> listed(pair, query.keysOnly() ? NO_VALUES : query.valueBytesMax()));
    }

    /// Loads a value or leaves it out, wherever the store has it.
    private static KeyValue listed(KeyValue pair, long valueBytesMax) {
        return pair.version().valueBytes() > valueBytesMax
                ? LeftOutValue.of(pair.version(), pair::value)
                : new KeyValue(pair.version(), Value.wrap(pair.value().bytes()));
    }

    private static KeyEvent listed(KeyEvent event, long valueBytesMax) {
        return event instanceof KeyEvent.Put(KeyValue pair) ? new KeyEvent.Put(listed(pair, valueBytesMax)) : event;
    }

    /// Refuses a key that no store can have.
    private static Key checked(Key given) {
        try {
            return Key.of(given.bytes());
        } catch (InvalidRequestException e) {
            throw new BackupException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public Optional<KeyValue> get(Key key, View view) {
        return store.get(checked(key), view).map(pair -> listed(pair, Long.MAX_VALUE));
    }

    @Override
    public Optional<JobQueue<byte[]>> queue(String name) {
        return Optional.of(store.queue(name, Codec.BYTES));
    }

    @Override
    public Optional<LogPage> log(LogQuery query) {
        return Optional.of(store.log(query));
    }

    @Override
    public HistoryPage history(HistoryQuery query) {
        var _ = checked(query.key());
        HistoryPage whole = store.history(query);
        List<KeyEvent> page = new ArrayList<>();
        long bytes = 0;
        for (KeyEvent event : whole.events()) {
            if (bytes > PAGE_BYTES_MAX) {
                return new HistoryPage(page, true);
            }
            page.add(listed(event, query.keysOnly() ? NO_VALUES : PAGE_BYTES_MAX));
            bytes += event instanceof KeyEvent.Put(KeyValue pair)
                    ? pair.version().valueBytes()
                    : 0;
        }
        return new HistoryPage(page, whole.more());
    }

    @Override
    public Stream<KeyEvent> lastEvents(KeyRange keys) {
        try (Snapshot snapshot = store.snapshot()) {
            EventCursor events = snapshot.events(keys, 0);
            return Stream.generate(events::next)
                    .takeWhile(isThere -> isThere)
                    .map(_ -> {
                        KeyEvent last = listed(events.current(), NO_VALUES);
                        events.skipKey();
                        return last;
                    })
                    .onClose(events::close);
        }
    }

    @Override
    public void close() {
        try (disk) {
            store.close();
        } catch (StoreException _) {
            // The copy is thrown away, so it does not matter whether its last write succeeds.
        }
    }
}
