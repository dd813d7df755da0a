package dev.longboat.labs.hostile.abusive;

import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.client.LongboatClient;

/// The keys that hostile clients write. A store must keep them after these clients have gone.
public final class HostileKeys {
    /// The start of all these keys.
    public static final String PREFIX = "hostile/";

    private HostileKeys() {}

    /// Returns the total length of those that exist.
    public static long bytes(LongboatClient client) {
        try (RangeCursor pairs = client.range(RangeQuery.prefix(PREFIX).withoutValues())) {
            return pairs.stream().mapToLong(pair -> pair.key().size()).sum();
        }
    }
}
