package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.verbs.etcd.Checkpoint.Stage;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.Lifetime;
import dev.longboat.etcdproto.KeyValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/// Writes what a [Comparison] has found, so that a live copy equals etcd at that revision. Confined
/// to the main thread.
///
/// Locks and elections queue by the create revisions of keys with leases. So keys are created in
/// etcd's order, each at a revision of its own, and one with a lease is created again if it would
/// stand before an older one.
final class Resync {
    /// Stands for the create revision of a key that has yet to be created.
    private static final long LAST = Long.MAX_VALUE;

    private final Sides sides;
    private final LiveCopy copy;
    private final Comparison comparison;
    private final LongFunction<Optional<Lifetime>> lifetimes;

    /// The server's create revision of the last key with a lease so far.
    private long queueEnd;

    /// @param lifetimes gives the lifetime at the server for a lease of etcd; empty if it has ended
    Resync(Sides sides, LiveCopy copy, Comparison comparison, LongFunction<Optional<Lifetime>> lifetimes) {
        this.sides = sides;
        this.copy = copy;
        this.comparison = comparison;
        this.lifetimes = lifetimes;
    }

    /// Leaves the copy in the stage [Stage#COPYING], with the last changes not yet committed.
    void run() {
        copy.moveTo(Stage.COPYING, copy.checkpoint().revision(), 0);
        comparison.onlyAtServer().forEach(version -> copy.delete(version.key()));
        List<Comparison.Entry> due = comparison.entries().stream()
                .filter(entry -> entry.lease() != 0 || !isCopied(entry, Lifetime.UNLIMITED))
                .sorted(Comparator.comparingLong(Comparison.Entry::created).thenComparingLong(Resync::createdAtServer))
                .toList();
        try (StatusLine status = new StatusLine(sides.call().here())) {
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
        long left = copy.checkpoint().revision();
        long differing = comparison.differing().count();
        if (left != 0 && left < comparison.revision()) {
            sides.call()
                    .say(
                            "the copy's history has a gap: etcd's revisions %d to %d. Keys that were brought up to date: %d",
                            left + 1, comparison.revision(), differing);
        }
    }

    private void write(Comparison.Entry entry, KeyValue original) {
        Optional<Lifetime> lifetime = lifetimes.apply(original.getLease());
        if (lifetime.isEmpty()) {
            copy.delete(Sides.key(entry.key()));
            return;
        }
        long created = createdAtServer(entry);
        if (original.getLease() != 0) {
            if (created < queueEnd) {
                copy.delete(Sides.key(entry.key()));
                created = LAST;
            }
            queueEnd = created;
        }
        if (created == LAST || !isCopied(entry, lifetime.get())) {
            copy.put(Sides.put(original).living(lifetime.get()));
        }
        if (created == LAST) {
            copy.commit();
        }
    }

    /// An equal key is written again if etcd may have used its revision too, or if it has a lease,
    /// which may have ended since the comparison.
    private boolean isCopied(Comparison.Entry entry, Lifetime lifetime) {
        return entry.isEqual()
                && lifetime.lease() == 0
                && entry.twin()
                        .filter(twin -> twin.lease() == 0 && twin.revision() > comparison.revision())
                        .isPresent();
    }

    private static long createdAtServer(Comparison.Entry entry) {
        return entry.twin().map(KeyVersion::createRevision).orElse(LAST);
    }
}
