package dev.longboat.optimistic;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
        try {
            return value.length <= KEPT_BYTES_MAX
                    ? value
                    : MessageDigest.getInstance("SHA-256").digest(value);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime must have SHA-256", e);
        }
    }
}
