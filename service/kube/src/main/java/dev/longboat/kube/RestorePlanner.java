package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Item;
import dev.longboat.kube.RestorePlan.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which of the [Candidates] a deletion took, and which of these can come back and stay.
/// Confined to one thread.
final class RestorePlanner {
    private final Storage storage;
    private final Deletion deletion;
    private final Candidates candidates;
    private final Map<ObjectKey, Step> steps = new LinkedHashMap<>();
    private final Map<ObjectKey, Notice> leftOut = new LinkedHashMap<>();
    private final Map<ObjectKey, Optional<String>> livingUids = new HashMap<>();

    private RestorePlanner(Storage storage, Deletion deletion) {
        this.storage = storage;
        this.deletion = deletion;
        this.candidates = new Candidates(storage, deletion);
    }

    static RestorePlan plan(Storage storage, Deletion deletion) {
        RestorePlanner planner = new RestorePlanner(storage, deletion);
        Map<ObjectKey, Candidate> members = planner.members();
        members.values().forEach(planner::decide);
        planner.leaveOutOrphans();
        planner.nameUnreadableNeighbours(members.keySet());
        List<Step> steps = List.copyOf(planner.steps.values());
        return new RestorePlan(deletion, steps, planner.items(), RestoreWarnings.of(storage, deletion.moment(), steps));
    }

    /// Returns the root with all that it contained or owned, directly or not.
    private Map<ObjectKey, Candidate> members() {
        Map<ObjectKey, List<Candidate>> below = new HashMap<>();
        for (Candidate each : candidates.byKey().values()) {
            Stream.concat(each.key().containers().stream(), each.ownerKeys().stream())
                    .forEach(above ->
                            below.computeIfAbsent(above, _ -> new ArrayList<>()).add(each));
        }
        Candidate root = candidates.byKey().get(deletion.root());
        if (root == null) {
            throw new KubeException(Reason.FORGOTTEN.of(deletion.root()));
        }
        Map<ObjectKey, Candidate> members = new LinkedHashMap<>(Map.of(root.key(), root));
        for (Deque<Candidate> open = new ArrayDeque<>(List.of(root)); !open.isEmpty(); ) {
            Candidate above = open.removeFirst();
            for (Candidate each : below.getOrDefault(above.key(), List.of())) {
                if (!members.containsKey(each.key())
                        && (each.key().containers().contains(above.key()) || staysOwned(each, above))) {
                    members.put(each.key(), each);
                    open.add(each);
                }
            }
        }
        return members;
    }

    /// Whether an object had this owner to the last. If it was orphaned, its end had another cause.
    private boolean staysOwned(Candidate dependent, Candidate owner) {
        if (dependent.owners().stream().noneMatch(reference -> reference.accepts(owner.uid()))) {
            return false;
        }
        return dependent.isDerived()
                || owner.uid().isEmpty()
                || storage.history(dependent.key().key(), Long.MAX_VALUE)
                        .filter(version -> version.createRevision() == dependent.createRevision())
                        .limit(1)
                        .anyMatch(last -> KubeObject.of(last)
                                .tree()
                                .at("/metadata/ownerReferences")
                                .findValuesAsString("uid")
                                .contains(owner.uid()));
    }

    private void decide(Candidate member) {
        ObjectKey key = member.key();
        Optional<Version> now = current(key);
        KubeObject present = now.map(KubeObject::of).orElse(KubeObject.ABSENT);
        boolean isSame = now.isPresent() && isSameObject(member, now.get(), present);
        if (isSame && !present.isTerminating()) {
            if (!present.isReadable()
                    && !Arrays.equals(now.orElseThrow().value(), member.read(storage, deletion.moment()))) {
                leftOut.put(key, Reason.MAYBE_TERMINATING.of());
            }
            return;
        }
        if (member.isDerived()) {
            leftOut.put(key, Reason.MADE_ANEW.of());
        } else if (now.isPresent() && !isSame) {
            leftOut.put(key, Reason.MADE_SINCE.of());
        } else if (isDeletedLater(key)) {
            leftOut.put(key, Reason.DELETED_LATER.of(deletion.moment()));
        } else {
            Candidate version = deletion.isChosen() && now.isEmpty() ? member : candidates.lastIntact(member);
            steps.put(key, new Step(version, now.map(Version::revision).orElse(0L)));
        }
    }

    private boolean isSameObject(Candidate member, Version now, KubeObject present) {
        return member.uid().isEmpty()
                ? now.createRevision() == member.createRevision()
                        || Arrays.equals(now.value(), member.read(storage, deletion.moment()))
                : member.uid().equals(present.uid());
    }

    private boolean isDeletedLater(ObjectKey key) {
        return deletion.end() != Deletion.OPEN
                && candidates.lastChange(key).stream().anyMatch(last -> last.revision() > deletion.end());
    }

    /// Leaves out what would lack its namespace or definition, or be collected for lack of owners.
    private void leaveOutOrphans() {
        int before;
        do {
            before = steps.size();
            for (Step step : List.copyOf(steps.values())) {
                lacking(step.object()).ifPresent(needed -> {
                    steps.remove(step.object().key());
                    leftOut.put(step.object().key(), Reason.NEEDS.of(needed));
                });
            }
        } while (steps.size() < before);
    }

    private Optional<ObjectKey> lacking(Candidate object) {
        boolean hasOwner = object.owners().stream()
                .anyMatch(owner -> owner.key().isEmpty()
                        || uidAfterwards(owner.key().get())
                                .filter(owner::accepts)
                                .isPresent());
        return object.key().containers().stream()
                .filter(container -> uidAfterwards(container).isEmpty())
                .findFirst()
                .or(() -> hasOwner
                        ? Optional.empty()
                        : object.ownerKeys().stream().findFirst());
    }

    /// Returns the UID that a key has after the restore; empty if it is missing or terminating.
    private Optional<String> uidAfterwards(ObjectKey key) {
        Step step = steps.get(key);
        return step != null
                ? Optional.of(step.object().uid())
                : livingUids.computeIfAbsent(
                        key,
                        _ -> current(key)
                                .map(KubeObject::of)
                                .filter(object -> !object.isTerminating())
                                .map(KubeObject::uid));
    }

    private Optional<Version> current(ObjectKey key) {
        return candidates.isMissing(key) ? Optional.empty() : storage.get(key.key(), 0);
    }

    /// Names the encrypted objects that are gone from the same namespaces: they may be dependents.
    private void nameUnreadableNeighbours(Set<ObjectKey> members) {
        Set<String> namespaces = members.stream().map(ObjectKey::namespace).collect(Collectors.toSet());
        candidates.byKey().forEach((key, each) -> {
            if (each.uid().isEmpty()
                    && candidates.isMissing(key)
                    && !members.contains(key)
                    && namespaces.contains(key.namespace())) {
                leftOut.put(key, Reason.OWNER_UNKNOWN.of());
            }
        });
    }

    private List<Item> items() {
        List<Item> items = new ArrayList<>();
        steps.forEach((key, step) -> items.add(new Item(key, true, remark(step))));
        leftOut.forEach((key, why) -> items.add(new Item(key, false, Optional.of(why))));
        return items;
    }

    private static Optional<Notice> remark(Step step) {
        if (step.expectedRevision() != 0) {
            return Optional.of(Reason.TERMINATING.of());
        }
        return step.object().uid().isEmpty() ? Optional.of(Reason.UNREAD.of()) : Optional.empty();
    }
}
