package dev.longboat.server.health;

import dev.longboat.calls.ConditionType;
import dev.longboat.disk.Clock;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// Logs each condition when it begins, once an hour while it lasts, and when it ends. Confined to
/// one thread.
final class ConditionLog {
    private static final long PASSING_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long REPEAT_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Clock clock;
    private final BiConsumer<Level, String> log;

    private Map<Topic, Due> known = Map.of();

    private record Topic(ConditionType type, String subject) {}

    private record Due(long nanos, boolean wasLogged) {}

    ConditionLog(Clock clock, BiConsumer<Level, String> log) {
        this.clock = clock;
        this.log = log;
    }

    /// Takes in all conditions that hold now.
    void note(List<HealthFinding> findings) {
        long now = clock.monotonicNanos();
        Map<Topic, Due> next = new LinkedHashMap<>();
        for (HealthFinding finding : findings) {
            ConditionType type = finding.type();
            Topic topic = new Topic(type, finding.subject());
            Due due = known.getOrDefault(
                    topic, new Due(now + (type.is(ConditionType.Trait.PASSING) ? PASSING_NANOS : 0), false));
            if (now - due.nanos() >= 0) {
                log.accept(
                        type.is(ConditionType.Trait.CRITICAL) ? Level.ERROR : Level.WARNING,
                        type.id() + ": " + finding.message() + " " + finding.nextStep());
                due = new Due(now + REPEAT_NANOS, true);
            }
            next.put(topic, due);
        }
        known.forEach((topic, due) -> {
            if (due.wasLogged() && !next.containsKey(topic)) {
                log.accept(
                        Level.INFO,
                        topic.type().id() + " has ended" + (topic.subject().isEmpty() ? "" : ": " + topic.subject()));
            }
        });
        known = next;
    }
}
