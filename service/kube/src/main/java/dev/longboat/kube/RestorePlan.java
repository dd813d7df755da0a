package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a [Restore] would write, what it would leave out, and what to know first. Immutable.
public final class RestorePlan {
    /// The reasons to leave an object alone after which nothing is missing.
    private static final Set<Reason> HARMLESS =
            Set.of(Reason.MADE, Reason.MADE_ANEW, Reason.MADE_SINCE, Reason.EXCLUDED);

    /// The remarks on a written object after which something still is.
    private static final Set<Reason> PARTIAL = Set.of(
            Reason.FIXED,
            Reason.CLAIM_LOST,
            Reason.VOLUME_DELETED,
            Reason.EDITED_BEFORE,
            Reason.HAD_NAMESAKE,
            Reason.GAP_VANISHED);

    /// What is done with an object.
    public enum Action {
        RESTORE,
        REVERT,
        REPLACE,
        SKIP
    }

    /// An object of the plan.
    ///
    /// @param fields those that are written or, if it is left out, those that differ
    /// @param notice why it is left out, or what is special about it
    public record Item(ObjectKey key, Action action, List<String> fields, Optional<Notice> notice) {
        static Item left(ObjectKey key, Notice why) {
            return new Item(key, Action.SKIP, List.of(), Optional.of(why));
        }

        public boolean isRestored() {
            return action != Action.SKIP;
        }

        private boolean staysMissing() {
            return notice.map(Notice::reason)
                    .filter(why -> isRestored() ? PARTIAL.contains(why) : !HARMLESS.contains(why))
                    .isPresent();
        }
    }

    private final Supplier<Losses> search;
    private final long moment;
    private final List<Step> steps;
    private final List<Item> items;
    private final List<Notice> warnings;
    private final List<Notice> elsewhere;

    /// @param search finds the losses again
    RestorePlan(Supplier<Losses> search, Losses losses, Draft draft) {
        this.search = search;
        this.moment = losses.moment;
        this.steps = draft.steps();
        this.items = draft.items().toList();
        this.warnings = Stream.concat(RestoreWarnings.of(draft).stream(), losses.warnings.stream())
                .toList();
        this.elsewhere = Stream.concat(losses.elsewhere.stream(), draft.manualSteps.stream())
                .toList();
    }

    private RestorePlan(RestorePlan plan, List<Notice> warnings) {
        this.search = plan.search;
        this.moment = plan.moment;
        this.steps = plan.steps;
        this.items = plan.items;
        this.warnings = warnings;
        this.elsewhere = plan.elsewhere;
    }

    /// Returns this plan with one more warning.
    RestorePlan warningOf(Notice notice) {
        return new RestorePlan(
                this, Stream.concat(warnings.stream(), Stream.of(notice)).toList());
    }

    /// The revision after which the changes are taken back.
    public long moment() {
        return moment;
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

    /// The objects of the plan that will not be as they were.
    public List<Item> incomplete() {
        return items.stream().filter(Item::staysMissing).toList();
    }

    /// Says what is lost beyond this plan, and what a person must still do.
    public List<Notice> elsewhere() {
        List<Notice> notices = new ArrayList<>(elsewhere);
        Set<ObjectKey> known = items.stream().map(Item::key).collect(Collectors.toSet());
        for (Item item : incomplete()) {
            item.key().containers().stream()
                    .filter(above ->
                            item.notice().equals(Optional.of(Reason.NEEDS.of(above))) && !known.contains(above))
                    .forEach(above -> notices.add(Reason.FIRST.of(above.command("restore"))));
        }
        return notices.stream().distinct().toList();
    }

    /// Says why an object is left out, if it is.
    public Optional<Notice> obstacle(ObjectKey key) {
        return items.stream()
                .filter(item -> item.key().equals(key) && !item.isRestored())
                .findFirst()
                .flatMap(Item::notice);
    }

    /// A short text that tells this plan from one with other writes or warnings.
    public String fingerprint() {
        List<String> writes = steps.stream()
                .map(step -> step.item() + " " + step.object().revision() + step.expected())
                .toList();
        return moment + "-" + count() + "-" + Integer.toHexString(Objects.hash(writes, warnings.toString()));
    }

    Supplier<Losses> search() {
        return search;
    }

    List<Step> steps() {
        return steps;
    }
}
