package dev.longboat.cli.verbs.options;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import dev.longboat.etcdproto.internal.copy.Outage;
import dev.longboat.kube.CopyGap;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Warns when a read of the past meets a gap or an outage of the live copy of an etcd. Confined to
/// the main thread.
public record GapNotice(Call call) {
    /// How many gaps are named, the newest first.
    private static final int NAMED_MAX = 3;

    /// Warns if the state at a moment is not what etcd had then.
    ///
    /// @param time by which the revision was found, if by any
    void at(long revision, Optional<Instant> time) {
        warn(gap -> (gap.after() <= revision && revision < gap.until())
                || (revision < gap.until()
                        && time.filter(it -> it.isAfter(gap.from())).isPresent()));
    }

    /// Warns if a time lies in an outage. One that has left a gap has the warning of that.
    ///
    /// @param revision the source's at that time
    public void ofOutage(Instant time, long revision) {
        try {
            Outage.at(new SourceRecords(call.source()).outages(ByteString.EMPTY), time, revision)
                    .filter(it ->
                            gaps().stream().noneMatch(gap -> !gap.isRepair() && gap.overlaps(it.after(), it.until())))
                    .ifPresent(it -> call.say(
                            "warning: the live copy had an outage from %s to %s: etcd's changes of that time are dated too late, so this may show older values",
                            it.from(), it.to()));
        } catch (LongboatException _) {
            // A read must not fail for its warning.
        }
    }

    /// Warns if changes of some keys may be missing after one revision and up to another.
    ///
    /// @param until 0 for the newest
    public void across(KeyRange keys, long after, long until) {
        warn(gap -> gap.concerns(folder(keys)) && gap.overlaps(after, until == 0 ? Long.MAX_VALUE : until));
    }

    /// Returns a prefix of all keys of a range.
    private static String folder(KeyRange keys) {
        return keys.isPrefix() || keys.single().isPresent() ? ShownText.lossy(keys.first()) : "";
    }

    private void warn(Predicate<CopyGap> isMet) {
        gaps().stream()
                .filter(isMet)
                .sorted(Comparator.comparingLong(CopyGap::after).reversed())
                .limit(NAMED_MAX)
                .forEach(gap -> call.say(
                        "warning: the live copy has a gap from %s to %s: it lacks etcd's changes of that time, and has only their result",
                        gap.from(), gap.to()));
    }

    /// A read must not fail for its warning, as when it may be stale and there is no leader.
    private List<CopyGap> gaps() {
        try {
            return new SourceRecords(call.source())
                    .folder(CopyGap.FOLDER).stream()
                            .flatMap(it -> CopyGap.decode(it).stream())
                            .toList();
        } catch (LongboatException _) {
            return List.of();
        }
    }
}
