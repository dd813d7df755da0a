package dev.longboat.kube;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// What a [Restore] would write, what it would leave out, and what to know first. Immutable.
public final class RestorePlan {
    /// An object that the deletion took.
    ///
    /// @param notice why it is left out, or what is special about it
    public record Item(ObjectKey key, boolean isRestored, Optional<Notice> notice) {}

    /// An object to write.
    ///
    /// @param expectedRevision that of the terminating version which it replaces; 0 for none
    record Step(Candidate object, long expectedRevision) {}

    private final Deletion deletion;
    private final List<Step> steps;
    private final List<Item> items;
    private final List<Notice> warnings;

    RestorePlan(Deletion deletion, List<Step> steps, List<Item> items, List<Notice> warnings) {
        this.deletion = deletion;
        this.steps = List.copyOf(steps);
        this.items = List.copyOf(items);
        this.warnings = List.copyOf(warnings);
    }

    /// The revision whose objects come back.
    public long moment() {
        return deletion.moment();
    }

    /// The objects, without Events and without those that are still there or back already.
    public List<Item> items() {
        return items;
    }

    /// How many objects are written.
    public int count() {
        return steps.size();
    }

    public List<Notice> warnings() {
        return warnings;
    }

    /// Says why the object that was asked for is itself left out, if it is.
    public Optional<Notice> obstacle() {
        return items.stream()
                .filter(item -> item.key().equals(deletion.root()) && !item.isRestored())
                .findFirst()
                .flatMap(Item::notice);
    }

    /// A short text that tells this plan from one with other objects or warnings.
    public String fingerprint() {
        List<String> keys =
                steps.stream().map(step -> step.object().key().key()).toList();
        return moment() + "-" + count() + "-" + Integer.toHexString(Objects.hash(keys, warnings.toString()));
    }

    Deletion deletion() {
        return deletion;
    }

    List<Step> steps() {
        return steps;
    }
}
