package dev.longboat.kube;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the [Outcome]s of objects in a plan's source, and in the backups that follow it. Confined
/// to one thread.
///
/// The newest backup that knows an object counts. Usually that is the newest of all. But history is
/// trimmed, so backups first have an object, then know its end, and then have forgotten it. A
/// binary search finds the middle ones, for all objects together and with one backup at a time.
final class OutcomeSearch {
    private final Draft draft;
    private final Map<ObjectKey, Outcome> outcomes = new LinkedHashMap<>();

    private OutcomeSearch(Draft draft) {
        this.draft = draft;
    }

    /// @param objects the last version of each in the source
    static Collection<Outcome> of(Draft draft, List<Candidate> objects) {
        OutcomeSearch search = new OutcomeSearch(draft);
        objects.forEach(
                last -> search.outcomes.put(last.key(), Outcome.in(draft.source, draft.gaps, last, draft.moment)));
        List<Storage.LaterBackup> later = objects.isEmpty() ? List.of() : draft.source.laterBackups();
        search.narrow(later, later.size() - 1, objects);
        return search.outcomes.values();
    }

    /// Asks one of the backups, and then those before or after it about what is still open.
    private void narrow(List<Storage.LaterBackup> backups, int index, List<Candidate> objects) {
        if (backups.isEmpty() || objects.isEmpty()) {
            return;
        }
        Set<ObjectKey> known = new HashSet<>();
        boolean isRead = backups.get(index).read(backup -> ask(backup, objects, known));
        List<Storage.LaterBackup> after = backups.subList(index + 1, backups.size());
        List<Storage.LaterBackup> others = new ArrayList<>(backups.subList(0, index));
        if (!isRead) {
            others.addAll(after);
        }
        narrow(after, after.size() / 2, open(objects, known::contains));
        narrow(others, others.size() / 2, open(objects, key -> !known.contains(key)));
    }

    private List<Candidate> open(List<Candidate> objects, Predicate<ObjectKey> isMeant) {
        return objects.stream()
                .filter(object -> isMeant.test(object.key()))
                .map(object -> Objects.requireNonNull(outcomes.get(object.key())))
                .filter(outcome -> outcome.outlivesBackup() && !FinishedWork.isFinished(draft.read(outcome.last())))
                .map(Outcome::last)
                .toList();
    }

    private void ask(Storage backup, List<Candidate> objects, Set<ObjectKey> known) {
        Gaps gaps = Gaps.of(backup);
        Kinds kinds = new Kinds(backup);
        for (Candidate object : objects) {
            lastVersion(backup, object).ifPresent(version -> {
                Candidate last = Candidate.of(object.key(), version, KubeObject.of(version), kinds, true);
                outcomes.put(object.key(), Outcome.in(backup, gaps, last, draft.moment));
                known.add(object.key());
            });
        }
    }

    private static Optional<Version> lastVersion(Storage backup, Candidate object) {
        return backup.history(object.key().key(), Long.MAX_VALUE)
                .takeWhile(version -> version.revision() >= object.revision())
                .filter(version -> !version.isDelete() && object.isSameObject(version, KubeObject.of(version)))
                .findFirst();
    }
}
