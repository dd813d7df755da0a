package dev.longboat.kube;

import dev.longboat.etcdproto.internal.copy.StandIns;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The [CopyGap]s of a storage, and what a reader is told of them. Immutable.
public record Gaps(List<CopyGap> all) {
    public static Gaps of(Storage storage) {
        return new Gaps(CopyGap.of(storage));
    }

    /// Names the gaps among the changes after one revision and up to another.
    public List<Notice> between(long after, long until) {
        return notices(gap -> gap.overlaps(after, until));
    }

    /// Names the gap in which a time lies.
    public List<Notice> at(Instant time) {
        return notices(gap -> time.isAfter(gap.from()) && (time.isBefore(gap.to()) || gap.until() == Long.MAX_VALUE));
    }

    private List<Notice> notices(Predicate<CopyGap> isMeant) {
        return all.stream()
                .filter(isMeant)
                .map(gap -> Reason.GAP.of(gap.from(), gap.to()))
                .toList();
    }

    /// Returns the stand-ins of the storage that has these gaps. A caller who may not read the
    /// losses gets none, and cannot write to etcd.
    public StandIns standIns(Storage storage, StandIns.History history) {
        List<StoredKey> losses = new Outages(storage).folder(StandIns.FOLDER);
        return new StandIns(
                all.stream().map(CopyGap::revisions).toList(),
                losses.stream().flatMap(StandIns::decode).toList(),
                history);
    }

    /// Returns the gap whose net result a revision belongs to.
    Optional<CopyGap> containing(long revision) {
        return all.stream().filter(gap -> gap.contains(revision)).findFirst();
    }

    /// Whether a revision has only corrected the copy, and so is nothing that could be undone.
    boolean isRepair(long revision) {
        return all.stream().anyMatch(gap -> gap.isRepair() && gap.contains(revision));
    }

    /// Whether a gap hides what became of a version: afterwards, the object was gone or going.
    boolean hideEndOf(Storage storage, Candidate object) {
        return !between(object.revision(), Long.MAX_VALUE).isEmpty()
                && storage.history(object.key().key(), Long.MAX_VALUE)
                        .takeWhile(version -> version.revision() > object.revision())
                        .reduce((_, older) -> older)
                        .filter(next -> containing(next.revision()).isPresent())
                        .filter(next -> next.isDelete()
                                || KubeObject.of(next).isTerminating()
                                || !KubeObject.of(next).uid().equals(object.uid()))
                        .isPresent();
    }
}
