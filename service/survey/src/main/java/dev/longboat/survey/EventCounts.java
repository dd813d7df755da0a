package dev.longboat.survey;

import dev.longboat.api.KeyEvent;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.EventSample;
import dev.longboat.api.internal.LargeChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Counts events by time, and the keys that each revision has changed. Of a revision it remembers
/// no more than that number. Confined to one thread at a time.
final class EventCounts {
    private final long fromMillis;
    private final long toMillis;
    private final double[] puts;
    private final double[] deletes;

    /// How many keys each revision has changed, as far as they were counted.
    private final Map<Long, Integer> revisions = new HashMap<>();

    /// @param parts into how many equal parts the time is divided
    EventCounts(long fromMillis, long toMillis, int parts) {
        this.fromMillis = fromMillis;
        this.toMillis = toMillis;
        this.puts = new double[parts];
        this.deletes = new double[parts];
    }

    /// Counts an event if it lies in the time.
    void add(KeyEvent event) {
        add(event, 1);
        if (isWithin(stampMs(event))) {
            revisions.merge(event.revision(), 1, Integer::sum);
        }
    }

    /// Counts events that stand for others too. They do not tell which revisions changed many keys.
    void add(EventSample sample) {
        sample.events().forEach(event -> add(event, sample.times()));
    }

    private void add(KeyEvent event, double times) {
        long stampMs = stampMs(event);
        if (isWithin(stampMs)) {
            (event instanceof KeyEvent.Put ? puts : deletes)[part(stampMs)] += times;
        }
    }

    private static long stampMs(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Put put -> put.pair().version().stampMs();
            case KeyEvent.Deleted deleted -> deleted.stampMs();
        };
    }

    private boolean isWithin(long stampMs) {
        return stampMs >= fromMillis && stampMs < toMillis;
    }

    /// Returns the part of the time in which a moment lies.
    private int part(long stampMs) {
        return (int) ((stampMs - fromMillis) * puts.length / (toMillis - fromMillis));
    }

    /// Returns the revisions that changed many keys, each with their number.
    List<Map.Entry<Long, Integer>> large() {
        return revisions.entrySet().stream()
                .filter(revision -> revision.getValue() >= LargeChange.KEYS_MIN)
                .toList();
    }

    /// Returns how much happened in each part of the time.
    ///
    /// @param large the revisions that changed many keys
    /// @param isExact whether everything was counted, and no samples
    Activity activity(List<LargeChange> large, boolean isExact) {
        List<Activity.Part> parts = IntStream.range(0, puts.length)
                .mapToObj(i -> new Activity.Part(Math.round(puts[i]), Math.round(deletes[i])))
                .toList();
        return new Activity(parts, large, isExact);
    }
}
