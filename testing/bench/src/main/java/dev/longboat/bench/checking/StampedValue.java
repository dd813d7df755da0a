package dev.longboat.bench.checking;

import dev.longboat.api.Value;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/// Makes values that name their key and their write, followed by bytes that only that write has
/// (F2). Immutable; holds no state.
///
/// A value has the form `key '\n' number '\n'`, followed by random bytes. The key and the number
/// determine these bytes and how many there are. So a reader that knows nothing else can tell a
/// whole value from one that is torn, mixed or from another key.
public final class StampedValue {
    private static final int STAMP_BYTES_MAX = 128;

    private StampedValue() {}

    /// Returns the value that write `number` gives to `key`: its stamp, and less than `bytesMax`
    /// more bytes.
    public static Value of(String key, long number, int bytesMax) {
        int filling = new SplittableRandom(key.hashCode() ^ number << 32).nextInt(bytesMax);
        return ofLength(key, number, stamp(key, number).length + filling);
    }

    /// Returns the value of `length` bytes that write `number` gives to `key`. A value that is
    /// shorter than a stamp has none, and can only be checked by comparing it.
    public static Value ofLength(String key, long number, int length) {
        byte[] stamp = stamp(key, number);
        byte[] value = new byte[length];
        new SplittableRandom((key.hashCode() * 31L + number) * 31L + length).nextBytes(value);
        if (stamp.length <= length) {
            System.arraycopy(stamp, 0, value, 0, stamp.length);
        }
        return Value.wrap(value);
    }

    /// Returns whether this is the whole value that some write gave to `key`.
    ///
    /// @param bytesMax the limit with which the value was made
    public static boolean isWhole(String key, Value value, int bytesMax) {
        OptionalLong number = number(key, value);
        return number.isPresent() && value.equals(of(key, number.getAsLong(), bytesMax));
    }

    /// Returns the write that a value names; empty if it has no stamp of `key`.
    public static OptionalLong number(String key, Value value) {
        byte[] bytes = value.bytes();
        String start = new String(bytes, 0, Math.min(bytes.length, STAMP_BYTES_MAX), StandardCharsets.UTF_8);
        String[] stamp = start.split("\n", 3);
        return stamp.length == 3 && stamp[0].equals(key) && stamp[1].matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(stamp[1]))
                : OptionalLong.empty();
    }

    private static byte[] stamp(String key, long number) {
        return (key + '\n' + number + '\n').getBytes(StandardCharsets.UTF_8);
    }
}
