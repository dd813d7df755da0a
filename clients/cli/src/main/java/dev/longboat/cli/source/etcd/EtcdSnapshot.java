package dev.longboat.cli.source.etcd;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.cli.source.Backup;
import dev.longboat.cli.source.LeftOutValue;
import dev.longboat.cli.source.ScratchDisk;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.FileErrors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// The keys in a snapshot file of etcd, with the history that was not yet compacted. All of the
/// file is checked when it is opened. Safe for concurrent use. Lifetime: owns the file and its
/// index until closed.
public final class EtcdSnapshot implements Backup {
    private static final int PAGE_EVENTS_MAX = 1000;
    private static final long PAGE_BYTES = 8 << 20;

    private final FileChannel channel;
    private final SnapshotFile file;
    private final SnapshotFile.Revisions revisions;
    private final ChangeIndex index;

    private EtcdSnapshot(FileChannel channel, String name, Path scratch, LongConsumer progress) throws IOException {
        this.channel = channel;
        this.file = new SnapshotFile(channel, name);
        try (FileChannel rows = openScratch(scratch)) {
            ChangeIndex.Builder builder = new ChangeIndex.Builder(rows, scratch);
            this.revisions = file.scan(builder::add, progress);
            this.index = builder.build();
        }
    }

    private static FileChannel openScratch(Path directory) {
        try {
            return ScratchDisk.openUnnamed(directory);
        } catch (IOException e) {
            throw ChangeIndex.unwritable(directory, e);
        }
    }

    /// Whether a file begins like a snapshot, or has one packed. A pipe is not looked into.
    public static boolean isAt(Path path) throws IOException {
        try {
            return Files.isRegularFile(path) && (isPlain(path) || PackedSnapshot.isAt(path));
        } catch (DamagedFileException _) {
            return false; // Nothing says that it was meant to be one.
        }
    }

    private static boolean isPlain(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            return BoltFile.isIn(channel);
        }
    }

    /// Checks a file and sorts its keys.
    ///
    /// @param scratch the directory for the index and an unpacked copy, which have no names there
    /// @param progress is told the percentage that is done
    /// @throws CorruptionException when the file is cut off or damaged
    /// @throws BackupException when it cannot be read for another reason
    public static EtcdSnapshot open(Path path, Path scratch, LongConsumer progress) throws IOException {
        boolean isPacked = !isPlain(path) && isAt(path);
        FileChannel channel = isPacked ? openScratch(scratch) : FileChannel.open(path);
        try {
            if (isPacked) {
                PackedFile.walk(path, PackedFile.BYTES_MAX, new PackedSnapshot(path, scratch, channel));
            }
            return new EtcdSnapshot(channel, path.toString(), scratch, progress);
        } catch (IOException e) {
            channel.close();
            throw failure(e);
        } catch (RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static StoreException failure(IOException e) {
        return e instanceof DamagedFileException
                ? new CorruptionException("the snapshot of etcd is damaged: " + e.getMessage(), e)
                : new BackupException("the snapshot of etcd cannot be read: " + FileErrors.describe(e), e);
    }

    /// Whether a checksum vouches for all bytes. Otherwise only the structure has been checked.
    public boolean hasChecksum() {
        return file.hasChecksum();
    }

    /// Reads the time to live with which each lease was granted, by its id.
    public Map<Long, Duration> leases() {
        try {
            return file.leases();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public long revision() {
        return revisions.newest();
    }

    @Override
    public long oldestRevision() {
        return revisions.oldest();
    }

    @Override
    public Optional<Instant> taken() {
        return Optional.empty();
    }

    @Override
    public PointInTime findRevision(Instant time) {
        throw new BackupException("a snapshot of etcd has no times; name a revision");
    }

    private long revisionOf(View view) {
        long asked = view.revision() == 0 ? revision() : view.revision();
        if (!(view.bound() instanceof View.Unbounded)) {
            throw new BackupException("a snapshot of etcd has no times or ordinals; name a revision");
        } else if (asked > revision()) {
            throw RevisionException.future(asked, revision());
        } else if (asked < oldestRevision()) {
            throw RevisionException.trimmed(asked, oldestRevision());
        }
        return asked;
    }

    @Override
    public Stream<KeyValue> range(RangeQuery query) {
        return index.newest(query.selector(), revisionOf(query.view()), query.reverse())
                .filter(change -> !change.isDelete())
                .limit(query.limit() == 0 ? Long.MAX_VALUE : query.limit())
                .map(put -> pair(put, query.keysOnly() || put.version().valueBytes() > query.valueBytesMax()));
    }

    @Override
    public HistoryPage history(HistoryQuery query) {
        long last = query.beforeRevision() == 0 ? Long.MAX_VALUE : query.beforeRevision() - 1;
        int limit = query.limit() == 0 ? PAGE_EVENTS_MAX : Math.min(query.limit(), PAGE_EVENTS_MAX);
        Iterator<KeyChange> changes = index.history(query.key(), Math.min(last, revisionOf(query.view())))
                .iterator();
        List<KeyEvent> events = new ArrayList<>();
        long bytes = 0;
        while (changes.hasNext() && events.size() < limit && bytes < PAGE_BYTES) {
            KeyChange change = changes.next();
            events.add(event(change, query.keysOnly()));
            bytes += query.keysOnly() ? 0 : change.bytes();
        }
        return new HistoryPage(events, changes.hasNext());
    }

    @Override
    public Stream<KeyEvent> lastEvents(KeyRange keys) {
        return index.newest(keys, revision(), false).map(change -> event(change, true));
    }

    private KeyEvent event(KeyChange change, boolean omitsValue) {
        KeyVersion version = change.version();
        return change.isDelete()
                ? new KeyEvent.Deleted(version.key(), version.revision(), version.ordinal(), 0, "")
                : new KeyEvent.Put(pair(change, omitsValue));
    }

    private KeyValue pair(KeyChange put, boolean omitsValue) {
        return omitsValue ? LeftOutValue.of(put.version(), () -> value(put)) : new KeyValue(put.version(), value(put));
    }

    private Value value(KeyChange put) {
        try {
            return file.value(put);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        try (channel) {
            index.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
