package dev.longboat.kube;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.copy.CopyRecords;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.TimeDoubt;
import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The [Outage]s of a live copy, and what they mean for a list or a plan. Confined to one thread.
public record Outages(Storage storage) implements CopyRecords {
    /// How many outages are named, the newest first.
    private static final int NAMED_MAX = 3;

    /// Names the outages among the changes after one revision and up to another.
    public List<Notice> between(long after, long until) {
        List<CopyGap> gaps = CopyGap.of(storage);
        return outages(ByteString.copyFromUtf8(storage.prefix())).reversed().stream()
                .filter(it -> it.overlaps(after, until))
                .filter(it -> gaps.stream().noneMatch(gap -> !gap.isRepair() && gap.overlaps(it.after(), it.until())))
                .limit(NAMED_MAX)
                .map(it -> Reason.OUTAGE.of(it.from(), it.to()))
                .toList();
    }

    /// Checks a time at which the span of an undo begins or ends, and returns a warning if it needs
    /// one.
    ///
    /// @param revision the store's at that time
    /// @throws KubeException if the time lies in an outage in which selected objects have changed
    public Optional<Notice> check(Instant time, long revision, Selection selection) {
        return check(time, revision, selection, change -> change.isSelected && !change.isRoutine);
    }

    /// Plans the restore of an object as of a time, and checks that time like [#check]. The object,
    /// its contents and its dependents count as selected.
    ///
    /// @param revision the store's at that time
    public RestorePlan plan(Restore restore, ObjectKey root, Instant time, long revision, Instant now) {
        RestorePlan plan;
        try {
            plan = restore.plan(root, revision, now);
        } catch (KubeException e) {
            if (e.notice().reason() != Reason.FORGOTTEN) {
                var _ = check(time, revision, root, Set.of()); // The object may have been made in the outage.
            }
            throw e;
        }
        Set<ObjectKey> planned =
                plan.items().stream().map(RestorePlan.Item::key).collect(Collectors.toSet());
        return check(time, revision, root, planned).map(plan::warningOf).orElse(plan);
    }

    private Optional<Notice> check(Instant time, long revision, ObjectKey root, Set<ObjectKey> planned) {
        return check(
                time,
                revision,
                Selection.ALL,
                change -> planned.contains(change.key())
                        || change.key().containers().contains(root)
                        || change.withCauses().anyMatch(it -> it.key().equals(root)));
    }

    private Optional<Notice> check(Instant time, long revision, Selection selection, Predicate<Change> isMeant) {
        Optional<TimeDoubt> found = TimeDoubt.of(this, copied(), time, revision);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        TimeDoubt doubt = found.get();
        long until = Math.min(doubt.until(), storage.revision());
        ChangeScan.upTo(storage, doubt.after(), until, selection).stream()
                .filter(isMeant)
                .forEach(change -> doubt.add(change.revision(), change.key().toString()));
        return doubt.changes().map(changes -> {
            doubt.outage().ifPresent(outage -> {
                throw new KubeException(Reason.IN_OUTAGE.of(outage.from(), outage.to(), doubt.after(), until, changes));
            });
            return Reason.OUTAGES_UNKNOWN.of(changes);
        });
    }

    /// Returns the prefix of the copy, or that of the objects if the caller may not know it.
    private ByteString copied() {
        return ByteString.copyFromUtf8(
                CopyState.readableCheckpoint(storage).map(CopyState::prefixOf).orElse(storage.prefix()));
    }

    @Override
    public List<StoredKey> folder(String name) {
        if (!storage.root().mayRead(name)) {
            return List.of();
        }
        try (Stream<Version> all = storage.root().range(name, 0, true)) {
            return all.map(Outages::stored).toList();
        }
    }

    @Override
    public Optional<StoredKey> at(ByteString key, long revision) {
        return storage.root().mayRead(key.toStringUtf8())
                ? storage.root().historyPage(key.toStringUtf8(), revision + 1, 1).stream()
                        .findFirst()
                        .filter(it -> !it.isDelete())
                        .map(Outages::stored)
                : Optional.empty();
    }

    /// The number of the version is not known here, and no record that is read needs it.
    private static StoredKey stored(Version it) {
        return new StoredKey(
                ByteString.copyFromUtf8(it.key()),
                it.revision(),
                it.createRevision(),
                0,
                0,
                it.stampMs(),
                it.value().length,
                ByteString.copyFrom(it.value()));
    }
}
