package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what the changes of a [Span] have deleted or edited. Confined to one thread.
final class SpanLosses {

    private final Storage storage;
    private final Span span;
    private final Losses losses;

    /// The changes that have set off those of the burst, if the span is one.
    private final Set<Change> origins;

    private SpanLosses(Storage storage, Span span, List<Change> changes) {
        this.storage = storage;
        this.span = span;
        this.losses = new Losses(span.start().after(), false);
        this.origins = span.isBurst() ? originsOfBurst(changes, losses.moment + 1, span.until()) : Set.of();
    }

    private static Set<Change> originsOfBurst(List<Change> changes, long first, long last) {
        List<Change> begun =
                changes.stream().filter(it -> it.origin().revision() <= last).toList();
        return BurstGrouping.of(begun).stream()
                .filter(group -> group.stream().anyMatch(change -> change.revision() == first))
                .flatMap(List::stream)
                .map(Change::origin)
                .collect(Collectors.toSet());
    }

    static Losses of(Storage storage, Span span, Observer observer) {
        long after = span.start().after();
        List<Change> changes = span.isBurst()
                ? ChangeScan.inContext(storage, after, span.until(), span.selection(), observer)
                : ChangeScan.of(storage, after, span.until(), span.selection(), observer);
        List<Change> later =
                changes.stream().filter(it -> it.revision() > after).toList();
        return new SpanLosses(storage, span, changes).find(later);
    }

    private Losses find(List<Change> changes) {
        if (span.isBurst() && origins.isEmpty()) {
            throw new KubeException(Reason.NO_BURST.of(span.burstId()));
        }
        changes.stream()
                .collect(Collectors.groupingBy(Change::key, LinkedHashMap::new, Collectors.toList()))
                .forEach(this::decide);
        span.start().limit().ifPresent(losses.elsewhere::add);
        losses.elsewhere.addAll(Gaps.of(storage).between(losses.moment, span.until()));
        if (span.isBurst()) { // Changes that were copied together look like one burst.
            losses.elsewhere.addAll(new Outages(storage).between(losses.moment, span.until()));
        }
        losses.nameOthers(
                changes.stream()
                        .filter(change -> change.isLoss() && change.origin().revision() <= span.until())
                        .filter(change -> isInSpan(change) || !change.origin().isSteady),
                Reason.ALSO_DELETED,
                span.commandForDeletions());
        losses.nameOthers(
                changes.stream()
                        .filter(change ->
                                isInSpan(change) && !change.isSelected && change.type() == Change.Type.EDITED),
                Reason.ALSO_EDITED,
                span.command());
        return losses;
    }

    private boolean isInSpan(Change change) {
        Change origin = change.origin();
        return !origin.isRoutine && origin.revision() <= span.until() && (!span.isBurst() || origins.contains(origin));
    }

    /// Whether a change is in the span, and it or one of its causes is selected.
    private boolean isMeant(Change change) {
        return isInSpan(change) && change.withCauses().anyMatch(each -> each.isSelected);
    }

    private void decide(ObjectKey key, List<Change> changes) {
        List<Change> meant = changes.stream().filter(this::isMeant).toList();
        Optional<Change> last = lastDeletion(meant);
        Optional<Change> deletion = last.flatMap(it -> lasting(it, changes));
        // An object that has come back is as it last was, so its earlier edits stay.
        long since = last.flatMap(it -> it.comeback).map(Change::revision).orElse(0L);
        List<Change> edits = meant.stream()
                .filter(it -> it.type() == Change.Type.EDITED && it.revision() > since)
                .toList();
        if (deletion.isPresent() && isMeant(deletion.get())) {
            deleted(deletion.get(), edits, namesake(deletion.get(), meant));
        } else if (deletion.isPresent()) {
            losses.leave(key, Reason.DELETED_AFTER.of(key.command("restore")));
        } else if (changes.stream()
                .anyMatch(it -> it.type() == Change.Type.MADE && it.revision() > since && isMeant(it))) {
            losses.leave(key, Reason.MADE.of());
        } else if (!edits.isEmpty() && span.edits() != Span.Edits.NONE) {
            edited(key, edits, changes.subList(changes.indexOf(edits.getFirst()), changes.size()));
        }
    }

    /// Of several objects that had one name, the last is meant, unless a restore has replaced it.
    private static Optional<Change> lastDeletion(List<Change> changes) {
        return changes.reversed().stream()
                .filter(Change::isDeletion)
                .filter(deletion -> changes.stream()
                        .noneMatch(it -> it.type() == Change.Type.RESTORED && it.revision() == deletion.revision()))
                .findFirst();
    }

    /// Returns a deletion or, if its object has come back, the next one that was not taken back.
    private static Optional<Change> lasting(Change deletion, List<Change> changes) {
        return deletion.comeback.isEmpty()
                ? Optional.of(deletion)
                : changes.stream()
                        .filter(it -> it.isLoss()
                                && it.revision() > deletion.comeback.get().revision())
                        .findFirst();
    }

    private static Optional<Notice> namesake(Change deletion, List<Change> changes) {
        return changes.stream()
                .filter(it -> it.isLoss() && it.revision() < deletion.revision())
                .findFirst()
                .map(it -> Reason.HAD_NAMESAKE.of(it.key().command("undo") + " --replace --burst " + it.revision()));
    }

    private void deleted(Change deletion, List<Change> allEdits, Optional<Notice> namesake) {
        ObjectKey key = deletion.key();
        if (deletion.before.isEmpty()) {
            losses.leave(key, Reason.DELETED_BEFORE.of(key.command("restore")));
            return;
        }
        Candidate intact = deletion.before.get();
        Candidate last = deletion.after.orElse(intact);
        List<Change> edits = allEdits.stream()
                .filter(edit -> edit.revision() > intact.createRevision() && edit.revision() < deletion.revision())
                .toList();
        if (!intact.uid().isEmpty()) {
            Optional<Notice> remark = edits.stream()
                    .findFirst()
                    .map(first -> Reason.EDITED_BEFORE.of(key.command("undo") + " --after-rev " + (first.revision() - 1)
                            + " --until-rev " + edits.getLast().revision()));
            Optional<Notice> young =
                    Optional.of(Reason.SHORT_LIVED.of()).filter(_ -> intact.createRevision() > losses.moment);
            losses.wanted.add(
                    new Losses.Deleted(intact, last, namesake.or(() -> remark).or(() -> young)));
        } else if (key.isPlainData()) {
            losses.wanted.add(new Losses.Deleted(
                    beforeUninstall(deletion, intact).orElse(intact),
                    last,
                    namesake.or(() -> Optional.of(Reason.UNREAD_LAST.of()))));
        } else if (key.isContainer() && edits.isEmpty()) {
            losses.leave(key, Reason.NEEDS_MOMENT.of(key));
        } else { // Any of the unreadable writes may have been the start of its deletion.
            losses.wanted.add(new Losses.Deleted(
                    edits.stream().findFirst().flatMap(edit -> edit.before).orElse(intact), last, namesake));
        }
    }

    /// Helm marks the newest record of a release before it uninstalls that. If the record is
    /// encrypted, the mark is taken to be a write shortly before the record's own deletion.
    private Optional<Candidate> beforeUninstall(Change deletion, Candidate last) {
        ObjectKey key = last.key();
        Matcher name = Provenance.HELM_RECORD.matcher(key.name());
        if (!name.matches() || deletion.cause.isPresent() || last.revision() == last.createRevision()) {
            return Optional.empty();
        }
        String successor = key.parent() + name.group("stem") + (Long.parseLong(name.group("version")) + 1);
        List<Version> versions = storage.historyPage(key.key(), last.revision() + 1, 2);
        boolean isMarked = versions.size() == 2
                && versions.getFirst().stampMs()
                        > deletion.time().minus(Duration.ofMinutes(10)).toEpochMilli()
                && storage.get(successor, Math.max(losses.moment, last.revision()))
                        .isEmpty();
        return isMarked
                ? Optional.of(Candidate.of(
                        key, versions.getLast(), KubeObject.of(versions.getLast()), new Kinds(storage), true))
                : Optional.empty();
    }

    /// @param since all changes of the object from the first of the edits on
    private void edited(ObjectKey key, List<Change> edits, List<Change> since) {
        Optional<Candidate> before = edits.getFirst().before;
        boolean isUnnamedSecret =
                key.isIn(ObjectKey.SECRETS) && span.selection().name().isEmpty();
        if (before.isEmpty()) {
            losses.leave(key, Reason.EDIT_FORGOTTEN.of());
        } else if (isUnnamedSecret && Provenance.HELM_RECORD.matcher(key.name()).matches()) {
            losses.leave(key, Reason.HELM_RECORD.of());
        } else if (isUnnamedSecret && span.edits() != Span.Edits.ALL) {
            losses.leave(key, Reason.SECRET_EDIT.of(span.command() + " " + key.arguments()));
        } else {

            List<Change> others = since.stream().filter(it -> !isMeant(it)).toList();
            long end = edits.getLast().revision();
            losses.wanted.add(new Losses.Edited(
                    before.get(),
                    edits.getLast().after.orElseThrow(),
                    paths(edits.stream()),
                    paths(others.stream()),
                    paths(others.stream().filter(change -> change.revision() < end)),
                    since.stream().flatMap(change -> change.followUp.stream()).reduce(Change.ControllerWrites::then)));
        }
    }

    private static Set<List<String>> paths(Stream<Change> edits) {
        return edits.flatMap(edit -> edit.detail.paths().stream()).collect(Collectors.toSet());
    }
}
