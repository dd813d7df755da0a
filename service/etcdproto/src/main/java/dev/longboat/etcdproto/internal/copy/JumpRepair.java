package dev.longboat.etcdproto.internal.copy;

import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Gatherers;

/// Makes the keys of a copy what its checkpoint says, after one of the store's [Jumps]. Confined to
/// one thread.
///
/// It compares at the checkpoint's revision, so that etcd's later changes are still copied one by
/// one, each after the right value. Its writes are no changes of etcd, and must never be undone. So
/// they have a gap of their own, which says so.
record JumpRepair(Sides sides, LiveCopy copy) {
    /// @param after the server's last revision with changes of etcd
    void run(long after) {
        if (copy.checkpoint().revision() != 0) { // A copy that begins anew compares all keys anyway.
            sides.log().say("the server was restored or salvaged; comparing all keys");
            copy.openRepair(after);
            Comparison comparison = compare();
            long corrected = deleteSurplus(comparison) + putMissing(comparison);
            copy.noteProven();
            sides.log().say("keys that were repaired: %d", corrected);
        }
        copy.closeRepair();
    }

    /// If that must be done at etcd's newest revision, a [Resync] follows for the later changes.
    private Comparison compare() {
        Checkpoint start = copy.checkpoint();
        try {
            if (start.stage() == Stage.FOLLOWING) {
                copy.moveTo(Stage.FOLLOWING, start.revision(), 0);
                return copy.compare(start.revision());
            }
        } catch (EtcdException.Compacted _) {
            copy.moveTo(Stage.COPYING, start.revision(), 0);
        }
        return copy.compare(start.requireSource(sides));
    }

    private long deleteSurplus(Comparison comparison) {
        List<StoredKey> surplus =
                comparison.revision() == copy.checkpoint().revision() ? comparison.onlyAtServer() : List.of();
        surplus.forEach(it -> copy.delete(it.key()));
        return surplus.size();
    }

    private long putMissing(Comparison comparison) {
        var batches = comparison.entries().stream()
                .filter(entry -> !entry.isEqual())
                .sorted(Comparator.comparingLong(Comparison.Entry::created))
                .map(Comparison.Entry::key)
                .gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX))
                .toList();
        long count = 0;
        for (var keys : batches) {
            for (var original : sides.etcd().read(keys, comparison.revision())) {
                if (original.getModRevision() <= copy.checkpoint().revision()) {
                    copy.put(original, 0);
                    copy.commit(); // Locks queue by create revisions, so no two keys share one.
                    count++;
                }
            }
        }
        return count;
    }
}
