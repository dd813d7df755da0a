package dev.longboat.engine.internal.check;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.ReadingDisk;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueCheck;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.KeyList;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.Predicate;

/// One pass over the files of a running store. It reads each file to its end, without any cache,
/// and checks it against its checksums. It pins nothing in the store and only keeps the file open
/// that it is reading, so even a slow pass hardly delays the release of disk space. Files that the
/// store no longer needs are skipped. A damaged identity or manifest is written anew from memory. A
/// file that the disk does not return counts as damaged.
///
/// Confined to the thread that scrubs.
public final class ScrubPass {
    private final StoreFiles store;
    private final ReadingDisk disk;
    private final ReadingDisk.Throttle throttle;
    private final Listener listener;

    /// Whether the throttle has refused a read, which ends the pass and tells nothing about a file.
    private boolean isEnded;

    /// Is told what the pass finds.
    public interface Listener {
        /// Called before a file is read.
        void begins(String file);

        /// Called when the file is whole, or when the store no longer needs it.
        void sound(String file);

        /// Called when the file is damaged or missing.
        void damaged(String file, long offset, String problem, String keys);
    }

    public ScrubPass(StoreFiles store, ReadingDisk.Throttle throttle, Listener listener) {
        this.store = store;
        this.disk = new ReadingDisk(store.directory().disk(), this::beforeRead);
        this.throttle = throttle;
        this.listener = listener;
    }

    private void beforeRead(int bytes) throws IOException {
        try {
            throttle.beforeRead(bytes);
        } catch (IOException e) {
            isEnded = true;
            throw e;
        }
    }

    /// The number of bytes that a pass would read if it began now.
    public static long bytes(StoreFiles store) {
        ManifestState live = store.manifest().state();
        return live.segments().stream().mapToLong(ChainedSegment::end).sum()
                + store.journal().durable().offset()
                + live.tableBytes();
    }

    /// Reads all files that the store needs.
    ///
    /// @throws IOException when the throttle ended the pass, no more files can be opened now, or a
    ///     file could not be written anew
    public void run() throws IOException {
        check(_ -> true);
        scrubWhatIsKnown(); // It comes last, because a full disk may end the pass here.
    }

    /// Reads the chosen tables and segments.
    public void check(Predicate<String> isChosen) throws IOException {
        ManifestState live = store.manifest().state();
        Position durable = store.journal().durable();
        FileCheck check = new FileCheck(disk, store.directory().identity().store());
        for (ChainedSegment segment : live.segments()) {
            String name = JournalFiles.nameOf(segment.id());
            if (isChosen.test(name) && (!segment.isOpen() || segment.id() == durable.segment())) {
                scrub(name, () -> check.verify(segment, durable));
            }
        }
        for (ManifestState.TableEntry table : live.tables()) {
            String name = Table.nameOf(table.id());
            if (isChosen.test(name)) {
                scrub(name, () -> check.verify(table));
            }
        }
    }

    /// Checks one file against its checksums.
    private interface Verification {
        void run() throws IOException;
    }

    /// @return false when the file is damaged or missing, and the store needs it
    private boolean scrub(String file, Verification verification) throws IOException {
        listener.begins(file);
        try {
            verification.run();
        } catch (NoSuchFileException _) {
            if (store.damaged().isNeeded(file)) {
                return damaged(file, 0, "the file is missing");
            }
        } catch (DamagedFileException e) {
            if (!(e.getCause() instanceof NoSuchFileException)
                    || store.damaged().isNeeded(file)) {
                return damaged(file, e.offset(), e.problem());
            }
        } catch (ExhaustedException e) {
            throw e;
        } catch (IOException e) {
            if (isEnded) {
                throw e;
            }
            return damaged(file, 0, String.valueOf(e.getMessage()));
        }
        listener.sound(file);
        return true;
    }

    private boolean damaged(String file, long offset, String problem) throws IOException {
        listener.damaged(file, offset, problem, keysOf(file));
        return false;
    }

    /// Checks the two files whose content the running store knows, and writes a damaged one anew.
    private void scrubWhatIsKnown() throws IOException {
        DataDirectory directory = store.directory();
        if (!scrub(DataDirectory.IDENTITY, () -> DataDirectory.identityOn(disk))) {
            DataDirectory.settle(directory.disk(), directory.identity());
            directory.disk().syncDirectory("");
            listener.sound(DataDirectory.IDENTITY);
        }
        String manifest = store.manifest().file();
        if (!scrub(manifest, store.manifest()::verify)) {
            store.manifest().renew();
            listener.sound(manifest);
        }
    }

    /// Describes the keys that a damaged file affects. For a table, these are the keys from its
    /// first to its last. For a segment, they are the keys with readable versions whose values are
    /// no longer whole.
    private String keysOf(String file) throws IOException {
        TableSet set = store.state().hold();
        try {
            Optional<LiveTable> table = set.tables().stream()
                    .filter(each -> Table.nameOf(each.entry().id()).equals(file))
                    .findFirst();
            if (table.isPresent()) {
                return table.get().keys();
            }
            return file.startsWith("journal/") ? keysIn(set, file) : "none";
        } finally {
            store.state().release(set);
        }
    }

    private String keysIn(TableSet set, String file) {
        KeyList keys = new KeyList();
        ValueCheck check = new ValueCheck(
                store.journal()::read,
                pointer -> JournalFiles.nameOf(pointer.segment()).equals(file));
        try (RowCursor rows = set.cursor()) {
            check.check(rows, (key, revision, damage) -> {
                if (damage.file().equals(file)) { // The map of a large value may be damaged elsewhere.
                    keys.add(key, revision);
                }
            });
        } catch (IOException e) {
            return "they are unknown: " + e.getMessage();
        }
        return keys.isEmpty() ? "none whose value can be reached" : keys.toString();
    }
}
