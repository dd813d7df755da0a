package dev.longboat.engine.internal.core;

import dev.longboat.backup.internal.BackupMark;
import dev.longboat.backup.internal.RunsFile;
import dev.longboat.disk.Crc32c;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.check.RevisionScan;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.manifest.Restoration;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tells whether an open store descends from a backup, and so may replace it. Guarded by its
/// monitor, for which no read or write of keys waits.
///
/// A directory records each backup in its [RunsFile] before it gives it out, under a random id of
/// that opening. So a backup with its identity that it has no record of is from a clone, or from a
/// future that a rollback has undone. A backup of another directory, or of an earlier release, is
/// judged by revision and time: the store must have had that revision when the backup had it.
final class Ancestry {
    private final StoreCore store;
    private @Nullable RunsFile runs;
    private long run;

    Ancestry(StoreCore store) {
        this.store = store;
    }

    private RunsFile runs() {
        if (runs == null) {
            try {
                runs = new RunsFile(store.parts().directory().disk());
            } catch (IOException e) {
                throw Failures.ofRead(e);
            }
            if (!store.isReplica()) { // A node learns only later how much of its log is committed.
                runs.limitTo(store.openedRevision);
            }
        }
        return runs;
    }

    /// Records that an image becomes a backup, and returns its mark.
    synchronized BackupMark mark(RevisionScan image) {
        if (run == 0) {
            run = store.ports().randomness().nextLong() | 1;
        }
        long recorded = runs().noteBackup(run, image.revision()) ? run : 0;
        return markOf(identity(), recorded, image.revision(), image.commitMillis());
    }

    /// Returns the mark of a backup that has the id of this store.
    BackupMark markOf(int identity, long ofRun, long revision, long commitMillis) {
        long id = store.parts().directory().identity().store().getLeastSignificantBits();
        return new BackupMark(id, identity, ofRun, revision, commitMillis);
    }

    /// Whether the store has all changes of a backup. A replica must have passed a barrier.
    synchronized boolean includes(BackupMark backup) {
        List<Restoration> restores = store.parts().state().past().restorations();
        long revision = backup.revision();
        if (restores.stream().anyMatch(it -> it.backup() < revision && revision < it.resumed())
                || revisionBefore(backup.commitMillis() + TimeIndex.MILLIS) < revision
                || runs().hasStartedBehind(backup)) {
            return false;
        }
        if (backup.run() == 0) {
            return true;
        }
        if (backup.identity() == identity()) {
            return runs().hasGiven(backup);
        }
        // Only a node gets the changes that another directory makes after its own was created.
        return store.isReplica()
                || restores.stream().anyMatch(it -> it.backup() >= revision)
                || backup.commitMillis() <= store.parts().directory().identity().createdMillis();
    }

    /// See [StoreImages#noteStart].
    synchronized boolean noteStart(long startMillis) {
        RunsFile file = runs();
        if (!store.isReplica()) {
            return true;
        }
        long second = startMillis - Math.floorMod(startMillis, TimeIndex.MILLIS);
        if (store.parts().state().commitTime() < second) {
            return false;
        }
        file.noteStart(second, revisionBefore(second));
        return true;
    }

    synchronized long firstInode(long current) {
        return runs().firstInode(current);
    }

    /// Returns the newest revision before a second; a later one if that past is trimmed or damaged.
    private long revisionBefore(long millis) {
        long newest = store.parts().state().revision();
        TableSet set = store.parts().state().hold();
        try {
            return UnreadableException.unlessDamaged(
                    () -> TimeIndex.revisionBefore(set, store.parts().state(), millis, newest));
        } catch (UnreadableException _) {
            return newest;
        } catch (IOException e) {
            throw Failures.ofRead(e);
        } finally {
            store.parts().state().release(set);
        }
    }

    private int identity() {
        return Crc32c.of(store.parts().directory().identity().encode());
    }
}
