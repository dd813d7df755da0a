package dev.longboat.bench.checking;

import dev.longboat.api.Value;
import java.util.Random;
import java.util.SplittableRandom;

/// How often a client of a laboratory makes which operations, on which keys and with which values.
/// Immutable.
///
/// @param prefix the start of all its keys, which no other client uses
/// @param smallKeys how many keys have small values, 1 B to 8 KiB
/// @param largeKeys how many keys have large values
/// @param largeIn1000 how many of 1,000 writes are to keys with large values
/// @param largeBytesMax the size of the longest value, at least 8 KiB
public record ClientMix(String prefix, int smallKeys, int largeKeys, int largeIn1000, int largeBytesMax) {
    private static final int SMALL_BITS_MAX = 13;
    private static final int IN_100_READS = 5;
    private static final int IN_100_DELETES = 10;
    private static final int IN_100_TRANSACTIONS = 15;
    private static final int CHANGES_MAX = 10;

    /// Returns the usual workload: mostly small values, and some of up to 8 MB.
    public static ClientMix usual(int client) {
        return new ClientMix("lab/client-" + client + "/", 150, 2, 3, 8_000_000);
    }

    /// Returns the same workload with other large values.
    public ClientMix large(int keys, int in1000, int bytesMax) {
        return new ClientMix(prefix, smallKeys, keys, in1000, bytesMax);
    }

    /// Draws whether the next operation is a read.
    public boolean reads(Random random) {
        return random.nextInt(100) < IN_100_READS;
    }

    /// Draws whether the next change is a delete.
    public boolean deletes(Random random) {
        return random.nextInt(100) < IN_100_DELETES;
    }

    /// Draws how many changes the next write makes.
    public int changes(Random random) {
        return random.nextInt(100) < IN_100_TRANSACTIONS ? random.nextInt(2, CHANGES_MAX + 1) : 1;
    }

    /// Draws the key of the next change.
    public String key(Random random) {
        return random.nextInt(1000) < largeIn1000
                ? prefix + "large/" + random.nextInt(largeKeys)
                : prefix + "small/" + random.nextInt(smallKeys);
    }

    public boolean isLarge(String key) {
        return key.startsWith("large/", prefix.length());
    }

    /// Returns the value that write `number` gives to a key. It is always the same for the same
    /// arguments. All orders of magnitude are equally frequent among the sizes.
    public Value value(String key, long number) {
        SplittableRandom sizes = new SplittableRandom(key.hashCode() ^ number << 32);
        return StampedValue.ofLength(key, number, isLarge(key) ? large(sizes) : small(sizes));
    }

    private static int small(SplittableRandom sizes) {
        return 1 + sizes.nextInt(1 << sizes.nextInt(SMALL_BITS_MAX + 1));
    }

    private int large(SplittableRandom sizes) {
        int least = 1 << SMALL_BITS_MAX;
        return (int) (least * Math.pow((double) largeBytesMax / least, sizes.nextDouble()));
    }
}
