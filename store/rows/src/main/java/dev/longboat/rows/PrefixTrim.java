package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RetentionRule;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/// The part of a [TrimState] for a prefix that has, or has had, a [RetentionRule]. Immutable.
///
/// ```
///      0           8           16              24       25
///     +-----------+-----------+---------------+--------+-- ... --+
///     | seconds   | horizon   | dropped below | length | prefix  |
///     | u64       | u64       | u64           | u8     |         |
///     +-----------+-----------+---------------+--------+-- ... --+
/// ```
///
/// @param seconds the age of the rule; 0 once it has been removed
/// @param horizon as in [Reach], like `droppedBelow`. Neither ever goes back
public record PrefixTrim(Key prefix, long seconds, long horizon, long droppedBelow) {
    private static final int HEAD_BYTES = 25;

    /// Returns the rule, unless it has been removed.
    public Optional<RetentionRule> rule() {
        return seconds == 0 ? Optional.empty() : Optional.of(new RetentionRule(prefix, Duration.ofSeconds(seconds)));
    }

    public KeyRange keys() {
        return KeyRange.prefix(prefix.bytes());
    }

    boolean covers(byte[] storedKey) {
        byte[] stored = prefix.stored();
        return storedKey.length >= stored.length
                && Arrays.equals(stored, 0, stored.length, storedKey, 0, stored.length);
    }

    PrefixTrim withSeconds(long age) {
        return new PrefixTrim(prefix, age, horizon, droppedBelow);
    }

    /// @param drops whether the store drops deleted keys
    PrefixTrim trimmedTo(long revision, boolean drops) {
        long oldest = Math.max(horizon, revision);
        return new PrefixTrim(prefix, seconds, oldest, drops ? oldest : droppedBelow);
    }

    int bytes() {
        return HEAD_BYTES + prefix.size();
    }

    void encode(ByteBuffer target) {
        target.putLong(seconds).putLong(horizon).putLong(droppedBelow);
        target.put((byte) prefix.size()).put(prefix.bytes());
    }

    static PrefixTrim decode(ByteBuffer source) {
        long seconds = source.getLong();
        long horizon = source.getLong();
        long droppedBelow = source.getLong();
        byte[] prefix = new byte[Byte.toUnsignedInt(source.get())];
        source.get(prefix);
        if (prefix.length == 0 || seconds < 0 || droppedBelow > horizon) {
            throw new IllegalArgumentException("the trim state of a prefix makes no sense");
        }
        return new PrefixTrim(Key.of(prefix), seconds, horizon, droppedBelow);
    }

    @Override
    public String toString() {
        return rule().map(RetentionRule::toString).orElseGet(prefix::toString) + " trimmed to " + horizon;
    }
}
