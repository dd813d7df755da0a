package dev.longboat.peers.internal;

import dev.longboat.proto.v1.ReportedCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// What the health checks of a server tell the other nodes, and learn from them. Safe for
/// concurrent use.
public interface HealthExchange {
    /// Puts these conditions into the node's hellos from now on.
    void announce(List<ReportedCondition> found);

    /// Returns how far the clock of each node that answers is ahead, by its name.
    Map<String, Duration> clockOffsets();
}
