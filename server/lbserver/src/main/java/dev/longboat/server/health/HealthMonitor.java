package dev.longboat.server.health;

import dev.longboat.disk.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Runs the checks of a server on the thread `lb-health`, and keeps what they have found. Safe for
/// concurrent use.
public final class HealthMonitor implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.Health");

    private final List<HealthCheck> checks = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("lb-health").factory());
    private final ConditionLog log;

    public HealthMonitor(Clock clock) {
        this.log = new ConditionLog(clock, LOGGER::log);
    }

    /// Runs a check from now on.
    public void add(HealthCheck check) {
        checks.add(check);
    }

    /// Begins to run the checks, once a second.
    public void start() {
        var _ = thread.scheduleWithFixedDelay(this::round, 0, 1, TimeUnit.SECONDS);
    }

    private void round() {
        log.note(checks.stream().flatMap(check -> check.check().stream()).toList());
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
