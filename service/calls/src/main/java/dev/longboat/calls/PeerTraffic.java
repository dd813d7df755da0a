package dev.longboat.calls;

import java.util.concurrent.atomic.LongAdder;

/// Counts the messages of Raft between this node and another. Safe for concurrent use.
///
/// @param sendFailures the messages that were dropped for lack of a connection
/// @param roundTrips how long the other node took to answer each hello
public record PeerTraffic(
        LongAdder sentBytes, LongAdder receivedBytes, LongAdder sendFailures, LatencyHistogram roundTrips) {
    public PeerTraffic() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LatencyHistogram());
    }
}
