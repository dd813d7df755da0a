package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the past says should come back, before anything is known of the target. [DeletionLosses]
/// and [SpanLosses] fill it, and the [RestorePlanner] judges it. Confined to one thread.
final class Losses {
    /// An object to bring back.
    sealed interface Loss {
        /// The version that is wanted.
        Candidate object();
    }

    /// @param last its very last version, which tells how its work ended
    record Deleted(Candidate object, Candidate last, Optional<Notice> remark) implements Loss {}

    /// @param edited the version that the last of the edits wrote
    /// @param paths what the edits have changed
    /// @param otherPaths what other edits have changed since the first of them
    /// @param interleaved what of that they changed before the last of them
    /// @param followUp what controllers have written since the first of them
    record Edited(
            Candidate object,
            Candidate edited,
            Set<List<String>> paths,
            Set<List<String>> otherPaths,
            Set<List<String>> interleaved,
            Optional<Change.ControllerWrites> followUp)
            implements Loss {}

    /// A revision at which the oldest of the versions can be read.
    final long moment;

    /// Whether the caller has asked for the versions of that very revision.
    final boolean isExact;

    final List<Loss> wanted = new ArrayList<>();

    /// The objects that the plan only names.
    final List<Item> named = new ArrayList<>();

    final List<Notice> warnings = new ArrayList<>();

    /// What else was lost then, each with the command that brings it back.
    final List<Notice> elsewhere = new ArrayList<>();

    Losses(long moment, boolean isExact) {
        this.isExact = isExact;
        this.moment = moment;
    }

    void leave(ObjectKey key, Notice why) {
        named.add(Item.left(key, why));
    }

    /// Names the objects of those changes that this has nothing of.
    void nameOthers(Stream<Change> changes, Reason reason, String command) {
        Set<ObjectKey> covered = Stream.concat(
                        wanted.stream().map(loss -> loss.object().key()),
                        named.stream().map(Item::key))
                .collect(Collectors.toSet());
        List<ObjectKey> others = changes.filter(change -> !change.isRoutine && !covered.contains(change.key()))
                .map(Change::key)
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            elsewhere.add(reason.of(ObjectKey.names(others), command));
        }
    }
}
