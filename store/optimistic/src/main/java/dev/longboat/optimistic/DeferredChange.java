package dev.longboat.optimistic;

import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// A small transaction that has run, and waits in [SharedCommits] for its commit. Confined to the
/// thread that ran it.
final class DeferredChange {
    /// The revision of a key whose write was dropped after a conflict.
    static final long DROPPED = -1;

    final ReadSet reads;
    final Collection<Write> writes;

    /// Makes the change anew, as a transaction of its own.
    final Function<Attempt, Boolean> function;

    /// The writes of earlier changes that this change has read, and that are not committed yet.
    private final List<Write> borrowed;

    private long revision;
    private boolean isStale;

    /// A change that has read single keys at most, and nothing that an earlier change has written.
    DeferredChange(ReadSet reads, Write write, Function<Attempt, Boolean> function) {
        this.reads = reads;
        this.writes = List.of(write);
        this.function = function;
        this.borrowed = List.of();
    }

    /// The change of an attempt that has ended, and whose revision is still pinned.
    DeferredChange(Attempt attempt, Function<Attempt, Boolean> function) {
        this.reads = new ReadSet(); // Other threads may still look at the attempt's own.
        reads.addAll(attempt.reads());
        this.writes = attempt.writes().values();
        this.function = function;
        this.borrowed = new ArrayList<>(attempt.borrowed());
        this.revision = attempt.spansRevision();
    }

    /// Takes account of the earlier changes that have been committed or dropped since this change
    /// ran. What it has read of them becomes a read of the store.
    ///
    /// @param outcomes the revision that each write has given its key; 0 for a delete
    /// @param ownRevisions the commits of those writes, which are no conflict for a range
    void catchUp(IdentityHashMap<Write, Long> outcomes, Set<Long> ownRevisions) {
        if (!borrowed.isEmpty()) {
            for (Write write : borrowed) {
                Long outcome = outcomes.get(write);
                if (outcome != null) {
                    isStale |= outcome == DROPPED;
                    reads.add(write.key(), outcome);
                }
            }
            borrowed.removeIf(outcomes::containsKey);
            isStale |= reads.isTooLarge();
        }
        while (revision != 0 && ownRevisions.contains(revision + 1)) {
            revision++;
        }
    }

    /// Whether the change must run again: it has read a write that was dropped, or too many keys.
    boolean isStale() {
        return isStale;
    }

    /// The revision at which its ranges were read; 0 if it has read none.
    long revision() {
        return revision;
    }

    /// How many keys and ranges it holds, as reads or as writes, whichever are more.
    int keys() {
        return Math.max(writes.size(), reads.size() + borrowed.size());
    }

    /// The bytes that it holds, and that its commit sends.
    long bytes() {
        long bytes = reads.keyBytes();
        for (Write write : writes) {
            bytes += write.key().length + (write instanceof Write.Put put ? put.value().length : 0L);
        }
        return bytes;
    }
}
