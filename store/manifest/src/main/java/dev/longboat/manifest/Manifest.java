package dev.longboat.manifest;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.DurableDirectory;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.SegmentChain;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The durable list of the files that are live, stored as a series of edits. An edit is durable
/// when [#append] returns.
///
/// The first edit after a start goes to a new file, and so does the next one when a file has become
/// too long or the store gets a feature. A new file begins with the whole state. It is written
/// under another name, synced and renamed, and its directory is synced. Only then is the old file
/// deleted. When there are several complete files, the newest one counts. After a failed edit, no
/// other is accepted, because it is unknown whether the next start will find the failed one.
///
/// Safe for concurrent use: the store-journal, store-flush and store-compaction threads append, and
/// store-scrub replaces a damaged file. Its lock is held during I/O, because edits have one order
/// on disk.
public final class Manifest implements SegmentChain, Closeable {
    private static final String DIRECTORY = "manifest";
    private static final String TEMPORARY = "manifest/new.tmp";

    /// A file takes this many edits, and two more for each live file. By then, writing the whole
    /// state again costs no more than the edits did.
    private static final int EDITS_PER_FILE = 8;

    private final Disk disk;
    private final UUID store;

    /// The current state. It is changed under this object's monitor, and any thread may read it.
    private volatile ManifestState state;

    /// The number of the newest file; 0 when there is none yet.
    @GuardedBy("this")
    private long number;

    /// The number of the newest edit in that file, from 1; 0 when there is no file yet.
    @GuardedBy("this")
    private long sequence;

    /// The file to which edits are appended; null until the first edit since the start.
    @GuardedBy("this")
    private @Nullable DiskFile file;

    /// The byte of this file at which the next edit is written.
    @GuardedBy("this")
    private long end;

    @GuardedBy("this")
    private Optional<IOException> failure = Optional.empty();

    private Manifest(Disk disk, UUID store, long number, ManifestFile.Contents contents) {
        this.disk = disk;
        this.store = store;
        this.number = number;
        this.state = contents.state();
        this.sequence = contents.sequence();
    }

    /// Reads the newest manifest of a directory, or begins with an empty state when there is none.
    /// Changes nothing on disk.
    public static Manifest open(Disk disk, UUID store) throws IOException {
        long newest = newest(disk);
        ManifestFile.Contents contents = newest == 0
                ? new ManifestFile.Contents(ManifestState.EMPTY, 0)
                : ManifestFile.read(disk, ManifestFile.nameOf(newest), store, newest);
        return new Manifest(disk, store, newest, contents);
    }

    /// Returns the number of the newest manifest of a directory, or 0 when there is none.
    public static long newest(Disk disk) throws IOException {
        long newest = 0;
        if (disk.exists(DIRECTORY)) {
            for (String name : disk.list(DIRECTORY)) {
                newest = Math.max(newest, numberOf(name));
            }
        }
        return newest;
    }

    public ManifestState state() {
        return state;
    }

    @Override
    public List<ChainedSegment> segments() {
        return state().segments();
    }

    @Override
    public int nextSegmentId() {
        return state().nextSegment();
    }

    @Override
    public void extend(int endOfLast, ChainedSegment next) throws IOException {
        append(new ManifestEdit.Chained(endOfLast, next));
    }

    /// Makes an edit durable, then part of the state.
    ///
    /// @throws IOException when the edit may not be durable. Then every later call fails too,
    ///     except after an [ExhaustedException], which means that the edit was not made
    public synchronized void append(ManifestEdit edit) throws IOException {
        if (failure.isPresent()) {
            throw new IOException("the manifest failed before: " + failure.get().getMessage(), failure.get());
        }
        ManifestState after = state.after(edit);
        try {
            if (file == null || sequence > editsMax() || after.features() != state.features()) {
                roll(after);
            } else {
                ByteBuffer record = ManifestFile.record(number, sequence + 1, ManifestCodec.encode(edit));
                int bytes = record.remaining();
                file.writeFully(record, end);
                sync(file, SyncKind.DATA);
                end += bytes;
                sequence++;
            }
        } catch (ExhaustedException e) {
            throw e; // Nothing was synced, and the next edit overwrites what was written.
        } catch (IOException e) {
            failure = Optional.of(e);
            throw e;
        }
        state = after;
    }

    /// Records that the tables hold everything up to `applied`, for the case that there was nothing
    /// to flush. This is durable on return.
    public synchronized void reach(Applied applied) throws IOException {
        append(new ManifestEdit.Whole(state.reaching(applied)));
    }

    /// Records the tables of one flush, in the order of their keys. This is durable on return.
    /// Several tables take an edit with the whole state, because a crash must leave all of them or
    /// none.
    public synchronized void addFlushed(List<ManifestState.TableEntry> tables, Applied applied) throws IOException {
        ManifestState whole = state;
        for (ManifestState.TableEntry table : tables.reversed()) {
            whole = whole.after(new ManifestEdit.Flushed(table, applied));
        }
        append(
                tables.size() == 1
                        ? new ManifestEdit.Flushed(tables.getFirst(), applied)
                        : new ManifestEdit.Whole(whole));
    }

    /// Returns the name of the newest file.
    public synchronized String file() {
        return ManifestFile.nameOf(number);
    }

    /// Reads the newest file again.
    ///
    /// @throws DamagedFileException when it does not lead to the present state any more
    public synchronized void verify() throws IOException {
        long found = ManifestFile.read(disk, file(), store, number).sequence();
        if (found < sequence) {
            throw new DamagedFileException(file(), 0, found + " whole edits, where " + sequence + " were written");
        }
    }

    /// Writes the whole state to a new file, and deletes the older one, which may be damaged.
    public synchronized void renew() throws IOException {
        close();
        append(new ManifestEdit.Whole(state));
    }

    /// Adds features to those of the store. This is durable on return, in the head of a new file.
    public synchronized void require(long features) throws IOException {
        if ((state.features() & features) != features) {
            append(new ManifestEdit.Whole(state.with(features)));
        }
    }

    @GuardedBy("this")
    private long editsMax() {
        return EDITS_PER_FILE + 2L * (state.segments().size() + state.tables().size());
    }

    /// Continues in a new file. The old one stays in use until the new one has its name, so that a
    /// full disk changes nothing.
    @GuardedBy("this")
    private void roll(ManifestState whole) throws IOException {
        long next = number + 1;
        if (disk.exists(TEMPORARY)) {
            disk.delete(TEMPORARY);
        }
        if (next == 1) {
            DurableDirectory.create(disk, DIRECTORY);
        }
        DiskFile fresh = disk.create(TEMPORARY, WriteMode.BUFFERED);
        long written;
        try {
            written = begin(fresh, next, whole);
            disk.rename(TEMPORARY, ManifestFile.nameOf(next));
            settle(next);
        } catch (IOException e) {
            fresh.close();
            throw e;
        }
        close();
        file = fresh;
        end = written;
        number = next;
        sequence = 1;
    }

    /// Makes the new file's name durable, and deletes the older files. When this fails, it is
    /// unknown which file the next start will find.
    private void settle(long next) throws IOException {
        try {
            disk.syncDirectory(DIRECTORY);
            for (String other : disk.list(DIRECTORY)) {
                if (numberOf(other) < next) {
                    disk.delete(DIRECTORY + "/" + other);
                }
            }
        } catch (ExhaustedException e) {
            throw new IOException("the manifest could not be exchanged: " + e.getMessage(), e);
        }
    }

    /// Writes the head and the whole state to a new file, and syncs it.
    ///
    /// @return how many bytes were written
    private long begin(DiskFile fresh, long next, ManifestState whole) throws IOException {
        ByteBuffer head = ManifestFile.head(store, next, whole.features());
        ByteBuffer record = ManifestFile.record(next, 1, ManifestCodec.encode(new ManifestEdit.Whole(whole)));
        long written = (long) head.remaining() + record.remaining();
        fresh.writeFully(head, 0);
        fresh.writeFully(record, ManifestFile.HEAD_BYTES);
        sync(fresh, SyncKind.FULL);
        return written;
    }

    /// Syncs a file. A sync that fails because the disk is full is treated like any other failed
    /// one: it is unknown what has become durable.
    private static void sync(DiskFile file, SyncKind kind) throws IOException {
        try {
            file.sync(kind);
        } catch (DiskFullException e) {
            throw new IOException("a sync failed: " + e.getMessage(), e);
        }
    }

    private static long numberOf(String name) throws DamagedFileException {
        if (!name.endsWith(".man")) {
            return 0;
        }
        try {
            return Long.parseLong(name.substring(0, name.length() - ".man".length()));
        } catch (NumberFormatException _) {
            throw new DamagedFileException(DIRECTORY + "/" + name, 0, "not the name of a manifest");
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
