package dev.longboat.etcdproto.internal.copy;

import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/// Writes what a [Comparison] has found, so that a live copy equals etcd at that revision. Confined
/// to one thread.
///
/// Locks and elections queue by the create revisions of keys with leases. So keys are created in
/// etcd's order, each at a revision of its own, and one with a lease is created again if it would
/// stand before an older one.
public final class Resync {
    /// Stands for the create revision of a key that has yet to be created.
    private static final long LAST = Long.MAX_VALUE;

    private final Sides sides;
    private final LiveCopy copy;
    private final Comparison comparison;
    private final LongFunction<Optional<Long>> leases;

    /// The server's create revision of the last key with a lease so far.
    private long queueEnd;

    /// @param leases gives the lease at the server for a lease of etcd; empty if it has ended
    public Resync(Sides sides, LiveCopy copy, Comparison comparison, LongFunction<Optional<Long>> leases) {
        this.sides = sides;
        this.copy = copy;
        this.comparison = comparison;
        this.leases = leases;
    }

    /// Leaves the copy in the stage [Stage#COPYING], with the last changes not yet committed.
    public void run() {
        long left = copy.checkpoint().revision();
        boolean hasGap = left != 0 && left < comparison.revision();
        copy.moveTo(Stage.COPYING, left, 0);
        if (hasGap) {
            copy.openGap();
        }
        copy.dateGap();
        comparison.onlyAtServer().forEach(version -> copy.delete(version.key()));
        List<Comparison.Entry> due = comparison.entries().stream()
                .filter(entry -> entry.lease() != 0 || !isCopied(entry, 0))
                .sorted(Comparator.comparingLong(Comparison.Entry::created).thenComparingLong(Resync::createdAtServer))
                .toList();
        try (CopyLog.Status status = sides.log().status()) {
            for (int from = 0; from < due.size(); from += EtcdSource.VALUES_MAX) {
                List<Comparison.Entry> some = due.subList(from, Math.min(due.size(), from + EtcdSource.VALUES_MAX));
                List<KeyValue> originals = sides.etcd()
                        .read(some.stream().map(Comparison.Entry::key).toList(), comparison.revision());
                for (int i = 0; i < some.size(); i++) {
                    write(some.get(i), originals.get(i));
                }
                status.progress(from + some.size(), due.size());
            }
        }

        copy.recordLeases(comparison);
        copy.closeGap();
        long differing = comparison.differing().count();
        if (hasGap) {
            sides.log()
                    .say(
                            "the copy's history has a gap: etcd's revisions %d to %d. Keys that were brought up to date: %d",
                            left + 1, comparison.revision(), differing);
        }
    }

    private void write(Comparison.Entry entry, KeyValue original) {
        Optional<Long> lease = leases.apply(original.getLease());
        if (lease.isEmpty()) {
            copy.delete(entry.key());
            return;
        }
        long created = createdAtServer(entry);
        if (original.getLease() != 0) {
            if (created < queueEnd) {
                copy.delete(entry.key());
                created = LAST;
            }
            queueEnd = created;
        }
        if (created == LAST || !isCopied(entry, lease.get())) {
            copy.put(original, lease.get());
        }
        if (created == LAST) {
            copy.commit();
        }
    }

    /// An equal key is written again if etcd may have used its revision too, or if it has a lease,
    /// which may have ended since the comparison.
    private boolean isCopied(Comparison.Entry entry, long lease) {
        return entry.isEqual()
                && lease == 0
                && entry.twin()
                        .filter(twin -> twin.lease() == 0 && twin.revision() > comparison.revision())
                        .isPresent();
    }

    private static long createdAtServer(Comparison.Entry entry) {
        return entry.twin().map(StoredKey::createRevision).orElse(LAST);
    }
}
