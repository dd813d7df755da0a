/// Health: finds the conditions that need a person. The [HealthMonitor] runs each [HealthCheck],
/// and keeps the one list that the log, the console, `lbclient health` and the metrics show.
/// Readiness never depends on it.
@NullMarked
package dev.longboat.server.health;

import org.jspecify.annotations.NullMarked;
