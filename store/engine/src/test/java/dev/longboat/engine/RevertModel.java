package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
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

    private final List<LeftKey> left = new ArrayList<>();
    private long created;
    private long changed;
    private long deleted;
    private long unchanged;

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
        keys.stream().filter(this::isKept).forEach(key -> revert(key, unreadable.contains(key), false));
        noteIfChanged();
        return new Reverted(0, model.revision(), created, changed, deleted, unchanged, LeftAlone.of(left));
    }

    private void noteIfChanged() {
        if (created + changed + deleted > 0) {
            model.sources.put(model.revision(), then);
        }
    }

    /// Prefixes that have forgotten the revision are left out.
    private boolean isKept(Key key) {
        return RuleModel.along(key, model.reach()).horizon() <= then;
    }

    private void revert(Key key, boolean isUnreadable, boolean isUndo) {
        Optional<Put> live = model.find(key, before, View.NEWEST);
        Optional<Put> old = model.find(key, before, View.at(then));
        if (isUnreadable) {
            left.add(new LeftKey(key, LeftKey.Reason.LOST));
        } else if (isUndo && old.isPresent() && live.isPresent() && isEditUnderLease(old.get(), live.get())) {
            model.add(
                    key,
                    model.written(
                            key, live, old.get().version().lease(), old.get().value()));
            changed++;
        } else if (old.isPresent() && live.isPresent() && isSame(live.get(), old.get())) {
            unchanged++;
        } else if (old.isPresent() && old.get().version().lease() != 0) {
            leaveLeased(key, old.get());
        } else if (old.isPresent()) {
            model.add(key, model.written(key, live, 0, old.get().value()));
            created += live.isPresent() ? 0 : 1;
            changed += live.isPresent() ? 1 : 0;
        } else if (mayHaveExisted(key)) {
            left.add(new LeftKey(key, LeftKey.Reason.LOST));
        } else if (live.isPresent()) {
            if (model.had(key, then, View.at(then), model.reach())) {
                throw new AssertionError(key + " existed at revision " + then + ", and was deleted");
            }
            model.add(key, new Delete(model.revision(), model.ordinal(key), model.stamp(key), model.author()));
            deleted++;
        }
    }

    private void leaveLeased(Key key, Put old) {
        left.add(new LeftKey(key, hasEnded(old) ? LeftKey.Reason.EXPIRED : LeftKey.Reason.LEASED));
    }

    private static boolean isSame(ModelEvent one, ModelEvent other) {
        return (one instanceof Put put && other instanceof Put again)
                ? (put.version().lease() == 0) == (again.version().lease() == 0)
                        && Arrays.equals(put.value(), again.value())
                : one instanceof Delete && other instanceof Delete;
    }

    private boolean hasEnded(ModelEvent event) {
        return event instanceof Put put
                && put.version().lease() != 0
                && model.leases().stream().noneMatch(lease -> lease.holds(put.version()));
    }

    /// Takes back what the revision after the earlier one did, but for the conflicts, and tells
    /// what became of its keys.
    Undone undo() {
        for (Key key :
                model.keys().stream().filter(this::isKept).filter(this::isTold).toList()) {
            Optional<Put> live = model.find(key, before, View.NEWEST);
            Optional<Put> old = model.find(key, before, View.at(then));
            if (isAsWritten(key)) {
                revert(key, false, true);
            } else if (old.isPresent()
                    && old.get().version().lease() != 0
                    && (hasEnded(old.get())
                            || live.filter(put -> isSameLife(old.get(), put)).isEmpty())) {
                leaveLeased(key, old.get());
            } else if (isUndone(newest(key))) {
                left.add(new LeftKey(key, LeftKey.Reason.LOST));
            } else if ((live.isPresent()
                    ? old.isPresent() && isSame(live.get(), old.get())
                    : old.isEmpty() && !mayHaveExisted(key))) {
                unchanged++;
            } else {
                left.add(new LeftKey(key, LeftKey.Reason.CHANGED));
            }
        }
        noteIfChanged();
        return new Undone(0, model.revision(), created + changed + deleted, unchanged, LeftAlone.of(left));
    }

    /// Whether later changes have been taken back, have changed nothing, or are an expiry.
    private boolean isAsWritten(Key key) {
        List<ModelEvent> events = model.seen(key, before, model.reach()).reversed().stream()
                .filter(it -> it.revision() > then)
                .toList();
        if (events.isEmpty() || !isUndone(events.getFirst())) {
            return false;
        }
        ModelEvent own = events.getFirst();
        long source = before;
        for (int i = events.size() - 1; i > 0; i--) {
            ModelEvent event = events.get(i);
            if (event.revision() > source) {
                continue;
            } else if (hasEnded(own) && event instanceof Delete && hasEnded(events.get(i - 1))) {
                return true;
            } else if (!isSame(event, own)) {
                return false;
            }
            source = model.sources.getOrDefault(event.revision(), event.revision() - 1);
        }
        return source > then;
    }

    private static boolean isSameLife(Put old, Put live) {
        return old.version().createRevision() == live.version().createRevision();
    }

    /// Whether a version differs from an older one whose lease still lives.
    private boolean isEditUnderLease(Put old, Put live) {
        return model.leases().stream().anyMatch(lease -> lease.holds(old.version()))
                && isSameLife(old, live)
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
