package dev.longboat.raft;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreWatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A client that watches all keys, and goes on at another node now and then. It tells the [Ledger]
/// of every revision, also of those in which it has seen nothing (RA7). Confined to the test's
/// thread.
final class Watcher {
    private final World world;
    private final Ledger ledger;
    private @Nullable Store watched;
    private @Nullable StoreWatch watch;
    private long told = 1;

    Watcher(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
    }

    /// Reads all that a store has to report. What it has trimmed is passed over.
    void follow(Store store) {
        long oldest = Math.max(store.oldestRevision(), store.prefixHorizons().oldestRevision(KeyRange.all()));
        if (watch == null || !store.equals(watched) || told < oldest) {
            long from = Math.max(told, oldest) + 1;
            StoreWatch next = store.core().watch(WatchQuery.of(KeyRange.all()).from(from));
            if (watch != null) {
                watch.close();
            }
            watch = next;
            watched = store;
            told = from - 1;
        }
        for (boolean more = true; more; ) {
            try (PinnedBatch batch = watch.poll()) {
                tell(batch);
                more = batch.more();
            } catch (CorruptionException e) {
                watched = null; // The next one begins with the revision that has failed.
                throw e;
            }
        }
        world.require(told >= store.revision(), () -> "a watch stays at revision " + told);
    }

    private void tell(PinnedBatch batch) {
        world.require(batch.revision() >= told, () -> "a watch goes back behind revision " + told);
        Deque<WatchEvent> events = new ArrayDeque<>(batch.events());
        while (told < batch.revision()) {
            long revision = told + 1;
            Map<Key, Optional<String>> changes = new TreeMap<>();
            while (!events.isEmpty() && events.getFirst().revision() == revision) {
                WatchEvent event = events.removeFirst();
                changes.put(
                        event.key(),
                        event instanceof WatchEvent.Put put
                                ? Optional.of(Values.nameOf(put.now().value()))
                                : Optional.empty());
                world.note("events watched", told);
            }
            ledger.changed(revision, changes);
            told = revision;
        }
        world.require(events.isEmpty(), () -> "a watch reports out of order: " + events);
    }
}
