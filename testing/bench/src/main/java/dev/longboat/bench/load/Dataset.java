package dev.longboat.bench.load;

import dev.longboat.api.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;

/// The pairs that a bench loads and then reads. Pair `i` depends on `i` alone (B1). Its key is
/// scattered over the key space, and its value is random. Immutable.
///
/// A value consists of the number of its pair and a window of random bytes, so making one costs
/// little more than copying it.
public final class Dataset {
    /// The length of the shortest keys. It has room for the longest prefix that experiments use.
    public static final int KEY_BYTES_MIN = 32;

    private static final int RANDOM_BYTES = 1 << 20;
    private static final int NUMBER_BYTES = Long.BYTES;
    private static final int DIGITS = 16;
    private static final int UNCHECKED = -1;

    private final String prefix;
    private final long pairs;
    private final int keyBytes;
    private final int valueBytes;
    private final String dots;
    private final byte[] random;

    /// @param prefix     the start of every key
    /// @param pairs      how many pairs there are
    /// @param keyBytes   the length of a key, at least that of the prefix and 16
    /// @param valueBytes the length of a value, at least 8
    public Dataset(String prefix, long pairs, int keyBytes, int valueBytes) {
        if (keyBytes < prefix.length() + DIGITS || valueBytes < NUMBER_BYTES) {
            throw new IllegalArgumentException("keys of " + keyBytes + " bytes, values of " + valueBytes
                    + ": a key needs " + (prefix.length() + DIGITS) + ", a value " + NUMBER_BYTES);
        }
        this.prefix = prefix;
        this.pairs = pairs;
        this.keyBytes = keyBytes;
        this.valueBytes = valueBytes;
        this.dots = ".".repeat(keyBytes - prefix.length() - DIGITS);
        this.random = new byte[RANDOM_BYTES + valueBytes];
        new SplittableRandom(prefix.hashCode()).nextBytes(random);
    }

    public String prefix() {
        return prefix;
    }

    public long pairs() {
        return pairs;
    }

    /// Returns the size of all keys and values together.
    public long bytes() {
        return pairs * (keyBytes + valueBytes);
    }

    public Pair pair(long i) {
        return new Pair(this, i);
    }

    /// Returns a random pair. The same thread and turn always get the same one.
    public Pair pick(int thread, long turn) {
        return pair(new SplittableRandom(thread * 1_000_003L + turn).nextLong(pairs));
    }

    /// Returns the key of pair `i`: the prefix, 16 hexadecimal digits, and dots.
    public String key(long i) {
        return prefix + HexFormat.of().toHexDigits(scatter(i)) + dots;
    }

    /// Returns the value of pair `i`.
    public Value value(long i) {
        int from = windowOf(i);
        byte[] value = Arrays.copyOfRange(random, from, from + valueBytes);
        ByteBuffer.wrap(value).putLong(0, i);
        return Value.wrap(value);
    }

    /// Returns a value that [#looksLikeValue] accepts for every pair. Targets that keep no pairs
    /// answer with it.
    public static byte[] anyValue(int bytes) {
        byte[] value = new byte[bytes];
        Arrays.fill(value, (byte) UNCHECKED);
        return value;
    }

    /// Returns whether a value has the length, the start and the end of the value of pair `i`. This
    /// check copies only those, so it is cheap enough to be made for every answer.
    public boolean looksLikeValue(long i, Value found) {
        if (found.size() != valueBytes) {
            return false;
        }
        long number = numberOf(found);
        int tail = Math.min(NUMBER_BYTES, valueBytes - NUMBER_BYTES);
        int end = windowOf(i) + valueBytes;
        return number == UNCHECKED
                || (number == i
                        && Arrays.equals(part(found, valueBytes - tail, tail), 0, tail, random, end - tail, end));
    }

    /// Throws unless a listed value looks like that of its key.
    public void check(String key, Value value) {
        long scattered = HexFormat.fromHexDigitsToLong(key, prefix.length(), prefix.length() + DIGITS);
        long i = value.size() == valueBytes ? numberOf(value) : 0;
        if (scatter(i) != scattered || !looksLikeValue(i, value)) {
            throw new IllegalStateException(key + " was listed with a wrong value");
        }
    }

    private static long numberOf(Value value) {
        return ByteBuffer.wrap(part(value, 0, NUMBER_BYTES)).getLong();
    }

    private static byte[] part(Value value, int offset, int length) {
        try (InputStream bytes = value.open()) {
            bytes.skipNBytes(offset);
            return bytes.readNBytes(length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int windowOf(long i) {
        return (int) Math.floorMod(scatter(i), (long) RANDOM_BYTES);
    }

    /// Maps numbers to numbers, each to another one, so that no order is left. This is the
    /// finalizer of SplitMix64.
    public static long scatter(long i) {
        long mixed = (i ^ i >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }
}
