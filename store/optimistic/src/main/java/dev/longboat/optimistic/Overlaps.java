package dev.longboat.optimistic;

import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Knows the prefixes of the maps and queues of one store or client, and reports those that share
/// keys with each other or with a held lock. Safe for concurrent use.
final class Overlaps {
    /// A program may make a map for each of its users, so further prefixes are only checked.
    private static final int PREFIXES_MAX = 10_000;

    private final Misuse misuse;
    private final Collection<String> heldLocks;

    /// `map` or `queue` for each prefix. Guarded by this object's monitor.
    private final NavigableMap<String, String> kinds = new TreeMap<>();

    Overlaps(Misuse misuse, Collection<String> heldLocks) {
        this.misuse = misuse;
        this.heldLocks = heldLocks;
    }

    synchronized void add(String kind, String prefix) {
        boolean isKnown = kind.equals(kinds.get(prefix));
        enclosing(isKnown ? prefix.substring(0, prefix.length() - 1) : prefix)
                .or(() -> Optional.ofNullable(kinds.higherKey(prefix)).filter(next -> next.startsWith(prefix)))
                .map(this::named)
                .or(() -> heldLocks.stream()
                        .filter(lock -> lock.startsWith(prefix))
                        .findAny()
                        .map(lock -> "lock " + lock))
                .ifPresent(other -> report(kind + " " + prefix, other));
        if (kinds.size() < PREFIXES_MAX) {
            kinds.putIfAbsent(prefix, kind);
        }
    }

    synchronized void checkLock(String name) {
        enclosing(name).ifPresent(prefix -> report("lock " + name, named(prefix)));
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

    private void report(String one, String other) {
        misuse.report(
                "lets the " + one + " overlap the " + other
                        + ", so that one can list and delete keys of the other. Choose names of which neither begins"
                        + " with the other; for a part of a map, use its view startingWith",
                IllegalArgumentException::new);
    }
}
