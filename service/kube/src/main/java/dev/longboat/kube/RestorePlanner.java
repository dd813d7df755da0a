package dev.longboat.kube;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.copy.StandIns;
import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Action;
import dev.longboat.kube.RestorePlan.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Judges [Losses] against the target: which objects can come back, stay, and do no harm. Confined
/// to one thread.
final class RestorePlanner {
    private static final int READ_TOGETHER = 32;
    private static final int HISTORY_PAGE = 16;

    private final Draft draft;
    private final Restore.Options options;

    /// What is left out only because it needs an excluded object.
    private final Set<ObjectKey> excludedDependents = new HashSet<>();

    /// The last versions of the work and the volumes that would come back.
    private final List<Candidate> mayHaveEnded = new ArrayList<>();

    private RestorePlanner(Draft draft, Restore.Options options) {
        this.draft = draft;
        this.options = options;
    }

    static Draft plan(Storage source, Target target, Losses losses, Restore.Options options, Observer observer) {
        Draft draft = new Draft(source, target, losses.moment);
        RestorePlanner planner = new RestorePlanner(draft, options);
        int total = losses.wanted.size();
        for (int from = 0; from < total; from += READ_TOGETHER) {
            observer.planned(from, total);
            planner.decide(losses.wanted.subList(from, Math.min(total, from + READ_TOGETHER)));
        }
        OutcomeSearch.of(draft, planner.mayHaveEnded).forEach(planner::judge);
        planner.leaveOutStandIns(losses);
        if (!options.writesUnreadable()) {
            new Readability(draft).check();
        }
        planner.leaveOutOrphans();
        new Volumes(draft).check();
        planner.leaveOutOrphans();
        losses.named.forEach(item ->
                draft.leave(options.excluded().has(item.key()) ? Item.left(item.key(), Reason.EXCLUDED.of()) : item));
        ManualSteps.nameStuckPods(draft);
        return draft;
    }

    private void decide(List<Losses.Loss> some) {
        Map<String, Version> present = draft.target.currentByKey(
                some.stream().map(loss -> loss.object().key()));
        for (Losses.Loss loss : some) {
            ObjectKey key = loss.object().key();
            Optional<Version> now = Optional.ofNullable(present.get(key.key()));
            switch (loss) {
                case Losses.Loss _ when options.excluded().has(key) -> draft.leave(key, Reason.EXCLUDED.of());
                case Losses.Deleted deleted -> deleted(deleted, now);
                case Losses.Edited edited ->
                    now.map(it -> new Difference(draft, edited.object(), it))
                            .filter(difference -> !difference.present().isTerminating())
                            .ifPresentOrElse(
                                    difference -> edited(edited, difference),
                                    () -> draft.leave(key, Reason.DELETED_AFTER.of(key.command("restore"))));
            }
        }
    }

    private void deleted(Losses.Deleted loss, Optional<Version> now) {
        Candidate object = loss.object();
        if (now.isEmpty()) {
            Optional<Notice> remark =
                    draft.gaps.hideEndOf(draft.source, object) ? Optional.of(Reason.GAP_VANISHED.of()) : loss.remark();
            boolean isUnread = remark.isEmpty() && object.uid().isEmpty();
            restore(loss, Optional.empty(), isUnread ? Optional.of(Reason.UNREAD.of()) : remark);
            return;
        }
        Difference difference = new Difference(draft, object, now.get());
        if (!difference.isSameObject()) {
            madeAnew(object, difference);
        } else if (difference.present().isTerminating()) {
            restore(loss, Optional.of(StoredObject.digest(now.get().value())), Optional.of(Reason.TERMINATING.of()));
        } else if (draft.source.isBackup()
                && object.owners().isEmpty()
                && !object.key().isIn("leases")) {
            editedSinceBackup(difference);
        }
    }

    /// No undo reaches an edit that only a backup reveals, so a restore offers to take it back.
    private void editedSinceBackup(Difference difference) {
        difference.ignoreControlled();
        if (difference.isNone()) {
            return;
        }
        if (options.replaces()) {
            difference.takeFields(Action.REVERT);
        } else {
            difference.leave(Reason.EDITED_AFTER.of());
        }
    }

    private void restore(Losses.Deleted loss, Optional<String> expected, Optional<Notice> remark) {
        ObjectKey key = loss.object().key();
        Item item = new Item(key, Action.RESTORE, List.of(), remark);
        draft.add(new Step(loss.object(), item, expected, List.of(), Optional.empty()));
        if (key.isIn(ObjectKey.VOLUMES) || (!options.rerunsFinished() && FinishedWork.concerns(key))) {
            mayHaveEnded.add(loss.last());
        }
    }

    private void judge(Outcome outcome) {
        Candidate last = outcome.last();
        Step step = draft.step(last.key()).orElseThrow();
        if (!step.key().isIn(ObjectKey.VOLUMES)) {
            new FinishedWork(draft).check(step, outcome);
        } else if (Volumes.isReclaimed(draft.read(last))) {
            draft.leave(step.key(), Reason.RECLAIMED.of());
        } else if (Volumes.isRetained(draft.read(last)) && !step.object().uid().isEmpty()) {
            draft.add(step.keeping(last, "spec", "persistentVolumeReclaimPolicy"));
        } else if (!options.rerunsFinished() && outcome.endedInGap()) {
            draft.leave(step.key(), Reason.GAP_VOLUME.of());
        }
    }

    /// A new object keeps its UID and gets the old content, because the garbage collector would not
    /// notice that its dependents have lost their owner. Data and claims are replaced as a whole.
    private void madeAnew(Candidate object, Difference difference) {
        ObjectKey key = object.key();
        boolean isWhole = key.isIn(ObjectKey.CLAIMS)
                || (key.isPlainData() && object.owners().isEmpty());
        if (difference.isNone()) {
            draft.leave(key, Reason.MADE_SINCE.of());
        } else if (difference.present().isTerminating()) {
            draft.leave(key, Reason.BEING_DELETED.of(key));
        } else if (!options.replaces()) {
            difference.leave(difference.isReadable() ? Reason.DIFFERS.of() : Reason.MAY_DIFFER.of());
        } else if (isWhole) {
            difference.takeWhole(Action.REPLACE);
        } else {
            difference.takeFields(Action.REPLACE);
        }
        draft.step(key)
                .filter(step -> step.item().notice().isEmpty() && draft.gaps.hideEndOf(draft.source, object))
                .ifPresent(step -> draft.add(step.with(Reason.GAP_VANISHED.of())));
    }

    /// Other edits stand in the way only while they last, so bursts can be undone newest first.
    private void edited(Losses.Edited loss, Difference difference) {
        if (difference.isReadable() && !difference.isSameObject()) {
            madeAnew(loss.object(), difference);
            return;
        }
        if (!difference.hasChangedSince(loss.object(), loss.paths())) {
            return;
        }
        Set<List<String>> foreign = new HashSet<>(loss.otherPaths());
        foreign.removeAll(loss.paths());
        foreign.addAll(loss.interleaved());
        foreign.removeIf(path -> Attribution.isControlled(difference.present(), path));
        Set<List<String>> all = new HashSet<>(loss.paths());
        all.addAll(foreign);
        difference.narrowTo(all);
        if (!options.replaces() && (difference.isEditedAfter(loss, all) || difference.isAt(foreign))) {
            difference.leave(Reason.EDITED_AFTER.of());
        } else if (!difference.isReadable() && loss.object().key().isPlainData()) {
            difference.takeWhole(Action.REVERT);
        } else {
            difference.takeFields(Action.REVERT);
        }
    }

    private void leaveOutStandIns(Losses losses) {
        StandIns standIns = draft.gaps.standIns(draft.source, this::changes);
        for (Losses.Loss loss : losses.wanted) {
            Candidate object = loss.object();
            ByteString key =
                    ByteString.copyFromUtf8(draft.source.prefix() + object.key().key());
            long moment = Math.max(losses.moment, object.revision());
            if (draft.step(object.key()).isPresent()
                    && standIns.has(key, moment, losses.isExact && moment == losses.moment)) {
                draft.leave(object.key(), Reason.STAND_IN.of(object.revision()));
            }
        }
    }

    private List<StandIns.Change> changes(ByteString key, long before) {
        return draft.source.root().historyPage(key.toStringUtf8(), before, HISTORY_PAGE).stream()
                .map(it -> new StandIns.Change(it.revision(), it.createRevision(), it.ordinal()))
                .toList();
    }

    /// Leaves out what would lack its namespace or definition, or be collected for lack of owners.
    private void leaveOutOrphans() {
        List<Step> before;
        do {
            before = draft.steps();
            before.stream()
                    .filter(Step::isWhole)
                    .forEach(step -> lacking(step.object())
                            .ifPresent(needed -> draft.leave(step.key(), whyNot(step.key(), needed))));
        } while (draft.steps().size() < before.size());
    }

    /// What belongs to a Pod comes anew with the next one, except for the data of a claim.
    private Notice whyNot(ObjectKey key, ObjectKey needed) {
        if (options.excluded().has(needed) || excludedDependents.contains(needed)) {
            excludedDependents.add(key);
            return Reason.EXCLUDED.of();
        }
        return needed.isIn("pods") && !key.isIn(ObjectKey.CLAIMS) ? Reason.MADE_ANEW.of() : Reason.NEEDS.of(needed);
    }

    private Optional<ObjectKey> lacking(Candidate object) {
        boolean hasOwner = object.owners().stream()
                .anyMatch(owner -> owner.key().isEmpty()
                        || draft.uidAfterwards(owner.key().get())
                                .filter(owner::accepts)
                                .isPresent());
        return object.key().containers().stream()
                .filter(container -> draft.uidAfterwards(container).isEmpty())
                .findFirst()
                .or(() -> hasOwner
                        ? Optional.empty()
                        : object.ownerKeys().stream().findFirst());
    }
}
