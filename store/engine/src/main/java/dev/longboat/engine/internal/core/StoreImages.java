package dev.longboat.engine.internal.core;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.Checkpoint;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupMark;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.CheckpointWriter;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.MarkedImage;
import dev.longboat.backup.internal.ScheduleSlot;
import dev.longboat.backup.internal.UrlPaths;
import dev.longboat.engine.internal.check.RevisionScan;
import dev.longboat.engine.internal.lease.LessorDriver;
import dev.longboat.engine.internal.repair.FileRepair;
import dev.longboat.journal.JournalFiles;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Takes one image of a store after another, each at the cost of what has changed, and compares the
/// store with earlier ones. It serves scheduled backups; programs have no use for it. Confined to
/// one thread at a time.
public final class StoreImages {
    private final StoreCore store;
    private final OpenStore parts;
    private Optional<RevisionScan> last = Optional.empty();
    private boolean isStopping;

    public StoreImages(StoreCore store) {
        this.store = store;
        this.parts = store.parts();
    }

    /// Returns an image like `StoreCore.image`.
    ///
    /// @param isIncremental whether the caller has a copy of the last one, so that damage in what
    ///     that has does not matter
    public Image take(boolean isIncremental) {
        Optional<RevisionScan> earlier = last.filter(_ -> isIncremental);
        StoreImage image = isStopping ? StoreImage.ofApplied(store, earlier) : StoreImage.forBackup(store, earlier);
        last = Optional.of(image.reached());
        return image;
    }

    /// Does what `Store.checkpoint` says.
    public Checkpoint checkpoint(Path directory) {
        UrlPaths.refuse(directory);
        try (Image image = store.image()) {
            return CheckpointWriter.write(
                    image,
                    store.ports().renewed(parts.directory().identity()),
                    store.ports().disk(),
                    directory);
        }
    }

    /// Does what `Store.backup` says.
    public BackupCatalogue backup(Path directory) {
        store.checkOpen();
        UrlPaths.refuse(directory);
        try (BackupDirectory target = BackupDirectory.open(directory);
                BackupSource source = new BackupSource(
                        MarkedImage.superseding(store.image(), BackupMark.heldBy(target)), target.held())) {
            return target.acceptAll(source);
        }
    }

    /// Says that the server takes no more calls. From now on an image of a replica has what that
    /// has applied, so that the last node of a cluster can still take one.
    public void noteStop() {
        isStopping = true;
    }

    /// Ends compaction and the expiry of leases, and flushes the store, so that an image has the
    /// files that a close leaves. The store must be closed soon.
    public void settleForClose() throws IOException {
        parts.lessorDriver().ifPresent(LessorDriver::close);
        parts.lessor().close();
        parts.background().stopCompacting();
        parts.settle();
        if (!parts.state().active().isEmpty()) {
            parts.settle(); // The last entry of the lessor has come after the seal.
        }
    }

    /// Returns the newest revision that may have done more than end a lease.
    public long lastWrite() {
        return parts.lessor().ends().lastWriteUpTo(parts.state().revision());
    }

    /// Returns an internal part, without making its type public: `FileRepair` or `ScheduleSlot`.
    public <T> T unwrap(Class<T> type) {
        if (type == ScheduleSlot.class) {
            return type.cast(store.schedule());
        }
        return type.cast(FileRepair.of(parts.files(), parts.pins(), parts.writer()));
    }

    /// Whether an image of this class keeps old files while the disk is short or a vacuum waits.
    /// Such files do not count towards the quota.
    public static boolean isInTheWay(Image image) {
        return image instanceof StoreImage ours && ours.isInTheWay();
    }

    /// Returns the index of the last entry in the last image.
    public long lastEntry() {
        return last.orElseThrow().index();
    }

    /// Returns the time of the last commit in the last image.
    public long lastCommitMillis() {
        return last.orElseThrow().commitMillis();
    }

    /// Whether the store has applied an entry above this index.
    public boolean hasEntryAfter(long entry) {
        return parts.state().index() > entry;
    }

    /// Whether the store has given up a table or a segment of a backup that was taken from it.
    public boolean hasDroppedFileOf(BackupCatalogue backup) {
        ManifestState state = parts.manifest().state();
        Set<String> live = new HashSet<>();
        state.tables().forEach(table -> live.add(Table.nameOf(table.id())));
        state.segments().forEach(segment -> live.add(JournalFiles.nameOf(segment.id())));
        return backup.files().stream()
                .filter(file -> file.bytes() > JournalFiles.FIRST_FRAME_OFFSET
                        && !file.name().startsWith("manifest/"))
                .anyMatch(file -> !live.contains(file.name()));
    }

    /// Whether a backup lacks bytes of a table or a sealed segment, and so could not repair it.
    public boolean hasFileBeyond(BackupCatalogue backup) {
        ManifestState state = parts.manifest().state();
        Map<String, Long> held = new HashMap<>();
        backup.files().forEach(file -> held.put(file.name(), file.bytes()));
        long headerBytes = JournalFiles.FIRST_FRAME_OFFSET;
        return state.tables().stream().anyMatch(table -> !held.containsKey(Table.nameOf(table.id())))
                || state.segments().stream()
                        .anyMatch(segment ->
                                segment.end() > held.getOrDefault(JournalFiles.nameOf(segment.id()), headerBytes));
    }

    /// Records that the last image becomes a backup, and returns the id of this run; 0 if that
    /// cannot be recorded.
    public long recordLast() {
        return store.ancestry.mark(last.orElseThrow()).run();
    }

    /// Whether the store has all changes of the backup with this mark.
    public boolean descendsFrom(int identity, long run, long revision, long commitMillis) {
        return store.ancestry.includes(store.ancestry.markOf(identity, run, revision, commitMillis));
    }

    /// Records how far the store had come when its server started, which reveals a rollback even
    /// after that past is trimmed.
    ///
    /// @return false if it must be called again, because a replica knows that only once it has
    ///     applied a later commit
    public boolean noteStart(long startMillis) {
        return store.ancestry.noteStart(startMillis);
    }

    /// Returns the inode that `IDENTITY` had at the first scheduled backup; else the current one.
    public long firstInode(long current) {
        return store.ancestry.firstInode(current);
    }

    /// Whether the store was made to replace one whose last backup had this revision and time: it
    /// comes from that state, or was restored afterwards.
    public boolean replaces(long revision, long takenMillis) {
        return parts.state().past().restorations().stream()
                .filter(restoration -> restoration.resumed() > revision)
                .findFirst()
                .map(restoration -> restoration.backup() >= revision || restoration.atMillis() >= takenMillis)
                .orElseGet(() -> !store.isReplica()
                        && parts.state().revision() >= revision
                        && parts.directory().identity().createdMillis() >= takenMillis);
    }
}
