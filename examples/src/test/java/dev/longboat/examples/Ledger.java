package dev.longboat.examples;

import dev.longboat.api.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The model of a map with its changes, which says what an undo must do. Confined to one thread.
final class Ledger {
    /// The value of a key that does not exist.
    static final String NONE = "";

    private final Map<String, String> values = new TreeMap<>();

    /// The changes that have written each key, in their order.
    private final Map<String, List<Long>> writers = new HashMap<>();

    private final NavigableMap<Long, Change> changes = new TreeMap<>();

    /// @param isWhole whether nobody else has changed the key between the change's writes
    private record Step(String before, String after, boolean isWhole) {}

    private record Change(String message, long undoes, Map<String, Step> steps) {}

    /// What the log shows of a change.
    ///
    /// @param undoes 0 unless it is an undo
    record Line(long change, String message, long undoes, long keys) {
        static Line of(LogEntry entry) {
            long undoes = entry.undoes().map(revisions -> revisions.first()).orElse(0L);
            return new Line(entry.change(), entry.message(), undoes, entry.added() + entry.changed() + entry.deleted());
        }
    }

    /// Applies one revision of a change.
    void write(long change, String message, long undoes, Map<String, String> writes) {
        Map<String, Step> steps = changes.computeIfAbsent(change, _ -> new Change(message, undoes, new HashMap<>()))
                .steps();
        writes.forEach((key, value) -> {
            steps.merge(
                    key,
                    new Step(values.getOrDefault(key, NONE), value, true),
                    (old, next) -> new Step(
                            old.before(), value, old.isWhole() && old.after().equals(next.before())));
            writers.computeIfAbsent(key, _ -> new ArrayList<>()).add(change);
            values.compute(key, (_, _) -> value.equals(NONE) ? null : value);
        });
    }

    /// Returns what the undo of a change writes; empty if it must be refused.
    Optional<Map<String, String>> undoing(long change) {
        Map<String, String> writes = new HashMap<>();
        for (Map.Entry<String, Step> each : changeOf(change).steps().entrySet()) {
            Step step = each.getValue();
            String now = values.getOrDefault(each.getKey(), NONE);
            if (!now.equals(step.before())) {
                if (!step.isWhole() || !isAsWritten(each.getKey(), change)) {
                    return Optional.empty();
                }
                writes.put(each.getKey(), step.before());
            }
        }
        return Optional.of(writes);
    }

    /// Whether undos have taken back all that was written to a key after a change.
    private boolean isAsWritten(String key, long change) {
        List<Long> all = writers.getOrDefault(key, List.of());
        int last = all.size() - 1;
        while (last > all.lastIndexOf(change) && changeOf(all.get(last)).undoes() != 0) {
            last = all.indexOf(changeOf(all.get(last)).undoes()) - 1;
        }
        return last == all.lastIndexOf(change);
    }

    private Change changeOf(long number) {
        return Objects.requireNonNull(changes.get(number));
    }

    Map<String, String> values() {
        return values;
    }

    List<Line> log() {
        List<Line> lines = new ArrayList<>();
        changes.forEach((number, change) -> lines.addFirst(new Line(
                number, change.message(), change.undoes(), change.steps().size())));
        return lines;
    }
}
