package dev.longboat.optimistic;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Knows the prefixes of the maps and queues of one store or client, and refuses those that share
/// keys with each other or with a held lock. Safe for concurrent use.
final class Overlaps {
    /// A program may make a map for each of its users, so further prefixes are only checked.
    private static final int PREFIXES_MAX = 10_000;

    /// The names of the locks that are held or being taken, by their leases.
    private final Map<Long, String> locks = new ConcurrentHashMap<>();

    /// `map` or `queue` for each prefix. Guarded by this object's monitor.
    private final NavigableMap<String, String> kinds = new TreeMap<>();

    synchronized void add(String kind, String prefix) {
        boolean isKnown = kind.equals(kinds.get(prefix));
        enclosing(isKnown ? prefix.substring(0, prefix.length() - 1) : prefix)
                .or(() -> Optional.ofNullable(kinds.higherKey(prefix)).filter(next -> next.startsWith(prefix)))
                .map(this::named)
                .or(() -> locks.values().stream()
                        .filter(lock -> lock.startsWith(prefix))
                        .findAny()
                        .map(lock -> "lock " + lock))
                .ifPresent(other -> refuse(kind + " " + prefix, other));
        if (kinds.size() < PREFIXES_MAX) {
            kinds.putIfAbsent(prefix, kind);
        }
    }

    synchronized void checkLock(String name) {
        enclosing(name).ifPresent(prefix -> refuse("lock " + name, named(prefix)));
    }

    synchronized void addLock(long lease, String name) {
        checkLock(name);
        locks.put(lease, name);
    }

    void removeLock(long lease) {
        locks.remove(lease);
    }

    /// Returns the name of the lock that has a lease; null if there is none.
    @Nullable
    String lockOn(long lease) {
        return locks.get(lease);
    }

    /// Returns a known prefix with which a name begins.
    private Optional<String> enclosing(String name) {
        String below = kinds.floorKey(name);
        while (below != null && !name.startsWith(below)) {
            below = kinds.floorKey(name.substring(0, Arrays.mismatch(name.toCharArray(), below.toCharArray())));
        }
        return Optional.ofNullable(below);
    }

    private String named(String prefix) {
        return kinds.get(prefix) + " " + prefix;
    }

    private static void refuse(String one, String other) {
        throw new IllegalArgumentException("the " + one + " would overlap the " + other
                + ", so that one could list and delete keys of the other. Choose names of which neither begins"
                + " with the other; for a part of a map, use its view startingWith");
    }
}
