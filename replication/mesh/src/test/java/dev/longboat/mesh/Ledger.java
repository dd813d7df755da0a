package dev.longboat.mesh;

import dev.longboat.api.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What clients have been told, and what must therefore be true at the end. It shares no code with
/// the merge. Confined to the test's thread.
final class Ledger {
    private final World world;

    /// The puts that have been acknowledged by a site that still has its disk.
    private final List<Written> written = new ArrayList<>();

    private final List<Removed> removed = new ArrayList<>();

    /// For each key, the highest ordinal that any trim or purge may have reached.
    private final Map<Key, Long> trimmedUpTo = new HashMap<>();

    /// For each site and key, the highest ordinal among versions that the site may have removed
    /// while it did not share the key. No update tells of them, but a later purge covers them.
    private final Map<List<Object>, Long> droppedUpTo = new HashMap<>();

    /// The values that somebody has tried to erase.
    private final Set<String> erased = new HashSet<>();

    private final Set<Key> erasedKeys = new HashSet<>();

    /// The last put of each key that each site has acknowledged.
    private final Map<List<Object>, Written> lastWrites = new LinkedHashMap<>();

    /// The keys and values that somebody has had before their eyes when they replaced or removed
    /// them.
    private final Set<List<Object>> settled = new HashSet<>();

    /// The sites whose stamps may have gone back, because they have lost their disks.
    private final Set<String> restored = new HashSet<>();

    /// A put or a delete.
    ///
    /// @param value empty for a delete
    record Written(String site, Key key, long ordinal, long stampMs, Optional<String> value) {
        boolean beats(Written other) {
            return ordinal != other.ordinal ? ordinal > other.ordinal : stampMs > other.stampMs;
        }
    }

    /// A version that a site has acknowledged to be gone.
    private record Removed(String site, Written version) {}

    Ledger(World world) {
        this.world = world;
    }

    void wrote(Written change) {
        written.add(change);
        lastWrites.put(List.of(change.site(), change.key()), change);
    }

    /// Notes that a site is about to change a key, so that its last write may soon be another.
    void mayWrite(String site, Key key) {
        lastWrites.remove(List.of(site, key));
    }

    /// Takes back the promises of a site for a key, because it drops what it may never have sent.
    void mayDrop(String site, Key key) {
        mayWrite(site, key);
        written.removeIf(it -> it.site().equals(site) && it.key().equals(key));
    }

    void maySettle(Key key, String value) {
        settled.add(List.of(key, value));
    }

    /// Checks that the last put of each site is shown, unless somebody who saw it has settled it.
    ///
    /// @param shown the value of a key at some site, and those of its conflicts
    void checkLastWrites(Key key, Set<String> shown) {
        for (Written last : lastWrites.values()) {
            last.value()
                    .filter(_ -> last.key().equals(key) && !restored.contains(last.site()))
                    .filter(value -> !erased.contains(value) && !settled.contains(List.of(key, value)))
                    .ifPresent(value -> world.require(
                            shown.contains(value), () -> last + " is neither the value nor in a conflict: " + shown));
        }
    }

    void mayDropUpTo(String site, Key key, long ordinal) {
        droppedUpTo.merge(List.of(site, key), ordinal, Math::max);
    }

    /// @param ordinal the highest ordinal among the updates that the site has of the key
    void mayTrim(String site, Key key, long ordinal) {
        trimmedUpTo.merge(key, Math.max(ordinal, droppedUpTo.getOrDefault(List.of(site, key), 0L)), Math::max);
    }

    void mayErase(Key key, String value) {
        erased.add(value);
        erasedKeys.add(key);
    }

    void removed(String site, Written version) {
        removed.add(new Removed(site, version));
    }

    /// Takes back all promises of a site, because its disk is lost.
    void lost(String site) {
        restored.add(site);
        written.removeIf(it -> it.site().equals(site));
        removed.removeIf(it -> it.site().equals(site));
    }

    /// Holds what a site has of a key to the promises.
    ///
    /// @param kept its puts and deletes
    /// @param keepsAll whether no site has forgotten anything by a policy
    void check(Key key, List<Written> kept, boolean keepsAll) {
        for (Written change : written) {
            if (change.key().equals(key)) {
                checkKept(change, kept, keepsAll);
            }
        }
        for (Removed gone : removed) {
            world.require(!kept.contains(gone.version()), () -> gone + " has come back");
        }
    }

    /// Checks that the best of some changes of a key has won.
    void checkWinner(Key key, List<Written> kept, Optional<String> newest) {
        List<Written> best = kept.stream()
                .filter(it -> kept.stream().noneMatch(other -> other.beats(it)))
                .toList();
        world.require(
                best.isEmpty()
                        ? newest.isEmpty()
                        : best.stream().anyMatch(it -> it.value().equals(newest)),
                () -> key + " is " + newest + ", but the winner is " + best);
    }

    /// Checks that no acknowledged change beats the put that a key shows at the end, unless
    /// somebody has removed that change. This holds whatever the sites have forgotten.
    void checkUnbeaten(Written winner) {
        for (Written change : written) {
            world.require(
                    !change.key().equals(winner.key()) || !change.beats(winner) || mayBeRemoved(change),
                    () -> winner + " has won against " + change);
        }
    }

    private boolean mayBeRemoved(Written change) {
        return change.ordinal() <= trimmedUpTo.getOrDefault(change.key(), 0L)
                || change.value().filter(erased::contains).isPresent();
    }

    private void checkKept(Written change, List<Written> kept, boolean keepsAll) {
        boolean mayBeRemoved = mayBeRemoved(change) || (!keepsAll && erasedKeys.contains(change.key()));
        boolean isOutlived = !keepsAll && kept.stream().anyMatch(it -> !change.beats(it));
        world.require(mayBeRemoved || isOutlived || kept.contains(change), () -> change + " is missing");
    }

    /// Checks the ordinal that a put gets at the end.
    void checkNext(Key key, long ordinal) {
        world.require(
                written.stream().noneMatch(it -> it.key().equals(key) && it.ordinal() >= ordinal),
                () -> "the ordinal " + ordinal + " of " + key + " is used again");
    }
}
