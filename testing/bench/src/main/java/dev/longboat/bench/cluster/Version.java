package dev.longboat.bench.cluster;

import dev.longboat.api.KeyValue;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.bench.checking.StampedValue;
import dev.longboat.client.LongboatClient;
import java.util.SplittableRandom;

/// One version of a key of the cluster's laboratory. Immutable.
///
/// @param revision the revision at which it was written; 0 for a key that does not exist yet
/// @param write    the number of the write whose value it has, byte for byte; [#NO_WRITE] if there
///     is no such write
public record Version(String key, long revision, long write) {
    static final long NO_WRITE = -1;

    /// The key whose values are so long that they travel in pieces.
    static final String LONG_KEY = "lab/long";

    private static final int LONG_BYTES = 1_200_000;
    private static final int SHORT_BYTES_MIN = 40;
    private static final int SHORT_BITS_MAX = 13;

    /// Returns what a reader finds before the first write of a key.
    static Version none(String key) {
        return new Version(key, 0, NO_WRITE);
    }

    /// Recognizes a pair. If its value was left out, `client` reads it.
    static Version of(KeyValue pair, LongboatClient client) {
        String key = pair.key().text();
        long revision = pair.version().revision();
        Value value = pair.value().isLoaded()
                ? pair.value()
                : client.get(pair.key(), View.at(revision)).map(KeyValue::value).orElse(Value.EMPTY);
        long write = StampedValue.number(key, value).orElse(NO_WRITE);
        return new Version(key, revision, value.equals(value(key, write)) ? write : NO_WRITE);
    }

    /// Returns the value that a write gives to a key. No other write has it.
    static Value value(String key, long write) {
        SplittableRandom sizes = new SplittableRandom(write);
        int length = key.equals(LONG_KEY)
                ? LONG_BYTES
                : SHORT_BYTES_MIN + sizes.nextInt(1 << sizes.nextInt(SHORT_BITS_MAX + 1));
        return StampedValue.ofLength(key, write, length);
    }
}
