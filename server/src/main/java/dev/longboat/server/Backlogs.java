package dev.longboat.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Limits the bytes that have arrived and that no call has asked for yet. HTTP/2 limits them for
/// each stream, but gRPC does not limit their sum. They are in no account, because an honest client
/// that is faster than the disk has them too, and must not be refused for that. So nothing happens
/// until all connections together have too many. Then the one that has most loses a call. Safe for
/// concurrent use.
final class Backlogs {
    private final long bytesMax;

    @GuardedBy("this")
    private final Map<Http2Streams, Long> bytes = new HashMap<>();

    @GuardedBy("this")
    private long bytesTotal;

    Backlogs(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Notes how many bytes wait in a connection now.
    ///
    /// @return the connection that must make room; empty if there is enough
    synchronized Optional<Http2Streams> note(Http2Streams connection, long waiting) {
        Long before = waiting == 0 ? bytes.remove(connection) : bytes.put(connection, waiting);
        bytesTotal += waiting - (before == null ? 0 : before);
        return bytesTotal <= bytesMax
                ? Optional.empty()
                : bytes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
