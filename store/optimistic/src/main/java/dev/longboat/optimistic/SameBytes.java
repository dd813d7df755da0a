package dev.longboat.optimistic;

import dev.longboat.api.internal.Sha256;
import java.util.Arrays;
import java.util.function.Predicate;

/// Recognizes a value again. It keeps only the digest of a long value, so that the removals of many
/// long values can wait for one commit. Immutable.
final class SameBytes implements Predicate<byte[]> {
    private static final int KEPT_BYTES_MAX = 4096;

    private final int length;
    private final byte[] kept;

    private SameBytes(byte[] value) {
        this.length = value.length;
        this.kept = shortened(value);
    }

    static SameBytes as(byte[] value) {
        return new SameBytes(value);
    }

    @Override
    public boolean test(byte[] other) {
        return other.length == length && Arrays.equals(kept, shortened(other));
    }

    private static byte[] shortened(byte[] value) {
        return value.length <= KEPT_BYTES_MAX ? value : Sha256.of(value);
    }
}
