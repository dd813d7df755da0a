package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Writes the steps of a plan. Each write depends on the revision of its key in the target, so
/// nothing is overwritten that was made or edited after the plan (KU5). A new status is no edit:
/// the write is then made again on top of it. Confined to one thread.
final class PlanWriter {
    /// How long the API server may take to serve a definition.
    private static final Duration DISCOVERY = Duration.ofSeconds(2);

    /// After so many conflicts a transaction is halved, or its only object given up.
    private static final int ATTEMPTS_MAX = 5;

    private final Restore restore;
    private final long moment;
    private final Map<ObjectKey, Item> skipped = new LinkedHashMap<>();
    private final Set<ObjectKey> written = new HashSet<>();

    /// The values of the current batch that were sent, and may have arrived without a response.
    private final Map<ObjectKey, byte[]> sent = new HashMap<>();

    PlanWriter(Restore restore, long moment) {
        this.restore = restore;
        this.moment = moment;
    }

    int written() {
        return written.size();
    }

    List<Item> skipped() {
        return List.copyOf(skipped.values());
    }

    /// @param total how many objects the whole plan has
    void write(List<Step> steps, int total) {
        boolean hasCustomOwners = steps.stream()
                .flatMap(step -> step.object().ownerKeys().stream())
                .anyMatch(owner -> owner.definition().isPresent());
        Set<ObjectKey> planned =
                steps.stream().filter(Step::isWhole).map(Step::key).collect(Collectors.toSet());
        for (List<Step> batch : WriteOrder.of(steps)) {
            skipHomeless(batch, planned);
            commit(batch);
            sent.clear();
            restore.observer().written(written(), total);
            if (hasCustomOwners && batch.stream().anyMatch(step -> step.key().isIn(ObjectKey.DEFINITIONS))) {
                restore.observer().pause(DISCOVERY);
            }
        }
    }

    /// Skips the objects whose namespace or definition has begun to go since the plan was made.
    private void skipHomeless(List<Step> batch, Set<ObjectKey> planned) {
        List<Step> whole = batch.stream().filter(Step::isWhole).toList();
        Set<ObjectKey> gone = whole.stream()
                .flatMap(step -> step.key().containers().stream())
                .filter(key -> !planned.contains(key))
                .collect(Collectors.toCollection(HashSet::new));
        Map<String, Version> present = restore.target().currentByKey(gone.stream());
        gone.removeIf(key -> present.containsKey(key.key())
                && !KubeObject.of(present.get(key.key())).isTerminating());
        whole.stream()
                .filter(step -> !Collections.disjoint(gone, step.key().containers()))
                .forEach(step -> skip(step, Reason.WRITTEN_MEANWHILE));
    }

    private void commit(List<Step> batch) {
        Target.Outcome outcome = Target.Outcome.CONFLICT;
        for (int attempt = 0; attempt < ATTEMPTS_MAX && outcome == Target.Outcome.CONFLICT; attempt++) {
            List<Target.Write> writes = writes(open(batch), attempt > 0);
            outcome = writes.isEmpty()
                    ? Target.Outcome.COMMITTED
                    : restore.target().commit(writes);
        }
        List<Step> open = open(batch);
        if (outcome == Target.Outcome.COMMITTED) {
            open.forEach(step -> written.add(step.key()));
        } else if (open.size() == 1) {
            skip(open.getFirst(), outcome == Target.Outcome.TOO_LARGE ? Reason.TOO_LARGE : Reason.WRITTEN_MEANWHILE);
        } else {
            commit(open.subList(0, open.size() / 2));
            commit(open.subList(open.size() / 2, open.size()));
        }
    }

    private List<Step> open(List<Step> batch) {
        return batch.stream()
                .filter(step -> !written.contains(step.key()) && !skipped.containsKey(step.key()))
                .toList();
    }

    /// Returns the writes of those steps whose keys are as the plan found them.
    private List<Target.Write> writes(List<Step> steps, boolean hasFailed) {
        Map<String, Version> present = restore.target()
                .currentByKey(steps.stream()
                        .filter(step -> hasFailed || step.expected().isPresent())
                        .map(Step::key));
        List<Target.Write> writes = new ArrayList<>();
        for (Step step : steps) {
            Optional<Version> now = Optional.ofNullable(present.get(step.key().key()));
            Optional<String> digest = now.map(version -> StoredObject.digest(version.value()));
            if (digest.equals(step.expected()) && !isOrphan(step)) {
                byte[] value = step.value(restore.source(), moment, now);
                sent.put(step.key(), value);
                writes.add(new Target.Write(
                        step.key().key(), now.map(Version::revision).orElse(0L), value));
            } else if (digest.isPresent()
                    && digest.equals(Optional.ofNullable(sent.get(step.key())).map(StoredObject::digest))) {
                written.add(step.key());
            } else {
                skip(step, Reason.WRITTEN_MEANWHILE);
            }
        }
        return writes;
    }

    /// Whether an object would come back without its owners, its definition or its claim.
    private boolean isOrphan(Step step) {
        List<ObjectKey> owners = step.object().ownerKeys();
        Optional<ObjectKey> needed = step.key().isIn(ObjectKey.VOLUMES)
                ? Volumes.neededClaim(KubeObject.of(step.object().version(restore.source(), moment)))
                : step.key().definition();
        return step.isWhole()
                && ((!owners.isEmpty() && skipped.keySet().containsAll(owners))
                        || needed.filter(skipped::containsKey).isPresent());
    }

    private void skip(Step step, Reason why) {
        skipped.put(step.key(), Item.left(step.key(), why.of()));
    }
}
