package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.engine.internal.core.StoreWatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Follows several ranges of keys as if they were one: whoever may read only some folders sees what
/// happens in all of them, in the order of revisions and each revision whole. Confined to one
/// thread at a time. It must be closed.
final class JoinedWatch implements AutoCloseable {
    private final Semaphore signals = new Semaphore(0);
    private final List<Part> parts = new ArrayList<>();

    /// One of the ranges. Confined to one thread at a time.
    private static final class Part implements AutoCloseable {
        private final StoreWatch watch;
        private final ConnectionBudget budget;

        /// The last events that the watch has reported, with their values. Their bytes are
        /// counted until all of them have been told.
        private PinnedBatch batch = new PinnedBatch(List.of(), 0, true, () -> {});

        private long heldBytes;
        private int told;

        Part(StoreWatch watch, ConnectionBudget budget) {
            this.watch = watch;
            this.budget = budget;
            watch.belongsTo(budget.caller());
        }

        boolean isTold() {
            return told == batch.events().size();
        }

        /// The revision of the next event; if none is in memory, the first that may have one.
        long next() {
            return isTold() ? batch.revision() + 1 : batch.events().get(told).revision();
        }

        WatchEvent take() {
            return batch.events().get(told++);
        }

        /// Asks for more events when all others have been told.
        ///
        /// @param parts how many parts share half of the connection's room
        void fill(int parts) {
            if (isTold()) {
                letGo();
                batch = watch.pollPart(budget.room() / 2 / parts);
                long eventBytes = batch.events().stream()
                        .mapToLong(
                                event -> PinnedBatch.EVENT_BYTES + event.key().size())
                        .sum();
                hold(eventBytes + watch.bytesKept());
            }
        }

        private void letGo() {
            batch.close();
            batch = new PinnedBatch(List.of(), batch.revision(), batch.more(), () -> {});
            told = 0;
            hold(watch.bytesKept());
        }

        private void hold(long bytes) {
            budget.give(heldBytes);
            budget.take(bytes);
            heldBytes = bytes;
        }

        @Override
        public void close() {
            watch.close();
            batch.close();
            hold(0);
        }
    }

    /// Begins to follow ranges that the caller may read.
    ///
    /// @param asked makes the query of a range, which names the first revision to tell
    /// @param horizons a prefix among them that has forgotten that revision begins later
    /// @param budget counts the events that wait to be told
    /// @throws dev.longboat.api.RevisionException when the revision is too old to begin with
    static JoinedWatch open(
            GuardedStore store,
            List<KeyRange> ranges,
            Function<KeyRange, WatchQuery> asked,
            PrefixHorizons horizons,
            ConnectionBudget budget) {
        JoinedWatch joined = new JoinedWatch();
        try {
            for (KeyRange range : ranges) {
                long from = asked.apply(range).fromRevision();
                for (KeyRange part : cut(range, horizons.forgottenAt(range, from))) {
                    long horizon = horizons.oldestRevision(part);
                    WatchQuery query = asked.apply(part)
                            .from(from < horizon ? horizon + 1 : from)
                            .withPrevious();
                    joined.parts.add(new Part(store.watch(query, joined.signals::release), budget));
                }
            }
            return joined;
        } catch (RuntimeException e) {
            joined.close();
            throw e;
        }
    }

    /// Cuts a range at both ends of some prefixes.
    private static List<KeyRange> cut(KeyRange range, List<Key> prefixes) {
        TreeSet<byte[]> ends = new TreeSet<>(Arrays::compareUnsigned);
        prefixes.stream()
                .map(prefix -> KeyRange.prefix(prefix.bytes()))
                .forEach(keys -> ends.addAll(List.of(keys.storedFrom(), keys.storedTo())));
        ends.add(range.storedTo());
        List<KeyRange> parts = new ArrayList<>();
        byte[] from = range.storedFrom();
        for (byte[] to : ends.subSet(from, false, range.storedTo(), true)) {
            parts.add(KeyRange.ofStored(from, to));
            from = to;
        }
        return parts;
    }

    /// Returns the next event; empty if there is none now. May block on disk, but does not wait for
    /// anything to happen.
    Optional<WatchEvent> next() {
        Optional<WatchEvent> known = take();
        if (known.isPresent()) {
            return known;
        }
        parts.forEach(part -> part.fill(parts.size()));
        return take();
    }

    /// Returns the next event, unless a part must first be asked whether it has any up to that
    /// revision.
    Optional<WatchEvent> take() {
        return parts.stream()
                .min(Comparator.comparingLong(Part::next))
                .filter(first -> parts.stream().noneMatch(part -> part.isTold() && part.next() == first.next()))
                .map(Part::take);
    }

    /// See [StoreWatch#positionOf].
    String positionOf(long revision) {
        return parts.getFirst().watch.positionOf(revision);
    }

    /// Whether there are more events of the revision of the last one.
    boolean hasMoreOf(long revision) {
        return parts.stream().anyMatch(part -> part.next() == revision);
    }

    /// The first revision that may have events which have not been taken.
    long nextRevision() {
        return parts.stream().mapToLong(Part::next).min().orElseThrow();
    }

    /// Lets go of the batches whose events have all been told.
    void releaseTold() {
        parts.stream().filter(Part::isTold).forEach(Part::letGo);
    }

    /// Whether all events have been told that are in memory.
    boolean isTold() {
        return parts.stream().allMatch(Part::isTold);
    }

    /// See [StoreWatch#isInThePast()].
    boolean isInThePast() {
        return parts.stream().anyMatch(part -> part.watch.isInThePast());
    }

    /// See [StoreWatch#isInTheWay()].
    boolean isInTheWay() {
        return parts.stream().anyMatch(part -> part.watch.isInTheWay());
    }

    /// Waits a while for something to happen, unless something may have happened already.
    void await(long patienceMillis) throws InterruptedException {
        boolean isQuiet = isTold() && parts.stream().noneMatch(part -> part.batch.more());
        if (isQuiet && signals.tryAcquire(patienceMillis, TimeUnit.MILLISECONDS)) {
            signals.drainPermits();
        }
    }

    @Override
    public void close() {
        parts.forEach(Part::close);
    }
}
