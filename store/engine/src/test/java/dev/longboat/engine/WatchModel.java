package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.ModelEvent.Delete;
import dev.longboat.engine.ModelEvent.Put;
import dev.longboat.engine.ModelEvent.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Computes what a watch must report, from the changes in a [StoreModel]. Confined to the test's
/// thread.
record WatchModel(StoreModel model) {
    /// Returns what a watch that is asked now reports of the revisions `from` to `to`.
    List<String> watched(WatchQuery request, long from, long to) {
        List<String> told = new ArrayList<>();
        model.changed(from, to)
                .forEach((at, keys) -> keys.stream()
                        .filter(request.keys()::contains)
                        .forEach(key -> watched(request, at, key).ifPresent(told::add)));
        return told;
    }

    private Optional<String> watched(WatchQuery request, long at, Key key) {
        List<ModelEvent> events = model.events(key);
        ModelEvent event = events.stream()
                .filter(each -> each.revision() == at)
                .findFirst()
                .orElseThrow();
        List<Removal> removals = events.stream()
                .filter(Removal.class::isInstance)
                .map(Removal.class::cast)
                .toList();
        boolean isKept = !model.reach().limitsVersions()
                || event.revision() == events.getLast().revision()
                || (event instanceof Put
                        && model.seen(key, model.revision(), model.reach()).contains(event));
        if (KeyModel.isRemoved(event, removals) || !isKept) {
            return Optional.empty();
        }
        Optional<Put> now = event instanceof Delete ? Optional.empty() : model.find(key, model.revision(), View.at(at));
        if (event instanceof Removal removal && now.isPresent() && now.get().revision() > removal.to()) {
            return Optional.empty();
        }
        if (event instanceof Removal removal && now.isEmpty() && hadEnded(key, removal)) {
            return Optional.empty();
        }
        Optional<String> previous = request.previous() && at > Math.max(2, horizon(key))
                ? model.find(key, model.revision(), View.at(at - 1)).map(Told::version)
                : Optional.empty();
        return now.isPresent()
                ? now.filter(_ -> request.puts()).map(put -> Told.watched(at, Told.version(put), previous))
                : Optional.of(Told.watched(at, Told.key(key) + " " + Told.ended(event), previous))
                        .filter(_ -> request.deletes());
    }

    private long horizon(Key key) {
        return RuleModel.along(key, model.reach()).horizon();
    }

    /// Whether a removal only took away what was behind the delete of a key.
    private boolean hadEnded(Key key, Removal removal) {
        return model.seen(key, model.revision(), model.reach()).stream()
                .filter(event -> event.revision() <= removal.revision())
                .findFirst()
                .filter(left -> left.revision() > removal.to())
                .filter(left -> left.revision() >= horizon(key))
                .filter(left ->
                        left.revision() == horizon(key) || !model.reach().limitsVersions())
                .isPresent();
    }
}
