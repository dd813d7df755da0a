package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.time.Duration;
import java.time.Instant;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds which of the [Candidates] one [Deletion] took. Confined to one thread.
final class DeletionLosses {
    /// How long before a deletion the start of its burst is looked for.
    private static final Duration LOOK_BACK = Duration.ofMinutes(5);

    private final Storage storage;
    private final Deletion deletion;
    private final Candidates candidates;
    private final Losses losses;
    private final List<ObjectKey> outdated = new ArrayList<>();

    private DeletionLosses(Storage storage, Deletion deletion) {
        this.storage = storage;
        this.deletion = deletion;
        this.candidates = new Candidates(storage, deletion);
        this.losses = new Losses(deletion.moment(), deletion.isChosen());
        losses.elsewhere.addAll(Gaps.of(storage)
                .between(deletion.moment(), deletion.isChosen() ? Long.MAX_VALUE : deletion.moment() + 1));
    }

    static Losses of(Storage storage, Deletion deletion, Instant now, Observer observer) {
        DeletionLosses finder = new DeletionLosses(storage, deletion);
        Map<ObjectKey, Candidate> members = finder.members();
        members.values().forEach(finder::decide);
        finder.nameUnreadableNeighbours(members.keySet(), finder.candidates::isMissing);
        try {
            if (deletion.isChosen()) {
                finder.nameWhatFollowed(members.keySet(), observer);
            } else {
                finder.nameRestOfBurst(now, observer);
            }
        } catch (KubeException e) { // Too much else has happened, which need not stop this restore.
            finder.losses.elsewhere.add(e.notice());
        }
        return finder.losses;
    }

    /// Finds what a backup has of the root. Only the target can tell which of that is lost, so the
    /// [RestorePlanner] is given all that Kubernetes does not make anew.
    static Losses ofBackup(Storage backup, Deletion deletion, Target target) {
        DeletionLosses finder = new DeletionLosses(backup, deletion);
        Predicate<ObjectKey> isMissing = key -> target.currentOf(key).isEmpty();
        Map<ObjectKey, Candidate> members = finder.members();
        for (Candidate member : members.values()) {
            if (!member.isDerived()) {
                finder.want(member, deletion.isChosen());
            } else if (isMissing.test(member.key())) {
                finder.losses.leave(member.key(), Reason.MADE_ANEW.of());
            }
        }
        finder.nameUnreadableNeighbours(members.keySet(), isMissing);
        return finder.losses;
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
                        .anyMatch(last -> KubeObject.of(last).ofOwners("uid").contains(owner.uid()));
    }

    private void decide(Candidate member) {
        ObjectKey key = member.key();
        Optional<Version> now = candidates.isMissing(key) ? Optional.empty() : storage.get(key.key(), 0);
        KubeObject present = now.map(KubeObject::of).orElse(KubeObject.ABSENT);
        boolean isSame = now.isPresent() && isSameObject(member, now.get(), present);
        if (isSame && !present.isTerminating()) {
            if (!present.isReadable()
                    && !Arrays.equals(now.orElseThrow().value(), member.read(storage, deletion.moment()))) {
                losses.leave(key, Reason.MAYBE_TERMINATING.of());
            }
        } else if (member.isDerived()) {
            losses.leave(key, Reason.MADE_ANEW.of());
        } else if ((now.isEmpty() || isSame) && isDeletedLater(key)) {
            losses.leave(key, Reason.DELETED_LATER.of(deletion.moment()));
        } else {
            want(member, deletion.isChosen() && !isSame);
        }
    }

    private void want(Candidate member, boolean asItWasThen) {
        Candidate intact = candidates.last(member, object -> !object.isTerminating());
        Candidate wanted = asItWasThen || member.uid().isEmpty() || intact.uid().isEmpty() ? member : intact;
        Optional<Notice> remark = Optional.empty();
        if (wanted.revision() != intact.revision() && !digest(wanted).equals(digest(intact))) {
            outdated.add(member.key());
            remark = Optional.of(Reason.HAD_NEWER.of(intact.revision()));
        }
        losses.wanted.add(new Losses.Deleted(wanted, candidates.last(intact, _ -> true), remark));
    }

    private String digest(Candidate version) {
        return StoredObject.digest(version.read(storage, deletion.moment()));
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

    /// Names the encrypted objects that are gone from the same namespaces: they may be dependents.
    private void nameUnreadableNeighbours(Set<ObjectKey> members, Predicate<ObjectKey> isMissing) {
        Set<String> namespaces = members.stream().map(ObjectKey::namespace).collect(Collectors.toSet());
        candidates.byKey().forEach((key, each) -> {
            if (each.uid().isEmpty()
                    && !members.contains(key)
                    && namespaces.contains(key.namespace())
                    && isMissing.test(key)) {
                losses.leave(key, Reason.OWNER_UNKNOWN.of());
            }
        });
    }

    private void nameWhatFollowed(Set<ObjectKey> members, Observer observer) {
        String undo = Notice.COMMAND + "undo --after-rev " + deletion.moment();
        if (!outdated.isEmpty()) {
            losses.warnings.add(Reason.OUTDATED.of(ObjectKey.names(outdated), undo + " --deleted-only"));
        }
        List<Change> changes = ChangeScan.of(storage, deletion.moment(), Long.MAX_VALUE, Selection.ALL, observer);
        losses.nameOthers(changes.stream().filter(Change::isLoss), Reason.ALSO_DELETED, undo + " --deleted-only");
        losses.nameOthers(
                changes.stream().filter(it -> it.type() == Change.Type.EDITED && members.contains(it.key())),
                Reason.ALSO_EDITED,
                undo + " " + deletion.root().arguments());
    }

    private void nameRestOfBurst(Instant now, Observer observer) {
        long start = deletion.moment() + 1;
        Instant begun = storage.history(deletion.root().key(), start + 1)
                .findFirst()
                .map(it -> Instant.ofEpochMilli(it.stampMs()))
                .orElse(now);
        long after = Math.min(
                deletion.moment(),
                Reach.since(storage, begun.minus(LOOK_BACK), now).after());
        for (Burst burst : Burst.list(storage, after, Selection.ALL, observer)) {
            if (burst.changes().stream().anyMatch(change -> change.revision() == start)) {
                losses.nameOthers(
                        burst.changes().stream().filter(Change::isLoss),
                        Reason.ALSO_DELETED,
                        Notice.COMMAND + "undo --burst " + burst.id());
            }
        }
    }
}
