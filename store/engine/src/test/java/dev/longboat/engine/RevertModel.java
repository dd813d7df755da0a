package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Reverted;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.engine.ModelEvent.Delete;
import dev.longboat.engine.ModelEvent.Put;
import dev.longboat.engine.ModelEvent.Removal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Brings keys of a [StoreModel] back to what they were at an earlier revision. Confined to the
/// test's thread.
final class RevertModel {
    private final StoreModel model;
    private final long then;

    /// The revision before the revert.
    private final long before;

    /// Whether only some versions of a key are kept.
    private final boolean limitsVersions;

    RevertModel(StoreModel model, long then) {
        this.model = model;
        this.then = then;
        this.before = model.revision() - 1;
        this.limitsVersions = model.reach().limitsVersions();
    }

    /// Reverts these keys, and tells what became of them.
    ///
    /// @param unreadable those whose old values the disk does not give
    Reverted revert(List<Key> keys, List<Key> unreadable) {
        return revert(keys.stream().filter(this::isKept).toList(), unreadable, false);
    }

    /// Prefixes that have forgotten the revision are left out.
    private boolean isKept(Key key) {
        return RuleModel.along(key, model.reach()).horizon() <= then;
    }

    private Reverted revert(List<Key> keys, List<Key> unreadable, boolean isUndo) {
        long created = 0;
        long changed = 0;
        long deleted = 0;
        long unchanged = 0;
        List<Key> unknown = new ArrayList<>();
        for (Key key : keys) {
            Optional<Put> live = model.find(key, before, View.NEWEST);
            Optional<Put> old = model.find(key, before, View.at(then));
            if (unreadable.contains(key)) {
                unknown.add(key);
            } else if (isUndo && old.isPresent() && live.isPresent() && isEditUnderLease(old.get(), live.get())) {
                model.add(
                        key,
                        model.written(
                                key,
                                live,
                                old.get().version().lease(),
                                old.get().value()));
                changed++;
            } else if (old.isPresent()
                    && live.isPresent()
                    && (live.get().version().lease() == 0)
                            == (old.get().version().lease() == 0)
                    && Arrays.equals(live.get().value(), old.get().value())) {
                unchanged++;
            } else if (old.isPresent() && old.get().version().lease() != 0) {
                unknown.add(key);
            } else if (old.isPresent()) {
                model.add(key, model.written(key, live, 0, old.get().value()));
                created += live.isPresent() ? 0 : 1;
                changed += live.isPresent() ? 1 : 0;
            } else if (mayHaveExisted(key)) {
                unknown.add(key);
            } else if (live.isPresent()) {
                if (model.had(key, then, View.at(then), model.reach())) {
                    throw new AssertionError(key + " existed at revision " + then + ", and was deleted");
                }
                model.add(key, new Delete(model.revision(), model.ordinal(key), model.stamp(key), model.author()));
                deleted++;
            }
        }
        return new Reverted(model.revision(), created, changed, deleted, unchanged, unknown.size(), unknown);
    }

    /// Takes back what the revision after the earlier one did, and tells what became of its keys.
    Undone undo() {
        List<Key> told =
                model.keys().stream().filter(this::isKept).filter(this::isTold).toList();
        List<Key> taken = told.stream()
                .filter(key -> isUndone(newest(key)) && !(newest(key) instanceof Removal))
                .toList();
        Reverted done = revert(taken, List.of(), true);
        List<Key> left = told.stream()
                .filter(key -> !taken.contains(key) || done.unknownKeys().contains(key))
                .toList();
        return new Undone(model.revision(), done.keys(), done.unchanged(), left.size(), left);
    }

    /// Whether a version differs from an older one whose lease still lives.
    private boolean isEditUnderLease(Put old, Put live) {
        return model.leases().stream().anyMatch(lease -> lease.holds(old.version()))
                && (old.version().lease() != live.version().lease() || !Arrays.equals(old.value(), live.value()));
    }

    private ModelEvent newest(Key key) {
        return model.events(key).getLast();
    }

    private boolean isUndone(ModelEvent event) {
        return event.revision() == then + 1;
    }

    /// Whether a key is known to have been changed by the revision that is undone: its history
    /// tells of it, or nothing has happened to the key since.
    private boolean isTold(Key key) {
        return isUndone(newest(key))
                || model.history(key, before, View.NEWEST, model.reach()).stream()
                        .anyMatch(this::isUndone);
    }

    /// Whether a key of which a read of the earlier revision finds no version may have had one. The
    /// first change after that revision that can still be seen may prove that it had none.
    private boolean mayHaveExisted(Key key) {
        List<ModelEvent> events = model.events(key);
        boolean isRemoved = events.stream().anyMatch(event -> event instanceof Removal && event.revision() > then);
        boolean isForgotten = limitsVersions && then < before;
        if (events.getLast().revision() <= then || (!isRemoved && !isForgotten)) {
            return false;
        }
        ModelEvent first = events.getLast();
        for (ModelEvent event : model.seen(key, before, model.reach())) {
            if (event.revision() > then && !isMergedAway(event)) {
                first = event;
            }
        }
        int place = events.indexOf(first);
        return place > 0 && !(first instanceof Put put && provesAbsence(put.version(), events.get(place - 1)));
    }

    /// Whether merges may leave out a delete, so that nothing can depend on it.
    private boolean isMergedAway(ModelEvent event) {
        return event instanceof Delete
                && event.revision() != model.horizon()
                && (limitsVersions || event.revision() < model.horizon());
    }

    private boolean provesAbsence(KeyVersion version, ModelEvent previous) {
        boolean isFirstEver = version.version() == version.ordinal();
        boolean isCreated = version.version() == 1 && previous.revision() <= then;
        return version.createRevision() > then && (isFirstEver || isCreated);
    }
}
