package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.TrimSettings;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// The compacted revision of a store and its [TrimSettings], as entries and the manifest hold them.
/// Immutable.
///
/// ```
///      0               8               16      17              25            29
///     +---------------+---------------+-------+---------------+-------------+
///     | compacted     | dropped below | flags | seconds       | nanoseconds |
///     | u64           | u64           | u8    | u64           | u32         |
///     +---------------+---------------+-------+---------------+-------------+
///
/// flags  + 1  deleted keys are dropped
///        + 2  the history below the compacted revision ends after `seconds` and `nanoseconds`
///        + 4  `waitingSinceMillis` u64 and a count u16 follow, and that many [PrefixTrim]
/// ```
///
/// Numbers are little-endian.
///
/// @param compacted the revision below which callers have said that they need no history;
///     0 for none
/// @param droppedBelow the horizon at which the dropping of deleted keys was last switched on or
///     off. What has been dropped stays so, because merges may have left it out
/// @param prefixes those that have a horizon of their own, in order
/// @param waitingSinceMillis the time of the last compaction, or of the first rule if that came
///     later; 0 without prefixes
public record TrimState(
        long compacted, long droppedBelow, TrimSettings settings, List<PrefixTrim> prefixes, long waitingSinceMillis) {
    /// That of a store which has never used any of this. It is not written.
    public static final TrimState NONE = new TrimState(0, 0, TrimSettings.defaults(), List.of(), 0);

    /// The feature that a state with prefixes needs.
    public static final long PREFIX_FEATURE = 0x40000;

    /// The entry with a state fits into the smallest frame.
    public static final int BYTES_MAX = 8000;

    private static final int HEAD_BYTES = 29;
    private static final int FLAGS_OFFSET = 16;

    private static final int DROPS = 1;
    private static final int AGES = 2;
    private static final int PREFIXES = 4;

    public TrimState {
        prefixes = List.copyOf(prefixes);
        waitingSinceMillis = prefixes.isEmpty() ? 0 : waitingSinceMillis;
    }

    /// Returns this state as it is stored when it replaces another one at some time.
    public TrimState replacing(TrimState before, long nowMillis) {
        return compacted != before.compacted || before.prefixes.isEmpty()
                ? new TrimState(compacted, droppedBelow, settings, prefixes, nowMillis)
                : this;
    }

    public TrimState compactedTo(long revision) {
        return new TrimState(revision, droppedBelow, settings, prefixes, waitingSinceMillis);
    }

    /// Returns this state with other settings, which take effect at a horizon.
    public TrimState with(TrimSettings others, long horizon) {
        boolean switches = others.dropsDeletedKeys() != settings.dropsDeletedKeys();
        return new TrimState(compacted, switches ? horizon : droppedBelow, others, prefixes, waitingSinceMillis)
                .trimmedTo(_ -> 0);
    }

    /// Returns the rules that are in force.
    public List<RetentionRule> rules() {
        return prefixes.stream().flatMap(each -> each.rule().stream()).toList();
    }

    /// Returns this state with other rules. A prefix that loses its rule stays for as long as it
    /// hides more than the store does at its horizon.
    public TrimState withRules(List<RetentionRule> rules, long horizon) {
        Map<Key, PrefixTrim> next = new TreeMap<>();
        prefixes.stream()
                .filter(each -> each.horizon() > horizon || each.droppedBelow() > droppedBelow(horizon))
                .forEach(each -> next.put(each.prefix(), each.withSeconds(0)));
        for (RetentionRule rule : rules) {
            PrefixTrim before = next.getOrDefault(rule.prefix(), new PrefixTrim(rule.prefix(), 0, 0, 0));
            next.put(rule.prefix(), before.withSeconds(rule.age().toSeconds()));
        }
        return new TrimState(compacted, droppedBelow, settings, List.copyOf(next.values()), waitingSinceMillis);
    }

    /// Returns this state with the horizon of each rule raised to a revision.
    public TrimState trimmedTo(ToLongFunction<RetentionRule> revisions) {
        List<PrefixTrim> trimmed = prefixes.stream()
                .map(each ->
                        each.trimmedTo(each.rule().map(revisions::applyAsLong).orElse(0L), settings.dropsDeletedKeys()))
                .toList();
        return new TrimState(compacted, droppedBelow, settings, trimmed, waitingSinceMillis);
    }

    /// Returns the length of the encoded state.
    public int bytes() {
        return HEAD_BYTES
                + (prefixes.isEmpty()
                        ? 0
                        : Long.BYTES
                                + Short.BYTES
                                + prefixes.stream().mapToInt(PrefixTrim::bytes).sum());
    }

    /// Whether the state that is encoded at an offset has prefixes.
    static boolean hasPrefixes(ByteBuffer source, int offset) {
        return offset + FLAGS_OFFSET < source.limit() && (source.get(offset + FLAGS_OFFSET) & PREFIXES) != 0;
    }

    /// Returns the revision below which deleted keys count as never seen, at a horizon.
    public long droppedBelow(long horizon) {
        return settings.dropsDeletedKeys() ? horizon : droppedBelow;
    }

    public void encode(ByteBuffer target) {
        Optional<Duration> history = settings.compactedHistory();
        Duration age = history.orElse(Duration.ZERO);
        target.putLong(compacted).putLong(droppedBelow);
        target.put((byte) ((settings.dropsDeletedKeys() ? DROPS : 0)
                | (history.isPresent() ? AGES : 0)
                | (prefixes.isEmpty() ? 0 : PREFIXES)));
        target.putLong(age.getSeconds()).putInt(age.getNano());
        if (!prefixes.isEmpty()) {
            target.putLong(waitingSinceMillis).putShort((short) prefixes.size());
            prefixes.forEach(each -> each.encode(target));
        }
    }

    /// Reads a state.
    ///
    /// @param source little-endian
    /// @throws IllegalArgumentException when the bytes are no state that this build knows
    /// @throws BufferUnderflowException when they are cut off
    public static TrimState decode(ByteBuffer source) {
        long compacted = source.getLong();
        long droppedBelow = source.getLong();
        int flags = source.get();
        long seconds = source.getLong();
        int nanos = source.getInt();
        if ((flags & ~(DROPS | AGES | PREFIXES)) != 0 || nanos < 0 || nanos > 999_999_999) {
            throw new IllegalArgumentException("trim settings with the flags " + flags + " and " + nanos + " ns");
        }
        Optional<Duration> history =
                (flags & AGES) == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds, nanos));
        long waitingSinceMillis = (flags & PREFIXES) == 0 ? 0 : source.getLong();
        List<PrefixTrim> prefixes = new ArrayList<>();
        for (int left = (flags & PREFIXES) == 0 ? 0 : Short.toUnsignedInt(source.getShort()); left > 0; left--) {
            prefixes.add(PrefixTrim.decode(source));
        }
        return new TrimState(
                compacted, droppedBelow, new TrimSettings(history, (flags & DROPS) != 0), prefixes, waitingSinceMillis);
    }
}
