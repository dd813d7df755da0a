package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Action;
import dev.longboat.kube.RestorePlan.Item;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// How an object of the target differs from an old version, and the ways to put that into a plan.
/// Confined to one thread.
final class Difference {
    private final Draft draft;
    private final Candidate object;
    private final Version then;
    private final Version now;
    private final KubeObject old;
    private final KubeObject present;
    private final List<List<String>> paths = new ArrayList<>();

    Difference(Draft draft, Candidate object, Version now) {
        this.draft = draft;
        this.object = object;
        this.then = draft.version(object);
        this.now = now;
        this.old = KubeObject.of(then);
        this.present = KubeObject.of(now);
        if (isReadable()) {
            paths.addAll(StoredObject.of(then).differences(StoredObject.of(now)));
        }
    }

    KubeObject present() {
        return present;
    }

    boolean isReadable() {
        return old.isReadable() && present.isReadable();
    }

    boolean isSameObject() {
        return isReadable() ? old.uid().equals(present.uid()) : isNone();
    }

    boolean isNone() {
        return isReadable() ? paths.isEmpty() : Arrays.equals(then.value(), now.value());
    }

    /// Forgets all that differs apart from some paths.
    void narrowTo(Set<List<String>> edited) {
        paths.removeIf(path -> !touches(path, edited));
    }

    /// Forgets the fields that controllers have written last.
    void ignoreControlled() {
        paths.removeIf(path -> Attribution.isControlled(present, path));
    }

    boolean isAt(Set<List<String>> edited) {
        return paths.stream().anyMatch(path -> touches(path, edited));
    }

    /// Whether the target's object differs from another version at some paths.
    boolean hasChangedSince(Candidate version, Set<List<String>> edited) {
        Version other = draft.version(version);
        return (present.isReadable() && !version.uid().isEmpty())
                ? StoredObject.of(other).differences(StoredObject.of(now)).stream()
                        .anyMatch(path -> touches(path, edited))
                : !Arrays.equals(other.value(), now.value());
    }

    /// Whether the target's object differs from what some edits left, other than by a controller.
    boolean isEditedAfter(Losses.Edited edits, Set<List<String>> edited) {
        if (!present.isReadable() || edits.edited().uid().isEmpty()) {
            return hasChangedSince(edits.edited(), edited);
        }
        return StoredObject.of(draft.version(edits.edited())).differences(StoredObject.of(now)).stream()
                .anyMatch(path -> touches(path, edited) && !isOfController(path, edits));
    }

    /// A list may have several managers, and a revert resets them, so history is asked too.
    private boolean isOfController(List<String> path, Losses.Edited edits) {
        return Attribution.isControlled(present, path)
                || edits.followUp()
                        .filter(writes -> touches(path, writes.paths())
                                && !touches(path, edits.otherPaths())
                                && !hasChangedSince(writes.last(), Set.of(path)))
                        .isPresent();
    }

    private static boolean touches(List<String> path, Set<List<String>> others) {
        return others.stream()
                .anyMatch(other ->
                        Collections.indexOfSubList(path, other) == 0 || Collections.indexOfSubList(other, path) == 0);
    }

    void leave(Notice why) {
        proposeLabels();
        draft.leave(new Item(object.key(), Action.SKIP, present.fieldsAt(paths, old), Optional.of(why)));
    }

    /// Plans to write the old bytes.
    void takeWhole(Action action) {
        add(new Item(object.key(), action, present.fieldsAt(paths, old), Optional.empty()), List.of());
    }

    /// Plans to write those of the old fields that may change.
    void takeFields(Action action) {
        if (!isReadable() || !StoredObject.of(now).fits(StoredObject.of(then))) {
            leave(Reason.NOT_COMPARABLE.of());
            return;
        }
        FixedFields rules = new FixedFields(object.key(), old, present, draft.definitionOf(object.key()));
        List<List<String>> fixed = paths.stream().filter(rules::has).toList();
        List<List<String>> free =
                paths.stream().filter(path -> !fixed.contains(path)).toList();
        Notice staying = Reason.FIXED.of(String.join(", ", present.fieldsAt(fixed, old)));
        if (free.isEmpty()) {
            proposeLabels();
            draft.leave(object.key(), staying);
        } else {
            Optional<Notice> remark = fixed.isEmpty() ? Optional.empty() : Optional.of(staying);
            add(new Item(object.key(), action, present.fieldsAt(free, old), remark), free);
        }
    }

    private void add(Item item, List<List<String>> taken) {
        draft.add(new Step(object, item, Optional.of(StoredObject.digest(now.value())), taken, Optional.empty()));
    }

    private void proposeLabels() {
        ManualSteps.relabel(object.key(), old, paths, isSameObject()).ifPresent(draft.manualSteps::add);
    }
}
