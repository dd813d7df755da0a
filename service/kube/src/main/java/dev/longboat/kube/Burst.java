package dev.longboat.kube;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Changes that probably had one reason, as the [BurstGrouping] finds them. What a deletion took
/// with it belongs to it, however late. Confined to one thread.
///
/// @param first the revision at which it began
/// @param last that of its last change which no other one has caused
/// @param changes those that are listed, oldest first
public record Burst(long first, long last, List<Change> changes) {

    /// Returns the bursts after a revision that have selected changes, the newest first.
    public static List<Burst> list(Storage storage, long after, Selection selection, Observer observer) {
        return of(ChangeScan.inContext(storage, after, Long.MAX_VALUE, selection, observer))
                .reversed();
    }

    static List<Burst> of(List<Change> changes) {
        return BurstGrouping.of(changes).stream()
                .map(group -> new Burst(
                        group.getFirst().revision(),
                        group.stream()
                                .mapToLong(it -> it.origin().revision())
                                .max()
                                .orElseThrow(),
                        group.stream().filter(it -> it.isSelected).toList()))
                .filter(burst -> !burst.changes.isEmpty())
                .toList();
    }

    /// The text by which [Span#ofBurst] finds it again.
    public String id() {
        return first == last ? Long.toString(first) : first + "-" + last;
    }

    /// Whether it has an edit, or a deletion that has not been taken back.
    public boolean canBeUndone() {
        return changes.stream().anyMatch(change -> change.isLoss() || change.type() == Change.Type.EDITED);
    }

    /// Returns how many changes it has of each type.
    public Map<Change.Type, Long> counts() {
        return changes.stream().collect(Collectors.groupingBy(Change::type, TreeMap::new, Collectors.counting()));
    }
}
