package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns the writes of a span of revisions into [Change]s. Confined to one thread.
final class ChangeScan {
    /// The folders that get most of a cluster's writes, in their order. They are not even read.
    private static final List<String> HEARTBEATS =
            List.of(ObjectKey.EVENTS, "leases", "masterleases", "peerserverleases");

    /// The other folders that only Kubernetes and its drivers keep.
    private static final Set<String> DERIVED = Set.of(
            "certificatesigningrequests",
            "csistoragecapacities",
            "ipaddresses",
            "leasecandidates",
            "podcertificaterequests",
            "resourceslices",
            "storageversions",
            "volumeattachments");

    private static final int CHANGES_MAX = 200_000;

    /// How many revisions before a span are searched for causes and for steady series.
    private static final int CONTEXT_REVISIONS = 3000;

    private final Storage storage;
    private final long start;
    private final long moment;

    /// The folders that have forgotten the start, but not the moment.
    private final List<String> withoutContext;

    private final long spanEnd;
    private final Map<ObjectKey, Change> lastChanges = new HashMap<>();
    private final Gaps gaps;
    private final Selection selection;
    private final Kinds kinds;
    private final List<Change> changes = new ArrayList<>();
    private final Map<ObjectKey, List<Change>> deletions = new HashMap<>();
    private long keptBytes;
    private long writes;

    private ChangeScan(Storage storage, long start, long moment, long spanEnd, Selection selection) {
        this.storage = storage;
        this.start = start;
        this.moment = moment;
        this.withoutContext = ForgottenFolders.at(storage, start).keptIn(ForgottenFolders.at(storage, moment));
        this.spanEnd = spanEnd;
        this.selection = selection;
        this.kinds = new Kinds(storage);
        this.gaps = Gaps.of(storage);
    }

    /// Returns the changes after one revision and up to another, oldest first. Those outside the
    /// selection are among them, and marked. Later deletions follow, and later changes of the same
    /// objects.
    static List<Change> of(Storage storage, long after, long spanEnd, Selection selection, Observer observer) {
        return of(storage, after, after, spanEnd, selection, observer);
    }

    /// Like [#of], but it reads nothing after the span.
    static List<Change> upTo(Storage storage, long after, long spanEnd, Selection selection) {
        return new ChangeScan(storage, after, after, spanEnd, selection).run(spanEnd, Observer.SILENT);
    }

    /// @param start where the scan begins, but for folders that reach back only to `after`
    private static List<Change> of(
            Storage storage, long start, long after, long spanEnd, Selection selection, Observer observer) {
        long until = storage.revision();
        return new ChangeScan(storage, start, after, spanEnd, selection).run(until, observer);
    }

    private List<Change> run(long until, Observer observer) {
        String from = "";
        for (String folder : HEARTBEATS) {
            read(from, folder + "/", until, observer);
            from = folder + (char) ('/' + 1);
        }
        read(from, "~", until, observer); // Kubernetes' folders begin with letters or digits.
        changes.sort(Comparator.comparingLong(Change::revision)
                .thenComparing(change -> change.key().key()));
        changes.stream().filter(Change::isDeletion).forEach(this::findCause);
        BurstGrouping.markSteady(changes);
        return changes;
    }

    /// Like [#of], but what came shortly before counts too, so that a burst is the same wherever a
    /// scan begins. A deletion that was still going on is returned whole.
    static List<Change> inContext(Storage storage, long after, long spanEnd, Selection selection, Observer observer) {
        long start = CopyState.completeSince(
                storage, Math.max(Math.max(1, storage.oldestRevision()), after - CONTEXT_REVISIONS));
        List<Change> all = of(storage, Math.min(start, after), after, spanEnd, selection, observer);
        Set<Change> origins = all.stream()
                .filter(it -> (it.goneRevision == Long.MAX_VALUE ? it.revision() : it.goneRevision) > after)
                .map(Change::origin)
                .collect(Collectors.toSet());
        return all.stream().filter(change -> origins.contains(change.origin())).toList();
    }

    private void read(String from, String to, long until, Observer observer) {
        read(from, to, start, until, observer);
        for (String folder : withoutContext) {
            String first = Collections.max(List.of(from, folder));
            read(first, Collections.min(List.of(to, folder + Character.MAX_VALUE)), moment, until, observer);
        }
    }

    private void read(String from, String to, long after, long until, Observer observer) {
        if (until > after && from.compareTo(to) < 0) {
            storage.forEachWrite(from, to, after, until, (previous, version) -> {
                observer.read(++writes);
                ObjectKey.parse(version.key())
                        .filter(_ -> !gaps.isRepair(version.revision()))
                        .filter(key -> !DERIVED.contains(key.folder()) && !isPassedOver(key, previous, version))
                        .ifPresent(key -> accept(new Write(key, previous, version)));
            });
        }
    }

    /// All writes of a terminating object count, and after the span only those that bear on it.
    private boolean isPassedOver(ObjectKey key, Optional<Version> previous, Version version) {
        if (version.isDelete() || openDeletion(key).isPresent()) {
            return false;
        }
        return previous.filter(old -> Arrays.equals(old.value(), version.value())
                                || StatusWrites.isOne(key, old.value(), version.value()))
                        .isPresent()
                || (version.revision() > spanEnd
                        && !lastChanges.containsKey(key)
                        && !KubeObject.of(version).isTerminating());
    }

    private record Write(
            ObjectKey key, Optional<Version> previous, Version version, KubeObject before, KubeObject after) {
        Write(ObjectKey key, Optional<Version> previous, Version version) {
            this(
                    key,
                    previous,
                    version,
                    previous.map(KubeObject::of).orElse(KubeObject.ABSENT),
                    KubeObject.of(version));
        }
    }

    private void accept(Write write) {
        KubeObject before = write.before();
        KubeObject after = write.after();
        Version version = write.version();
        if (Candidate.isDerived(write.key(), version.isDelete() ? before : after)) {
            return;
        }
        if (version.isDelete()) {
            end(write);
        } else if (before.isReadable() && after.isReadable() && !before.uid().equals(after.uid())) {
            end(write);
            appear(write);
        } else if (after.isTerminating()) {
            (before.isTerminating() ? openDeletion(write.key()) : Optional.of(begin(write)))
                    .ifPresent(deletion -> deletion.after = Optional.of(candidate(write.key(), version, after)));
        } else if (before.isTerminating() || version.createRevision() == version.revision() || endsLoss(write)) {
            appear(write);
        } else {
            edit(write);
        }
    }

    /// Whether the bytes of a deleted, unreadable object have replaced a newer one.
    private boolean endsLoss(Write write) {
        return deletionsOf(write.key()).stream()
                .filter(Change::isLoss)
                .flatMap(loss -> loss.before.stream())
                .anyMatch(old -> isSameObject(old, write));
    }

    private List<Change> deletionsOf(ObjectKey key) {
        return deletions.getOrDefault(key, List.of());
    }

    private Optional<Change> openDeletion(ObjectKey key) {
        return deletionsOf(key).stream()
                .filter(it -> it.type == Change.Type.TERMINATING)
                .findFirst();
    }

    private Change begin(Write write) {
        Change deletion = add(write, Change.Type.TERMINATING);
        deletion.isRoutine |= FinishedWork.hasExpired(write.before(), deletion.time());
        deletions.computeIfAbsent(write.key(), _ -> new ArrayList<>()).add(deletion);
        return deletion;
    }

    private void end(Write write) {
        Change deletion = openDeletion(write.key()).orElseGet(() -> begin(write));
        deletion.type = Change.Type.DELETED;
        deletion.goneRevision = write.version().revision();
    }

    private void appear(Write write) {
        List<Change> losses =
                deletionsOf(write.key()).stream().filter(Change::isLoss).toList();
        Change change = add(write, write.before().isTerminating() ? Change.Type.RESTORED : Change.Type.MADE);
        for (Change loss : losses) {
            boolean isBack = loss.before.filter(old -> isSameObject(old, write)).isPresent();
            loss.type = isBack ? Change.Type.DELETED : Change.Type.REPLACED;
            if (isBack) {
                loss.comeback = Optional.of(change);
                change.type = Change.Type.RESTORED;
            }
        }
        change.isRoutine |= isInEveryNamespace(write.key());
        if (change.type == Change.Type.MADE) {
            Attribution manager = Attribution.of(KubeObject.ABSENT, write.after(), List.of());
            change.detail = new Change.Detail(List.of(), List.of(), manager.name());
            change.isRoutine |= manager.isController() && !write.key().isIn(ObjectKey.NODES);
        }
    }

    /// An unreadable object is the same if it has the bytes of one of its last versions.
    private boolean isSameObject(Candidate old, Write write) {
        return old.uid().isEmpty()
                ? storage.historyPage(old.key().key(), old.revision() + 1, 2).stream()
                        .anyMatch(version ->
                                Arrays.equals(version.value(), write.version().value()))
                : old.uid().equals(write.after().uid());
    }

    private void edit(Write write) {
        boolean isReadable = write.before().isReadable() && write.after().isReadable();
        List<List<String>> paths = isReadable
                ? StoredObject.of(write.previous().orElseThrow()).differences(StoredObject.of(write.version()))
                : List.of();
        Attribution manager = Attribution.of(write.before(), write.after(), paths);
        if (gaps.containing(write.version().revision()).isPresent()) { // Many may have written.
            manager = Attribution.UNKNOWN;
            paths = paths.stream()
                    .filter(path -> !Attribution.isControlled(write.after(), path))
                    .toList();
        }
        if ((isReadable && paths.isEmpty()) || comesAndGoes(write.key(), write.after())) {
            return;
        } else if (isReadable && manager.isController()) {
            followUp(write, paths);
            return;
        }
        Change change = add(write, Change.Type.EDITED);
        change.detail = new Change.Detail(paths, write.after().fieldsAt(paths, write.before()), manager.name());
        change.after = Optional.of(candidate(write.key(), write.version(), write.after()));
    }

    private void followUp(Write write, List<List<String>> paths) {
        Change edit = lastChanges.get(write.key());
        if (edit != null && edit.type == Change.Type.EDITED) {
            var written = new Change.ControllerWrites(
                    Set.copyOf(paths), Candidate.of(write.key(), write.version(), write.after(), kinds, false));
            edit.followUp =
                    Optional.of(edit.followUp.map(it -> it.then(written)).orElse(written));
        }
    }

    private Change add(Write write, Change.Type type) {
        if (changes.size() == CHANGES_MAX) {
            throw new KubeException(Reason.TOO_MANY.of(CHANGES_MAX));
        }
        ObjectKey key = write.key();
        Change change = new Change(key, type, write.version());
        change.before = write.previous()
                .filter(_ -> !write.before().isTerminating())
                .map(old -> candidate(key, old, write.before()));
        change.isRoutine = comesAndGoes(key, write.before()) || comesAndGoes(key, write.after());
        change.isSelected = selection.has(key)
                && (selection.labels().matches(write.before())
                        || selection.labels().matches(write.after()));
        change.gap = gaps.containing(change.revision());
        change.provenance = Provenance.of(key, write.before());
        changes.add(change);
        lastChanges.put(key, change);
        return change;
    }

    /// Whether controllers make and delete such objects in their everyday work.
    private static boolean comesAndGoes(ObjectKey key, KubeObject object) {
        return (object.hasController() && key.isIn("replicasets", "controllerrevisions", "jobs"))
                || object.ofOwners("kind").stream().anyMatch(Set.of("Pod", "Node")::contains);
    }

    private static boolean isInEveryNamespace(ObjectKey key) {
        return Set.of("serviceaccounts/default", "configmaps/kube-root-ca.crt")
                .contains(key.folder() + "/" + key.name());
    }

    private Candidate candidate(ObjectKey key, Version version, KubeObject object) {
        keptBytes += version.value().length;
        return Candidate.of(key, version, object, kinds, keptBytes < Candidate.KEPT_BYTES_MAX);
    }

    private void findCause(Change deletion) {
        Stream<Change> ofContainers = deletion.key().containers().stream()
                .flatMap(container -> deletionsOf(container).stream())
                .filter(above -> deletion.revision() <= above.goneRevision || sharesGap(deletion, above));
        Stream<Change> ofOwners = deletion.before.stream()
                .flatMap(object -> object.owners().stream())
                .flatMap(owner -> owner.key().stream()
                        .flatMap(key -> deletionsOf(key).stream())
                        .filter(above -> above.before.stream().anyMatch(it -> owner.accepts(it.uid()))));
        deletion.cause = Stream.concat(ofContainers, ofOwners)
                .filter(above -> above.revision() < deletion.revision() || sharesGap(deletion, above))
                .filter(above ->
                        isAtWork(above, deletion.time()) && above.withCauses().noneMatch(deletion::equals))
                .max(Comparator.comparingLong(Change::revision));
        deletion.isRoutine |=
                deletion.cause.isPresent() && (deletion.origin().isRoutine || isInEveryNamespace(deletion.key()));
        // Whoever names a kind wants to hear of its everyday deletions too.
        deletion.isRoutine &= !deletion.isSelected || selection.kinds().isEmpty();
    }

    /// The net result of a gap is in no order, so there a cause may follow its effect.
    private static boolean sharesGap(Change deletion, Change above) {
        return deletion.gap
                .filter(gap -> gap.contains(above.revision()) || gap.contains(above.goneRevision))
                .isPresent();
    }

    /// Controllers go on with a deletion for a moment after it has been taken back.
    private static boolean isAtWork(Change deletion, Instant time) {
        return deletion.comeback.stream()
                .allMatch(back -> !time.isAfter(back.time().plus(Restore.LAST_PASS)));
    }
}
