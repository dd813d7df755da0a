package dev.longboat.kube;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Divides a restore into transactions, in an order that gives no controller a reason to act.
///
/// - Objects that own each other are a family, and share a transaction if they fit. An owner alone
///   would make new dependents, and a dependent alone would be collected. Owners come first.
/// - Secrets and unreadable objects follow the others. The token of a ServiceAccount is deleted
///   without it, and an encrypted object may have any owner.
/// - A volume follows its claim, without which it would be released.
/// - A namespace comes last. Until then Kubernetes lets nobody create anything in it, so no name is
///   taken, and no Pod starts before its policies are back.
/// - A definition comes first, because the garbage collector must be able to look up its resources.
///
/// Confined to one thread.
final class WriteOrder {
    /// A transaction may have 128 conditions and operations, and each object takes one of both.
    private static final int OBJECTS_MAX = 64;

    /// etcd takes requests of 1.5 MiB by default.
    private static final long BYTES_MAX = 1 << 20;

    private enum Stage {
        PLAIN,
        SECRET,
        VOLUME,
        NAMESPACE
    }

    private final Map<ObjectKey, Step> open = new LinkedHashMap<>();
    private final Map<ObjectKey, List<ObjectKey>> dependents = new HashMap<>();
    private final List<List<Step>> batches = new ArrayList<>();
    private final List<Step> batch = new ArrayList<>();

    private WriteOrder(List<Step> steps) {
        for (Step step : steps) {
            open.put(step.key(), step);
            for (ObjectKey owner : step.object().ownerKeys()) {
                dependents.computeIfAbsent(owner, _ -> new ArrayList<>()).add(step.key());
            }
        }
    }

    static List<List<Step>> of(List<Step> steps) {
        WriteOrder order = new WriteOrder(steps);
        List<ObjectKey> keys = List.copyOf(order.open.keySet());
        List<Step> definitions = new ArrayList<>();
        keys.stream()
                .filter(key -> key.isIn(ObjectKey.DEFINITIONS))
                .forEach(key -> order.takeWithOwners(key, definitions));
        order.add(definitions);
        order.endBatch();
        keys.stream()
                .map(order::takeFamily)
                .filter(family -> !family.isEmpty())
                .sorted(Comparator.comparing(WriteOrder::stageOfFamily))
                .forEach(order::add);
        order.endBatch();
        return order.batches;
    }

    private List<Step> takeFamily(ObjectKey member) {
        List<Step> family = new ArrayList<>();
        takeWithOwners(member, family);
        for (int i = 0; i < family.size(); i++) {
            dependents.getOrDefault(family.get(i).key(), List.of()).forEach(key -> takeWithOwners(key, family));
        }
        return family;
    }

    private void takeWithOwners(ObjectKey key, List<Step> target) {
        Step step = open.remove(key);
        if (step != null) {
            step.object().ownerKeys().forEach(owner -> takeWithOwners(owner, target));
            target.add(step);
        }
    }

    /// A family goes by its first owner, unless it has a namespace.
    private static Stage stageOfFamily(List<Step> family) {
        if (family.stream().anyMatch(step -> step.key().isIn(ObjectKey.NAMESPACES))) {
            return Stage.NAMESPACE;
        }
        Candidate first = family.getFirst().object();
        if (first.key().isIn(ObjectKey.VOLUMES)) {
            return Stage.VOLUME;
        }
        return first.uid().isEmpty() || first.key().isIn(ObjectKey.SECRETS) ? Stage.SECRET : Stage.PLAIN;
    }

    private void add(List<Step> family) {
        endBatchUnlessFits(family);
        for (Step step : family) {
            endBatchUnlessFits(List.of(step));
            batch.add(step);
        }
    }

    private void endBatchUnlessFits(List<Step> more) {
        long bytes = Stream.concat(batch.stream(), more.stream())
                .mapToLong(step -> step.object().valueBytes())
                .sum();
        if (batch.size() + more.size() > OBJECTS_MAX || bytes > BYTES_MAX) {
            endBatch();
        }
    }

    private void endBatch() {
        if (!batch.isEmpty()) {
            batches.add(List.copyOf(batch));
            batch.clear();
        }
    }
}
