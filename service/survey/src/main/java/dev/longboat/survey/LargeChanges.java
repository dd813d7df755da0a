package dev.longboat.survey;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.LargeChange;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// Tells what some revisions have changed that are known to have changed many keys. Confined to one
/// thread at a time.
final class LargeChanges {
    /// How many bytes are remembered of those with which all keys of a revision begin. The store
    /// remembers as many.
    private static final int PREFIX_BYTES_MAX = 200;

    private final Set<Long> wanted;
    private final TreeMap<Long, LargeChange> found = new TreeMap<>();

    /// @param revisions those of which this tells
    LargeChanges(Collection<Long> revisions) {
        this.wanted = new HashSet<>(revisions);
    }

    /// Whether this tells of no revision.
    boolean isEmpty() {
        return wanted.isEmpty();
    }

    /// Takes an event into account if it belongs to one of the revisions.
    void add(KeyEvent event) {
        if (wanted.contains(event.revision())) {
            found.merge(event.revision(), alone(event), LargeChanges::sum);
        }
    }

    private static LargeChange alone(KeyEvent event) {
        KeyRange keys = KeyRange.prefix(start(event.key()));
        return switch (event) {
            case KeyEvent.Put put ->
                new LargeChange(
                        event.revision(),
                        put.pair().version().stampMs(),
                        put.pair().version().author(),
                        keys,
                        1,
                        0);
            case KeyEvent.Deleted gone -> new LargeChange(event.revision(), gone.stampMs(), gone.author(), keys, 0, 1);
        };
    }

    private static byte[] start(Key key) {
        return Arrays.copyOfRange(key.stored(), 1, 1 + Math.min(key.size(), PREFIX_BYTES_MAX));
    }

    private static LargeChange sum(LargeChange one, LargeChange other) {
        return new LargeChange(
                one.revision(),
                Math.min(one.stampMs(), other.stampMs()),
                one.author(),
                KeyRange.prefix(common(one.keys().first(), other.keys().first())),
                one.puts() + other.puts(),
                one.deletes() + other.deletes());
    }

    /// Returns the bytes with which both begin.
    private static byte[] common(byte[] one, byte[] other) {
        int differs = Arrays.mismatch(one, other);
        return differs < 0 ? one : Arrays.copyOf(one, differs);
    }

    /// Returns what was found, the oldest revision first.
    List<LargeChange> oldestFirst() {
        return List.copyOf(found.values());
    }
}
