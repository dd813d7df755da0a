package dev.longboat.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// How many keys an undo or a revert leaves alone, for each [LeftKey.Reason]. Immutable.
///
/// @param named some of these keys, conflicts first: [#NAMED_MAX] at most, and fewer if they are
///     long
public record LeftAlone(long changed, long lost, long leased, long expired, List<LeftKey> named) {
    /// The highest number of keys that are named.
    public static final int NAMED_MAX = 100;

    /// No key.
    public static final LeftAlone NONE = new LeftAlone(0, 0, 0, 0, List.of());

    /// So the answer reaches every client.
    private static final int NAMED_BYTES_MAX = 1 << 20;

    public LeftAlone {
        named = List.copyOf(named);
    }

    /// Returns the counts of these keys, and names the first.
    public static LeftAlone of(List<LeftKey> keys) {
        return new LeftAlone(
                count(keys, LeftKey.Reason.CHANGED),
                count(keys, LeftKey.Reason.LOST),
                count(keys, LeftKey.Reason.LEASED),
                count(keys, LeftKey.Reason.EXPIRED),
                first(keys.stream()));
    }

    /// Returns what a node of release 1.5.0 tells, which gives no reasons.
    ///
    /// @hidden
    public static LeftAlone unexplained(long total, List<Key> keys) {
        return new LeftAlone(0, total, 0, 0, first(keys.stream().map(key -> new LeftKey(key, LeftKey.Reason.LOST))));
    }

    private static long count(List<LeftKey> keys, LeftKey.Reason reason) {
        return keys.stream().filter(key -> key.reason() == reason).count();
    }

    private static List<LeftKey> first(Stream<LeftKey> keys) {
        List<LeftKey> first = new ArrayList<>();
        long bytes = 0;
        for (LeftKey key : keys.sorted(Comparator.comparing(each -> !each.isConflict()))
                .limit(NAMED_MAX)
                .toList()) {
            if (bytes < NAMED_BYTES_MAX) {
                first.add(key);
                bytes += key.key().size();
            }
        }
        return first;
    }

    /// How many keys are left alone in all.
    public long total() {
        return changed + lost + leased + expired;
    }

    /// How many keys refuse an undo that skips no conflicts.
    public long conflicts() {
        return changed + lost;
    }

    /// Returns the keys that are named.
    public List<Key> keys() {
        return named.stream().map(LeftKey::key).toList();
    }

    /// Returns the sum of this and a later part.
    public LeftAlone plus(LeftAlone later) {
        return new LeftAlone(
                changed + later.changed,
                lost + later.lost,
                leased + later.leased,
                expired + later.expired,
                first(Stream.concat(named.stream(), later.named.stream())));
    }
}
