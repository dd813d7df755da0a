package dev.longboat.access;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/// The few places in which passwords are hashed at the same time, because that takes much memory
/// and a whole processor core. A [Lane] gets one place at most, and never waits for it on a thread
/// that others need. Strangers together cannot take the last place. Safe for concurrent use.
final class HashingSlots {
    /// A hash takes 19 MiB, and most of the heap is needed for other things.
    private static final long HEAP_BYTES_PER_PLACE = 128 << 20;

    private final Semaphore free;

    /// The places that strangers may still take.
    private final Semaphore open;

    /// The lanes that have a place now.
    private final Set<Lane> taken = ConcurrentHashMap.newKeySet();

    /// @param count how many places there are, from 2
    HashingSlots(int count) {
        this.free = new Semaphore(count);
        this.open = new Semaphore(count - 1);
    }

    /// Returns places for this machine: one for two cores, as far as the heap has room.
    static HashingSlots here() {
        Runtime runtime = Runtime.getRuntime();
        return new HashingSlots((int)
                Math.max(2, Math.min(runtime.availableProcessors() / 2, runtime.maxMemory() / HEAP_BYTES_PER_PLACE)));
    }

    /// A place that is held until it is closed.
    @FunctionalInterface
    interface Place extends AutoCloseable {
        @Override
        void close();
    }

    /// Returns a place, unless there is none for this lane or it has one already.
    Optional<Place> tryTake(Lane lane) {
        if (!taken.add(lane)) {
            return Optional.empty();
        }
        if (!lane.isKnown() && !open.tryAcquire()) {
            taken.remove(lane);
            return Optional.empty();
        }
        if (!free.tryAcquire()) {
            leave(lane);
            return Optional.empty();
        }
        return Optional.of(() -> {
            free.release();
            leave(lane);
        });
    }

    private void leave(Lane lane) {
        if (!lane.isKnown()) {
            open.release();
        }
        taken.remove(lane);
    }

    /// Waits for a place, however many the caller has. For administrators.
    Place take() {
        free.acquireUninterruptibly();
        return free::release;
    }
}
