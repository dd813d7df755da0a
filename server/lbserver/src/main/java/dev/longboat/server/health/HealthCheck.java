package dev.longboat.server.health;

import java.util.List;

/// Looks for some kinds of trouble. Confined to the thread of the [HealthMonitor].
public interface HealthCheck {
    /// Returns what is wrong now. This is called every second, so it must be cheap.
    List<HealthFinding> check();
}
