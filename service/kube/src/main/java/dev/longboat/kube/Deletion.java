package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.Iterator;

/// The deletion that a restore takes back. Immutable.
///
/// @param moment the revision whose objects come back
/// @param end the revision at which the object existed again, after which deletes are those of
///     another deletion; [#OPEN] if all deletes since the moment count
/// @param isChosen whether the caller named the moment, and so wants the versions of then
record Deletion(ObjectKey root, long moment, long end, boolean isChosen) {
    static final long OPEN = Long.MAX_VALUE;

    /// Finds the last deletion of an object. It began with the first version that has a
    /// `deletionTimestamp`, or else with the delete. If a backup still has the object, its deletion
    /// came after the backup's last revision.
    static Deletion last(Storage storage, ObjectKey root) {
        if (storage.isBackup() && storage.get(root.key(), 0).isPresent()) {
            return since(storage, root, storage.revision());
        }
        return lastBefore(storage, root, Long.MAX_VALUE);
    }

    /// Stands for all that an object has lost since a revision, or since its deletion began if that
    /// was earlier.
    static Deletion since(Storage storage, ObjectKey root, long revision) {
        Version then =
                storage.get(root.key(), revision).orElseThrow(() -> new KubeException(Reason.NOT_FOUND_THEN.of(root)));
        return KubeObject.of(then).isTerminating()
                ? lastBefore(storage, root, revision + 1)
                : new Deletion(root, revision, OPEN, true);
    }

    private static Deletion lastBefore(Storage storage, ObjectKey root, long before) {
        long start = 0;
        long end = OPEN;
        Gaps gaps = Gaps.of(storage);
        String newerUid = "";
        for (Iterator<Version> older = storage.history(root.key(), before).iterator(); older.hasNext(); ) {
            Version version = older.next();
            KubeObject object = KubeObject.of(version);
            if (start == 0
                    && object.isReadable()
                    && !newerUid.isEmpty()
                    && !newerUid.equals(object.uid())
                    && gaps.containing(end).isPresent()) {
                start = end; // It was deleted and made anew in a gap, whose net result is one put.
            }
            newerUid = object.uid();
            if (version.isDelete() || object.isTerminating()) {
                start = version.revision();
            } else if (start == 0) {
                end = version.revision();
            } else if (!object.isReadable() && root.isContainer()) {
                throw new KubeException(Reason.NEEDS_MOMENT.of(root));
            } else {
                // In a gap, its dependents may have been deleted before it.
                long moment = gaps.containing(start).map(CopyGap::after).orElse(start - 1);
                return new Deletion(root, Math.max(version.revision(), moment), end, false);
            }
        }
        if (start > 0) {
            throw new KubeException(Reason.FORGOTTEN.of(root));
        }
        throw new KubeException((end == OPEN ? Reason.NOT_FOUND : Reason.NOT_DELETED).of(root));
    }
}
