package dev.longboat.engine;

import dev.longboat.api.View;
import dev.longboat.engine.ModelEvent.Delete;
import dev.longboat.engine.ModelEvent.Put;
import dev.longboat.engine.ModelEvent.Removal;
import dev.longboat.rows.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// One key of a [StoreModel], as a read finds it. Immutable.
///
/// @param events its changes up to the beginning of the read, oldest first
record KeyModel(List<ModelEvent> events) {
    /// Returns all puts and deletes that can be seen, newest first.
    List<ModelEvent> seen(Reach reach) {
        List<Removal> removals = new ArrayList<>();
        List<ModelEvent> seen = new ArrayList<>();
        for (ModelEvent event : events.reversed()) {
            if (event instanceof Removal removal) {
                removals.add(removal);
            } else if (!isRemoved(event, removals)) {
                if (!seen.isEmpty() && event.ordinal() <= events.getLast().ordinal() - reach.versionsMax()) {
                    return seen;
                }
                seen.add(event);
                if (event.revision() <= reach.horizon() || (reach.limitsVersions() && event instanceof Delete)) {
                    return seen;
                }
            }
        }
        return seen;
    }

    static boolean isRemoved(ModelEvent event, List<Removal> removals) {
        return removals.stream().anyMatch(each -> each.from() <= event.revision() && event.revision() <= each.to());
    }

    /// Returns the history that a read with a view gets, newest first.
    List<ModelEvent> history(View view, Reach reach) {
        List<ModelEvent> seen = seen(reach);
        return IntStream.range(0, seen.size())
                .filter(i -> seen.get(i) instanceof Put || (i + 1 < seen.size() && seen.get(i + 1) instanceof Put))
                .mapToObj(seen::get)
                .filter(event -> event.isWithin(view))
                .toList();
    }

    /// Returns the revision of the oldest version that a trim keeps, if it removes any.
    Optional<Long> keptByTrim(int keep, Reach reach) {
        List<ModelEvent> standing =
                seen(reach).stream().filter(Put.class::isInstance).toList();
        return standing.size() > keep ? Optional.of(standing.get(keep - 1).revision()) : Optional.empty();
    }

    /// Returns the revision of the newest event up to `then`, if a version behind it can be seen.
    Optional<Long> keptBefore(long then, Reach reach) {
        List<ModelEvent> old =
                seen(reach).stream().filter(event -> event.revision() <= then).toList();
        return old.stream().skip(1).anyMatch(Put.class::isInstance)
                ? Optional.of(old.getFirst().revision())
                : Optional.empty();
    }

    /// Returns its purges and erases, with or without its trims.
    List<Removal> removals(boolean withTrims) {
        return events.stream()
                .filter(Removal.class::isInstance)
                .map(Removal.class::cast)
                .filter(removal -> withTrims || !removal.isTrim())
                .toList();
    }

    /// Whether the view's version existed and was neither purged nor erased, since the key last
    /// began at ordinal 1. An erase may leave a key without the versions that a trim has kept.
    boolean had(View view) {
        int born = IntStream.range(0, events.size())
                .filter(i -> events.get(i) instanceof Put put && put.ordinal() == 1)
                .max()
                .orElse(0);
        List<ModelEvent> life = events.subList(born, events.size());
        KeyModel key = new KeyModel(life);
        List<Removal> removals = key.removals(key.removals(false).stream().anyMatch(it -> it.from() == it.to()));
        return life.reversed().stream()
                .filter(event -> !(event instanceof Removal) && !isRemoved(event, removals))
                .filter(event -> event.isWithin(view))
                .findFirst()
                .filter(Put.class::isInstance)
                .isPresent();
    }
}
