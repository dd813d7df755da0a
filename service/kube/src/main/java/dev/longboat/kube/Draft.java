package dev.longboat.kube;

import dev.longboat.kube.RestorePlan.Item;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A plan while it is made, and the cluster as it would be afterwards. Confined to one thread.
final class Draft {
    final Storage source;
    final Target target;
    final Gaps gaps;

    /// What a person must do, because no plan can.
    final List<Notice> manualSteps = new ArrayList<>();

    final long moment;
    private final Map<ObjectKey, Step> steps = new LinkedHashMap<>();
    private final List<Item> leftOut = new ArrayList<>();
    private final Map<ObjectKey, Optional<String>> livingUids = new HashMap<>();
    private final Map<ObjectKey, KubeObject> definitions = new HashMap<>();

    Draft(Storage source, Target target, long moment) {
        this.source = source;
        this.target = target;
        this.moment = moment;
        this.gaps = Gaps.of(source);
    }

    void add(Step step) {
        steps.put(step.key(), step);
        definitions.remove(step.key());
    }

    void leave(Item item) {
        steps.remove(item.key());
        definitions.remove(item.key());
        leftOut.add(item);
    }

    void leave(ObjectKey key, Notice why) {
        leave(Item.left(key, why));
    }

    Optional<Step> step(ObjectKey key) {
        return Optional.ofNullable(steps.get(key));
    }

    List<Step> steps() {
        return List.copyOf(steps.values());
    }

    List<Step> stepsIn(String... folders) {
        return steps.values().stream().filter(step -> step.key().isIn(folders)).toList();
    }

    Stream<Item> items() {
        return Stream.concat(steps.values().stream().map(Step::item), leftOut.stream())
                .sorted(Comparator.comparing(Item::action)
                        .thenComparing(item -> item.key().namespace())
                        .thenComparing(item -> item.key().key()));
    }

    Version version(Candidate candidate) {
        return candidate.version(source, moment);
    }

    KubeObject read(Candidate candidate) {
        return KubeObject.of(version(candidate));
    }

    KubeObject living(ObjectKey key) {
        return target.currentOf(key).map(KubeObject::of).orElse(KubeObject.ABSENT);
    }

    /// Returns what an object is after the plan.
    KubeObject afterwards(ObjectKey key) {
        Step step = steps.get(key);
        if (step == null) {
            return living(key);
        }
        byte[] value = step.value(source, moment, step.expected().isEmpty() ? Optional.empty() : target.currentOf(key));
        return KubeObject.of(step.object().holding(value));
    }

    /// Returns the definition that a custom resource has after the plan.
    KubeObject definitionOf(ObjectKey key) {
        return key.definition()
                .map(it -> definitions.computeIfAbsent(it, this::afterwards))
                .orElse(KubeObject.ABSENT);
    }

    /// Returns the UID that a key has after the plan; empty if it is missing or terminating.
    Optional<String> uidAfterwards(ObjectKey key) {
        Step step = steps.get(key);
        return step != null && step.isWhole()
                ? Optional.of(step.object().uid())
                : livingUids.computeIfAbsent(
                        key,
                        _ -> target.currentOf(key)
                                .map(KubeObject::of)
                                .filter(object -> !object.isTerminating())
                                .map(KubeObject::uid));
    }
}
