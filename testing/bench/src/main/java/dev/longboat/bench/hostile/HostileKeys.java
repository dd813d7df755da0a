package dev.longboat.bench.hostile;

import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.client.LongboatClient;

/// The keys that hostile clients write. A store must keep them after these clients have gone.
final class HostileKeys {
    /// The start of all these keys.
    static final String PREFIX = "hostile/";

    private HostileKeys() {}

    /// Returns the total length of those that exist.
    static long bytes(LongboatClient client) {
        try (RangeCursor pairs = client.range(RangeQuery.prefix(PREFIX).withoutValues())) {
            return pairs.stream().mapToLong(pair -> pair.key().size()).sum();
        }
    }
}
