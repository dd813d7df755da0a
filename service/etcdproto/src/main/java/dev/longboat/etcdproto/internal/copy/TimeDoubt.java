package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The changes that a live copy has dated after some time, although etcd may have made them before
/// it. A plan for that time is wrong if one of them is of its keys. Confined to one thread.
///
/// The caller shows it those changes with [#add]. If an [Outage] is recorded, the plan is refused.
/// If the copy has no such records, the plan gets a warning.
public final class TimeDoubt {
    private static final int NAMED_MAX = 10;

    private final long after;
    private final long until;
    private final Optional<Outage> outage;

    /// The first changes, as their revisions and the names of their keys.
    private final NavigableSet<Map.Entry<Long, String>> changes = new TreeSet<>(
            Map.Entry.<Long, String>comparingByKey().thenComparing(Map.Entry::getValue, Comparator.naturalOrder()));

    private boolean hasMore;

    private TimeDoubt(long after, long until, Optional<Outage> outage) {
        this.after = after;
        this.until = until;
        this.outage = outage;
    }

    /// Returns the doubt about a time; empty if all later changes are known to be later.
    ///
    /// @param prefix that of the copy
    /// @param revision the store's at that time
    public static Optional<TimeDoubt> of(CopyRecords records, ByteString prefix, Instant time, long revision) {
        ByteString checkpoint = Sides.stateKey("checkpoint", prefix);
        Optional<Long> newest = records.at(checkpoint, Outage.OPEN - 1).map(StoredKey::revision);
        Optional<Outage> outage = Outage.at(records.outages(prefix), time, revision);
        if (outage.isPresent()) {
            long until = outage.get().until();
            return Optional.of(new TimeDoubt(
                    Math.max(revision, outage.get().after()),
                    until == Outage.OPEN ? newest.orElse(until) : until,
                    outage));
        }
        boolean wasLive = records.at(checkpoint, revision)
                .flatMap(it -> Checkpoint.parse(it.text()))
                .filter(it -> !it.isFinished())
                .isPresent();
        if (!wasLive || newest.orElse(0L) <= revision) {
            return Optional.empty();
        }
        long proven = firstProof(records, prefix, time, revision, newest.orElseThrow());
        boolean isRecorded = keptRecords(records, prefix, revision)
                && keptRecords(records, prefix, proven)
                && !mayHaveLostOutages(records, revision);
        return isRecorded ? Optional.empty() : Optional.of(new TimeDoubt(revision, proven, Optional.empty()));
    }

    /// Returns the revision of the first heartbeat that shows that the copy had all of etcd's
    /// changes up to a time, or the newest if there is none.
    private static long firstProof(CopyRecords records, ByteString prefix, Instant time, long revision, long newest) {
        ByteString key = Sides.stateKey(CopyStatus.HEARTBEAT, prefix);
        long fails = revision;
        long passes = newest;
        while (passes - fails > 1) {
            long middle = fails + (passes - fails) / 2;
            Optional<StoredKey> proof = records.at(key, middle)
                    .filter(it -> Instant.ofEpochMilli(it.stampMs())
                            .minus(Follower.LAG_MAX)
                            .isAfter(time));
            if (proof.isPresent()) {
                passes = Math.max(fails + 1, proof.get().revision());
            } else {
                fails = middle;
            }
        }
        return passes;
    }

    private static boolean keptRecords(CopyRecords records, ByteString prefix, long revision) {
        return records.at(Sides.stateKey("lock", prefix), revision)
                .map(ImportLock::keepsRecords)
                .orElse(true);
    }

    private static boolean mayHaveLostOutages(CopyRecords records, long revision) {

        return records.folder(StandIns.FOLDER).stream()
                .filter(it -> it.revision() > revision)
                .flatMap(StandIns::decode)
                .anyMatch(loss -> loss.keys().overlaps(KeyRange.prefix(Outage.FOLDER)));
    }

    /// The last revision that is known to be before the time.
    public long after() {
        return after;
    }

    /// The last revision that may be before the time.
    public long until() {
        return until;
    }

    public Optional<Outage> outage() {
        return outage;
    }

    /// Notes a change of one of the plan's keys. It counts only if its revision is in doubt.
    public void add(long revision, String name) {
        if (after < revision && revision <= until) {
            changes.add(Map.entry(revision, name));
            if (changes.size() > NAMED_MAX) {
                changes.removeLast();
                hasMore = true;
            }
        }
    }

    /// Returns the first changes, as in `19 (/a), 20 (/b)`; empty if there are none.
    public Optional<String> changes() {
        String named = changes.stream()
                .map(it -> it.getKey() + " (" + it.getValue() + ")")
                .collect(Collectors.joining(", ", "", hasMore ? ", ..." : ""));
        return Optional.of(named).filter(_ -> !changes.isEmpty());
    }

    /// Returns the changes of which a plan must warn; empty if there are none.
    ///
    /// @throws EtcdException if they lie in a recorded outage
    public Optional<String> judge() {
        if (outage.isPresent() && changes().isPresent()) {
            throw EtcdException.refused(Sentence.of(
                    "that time lies in an outage of the live copy, from %s to %s, so it is unknown which changes came before it."
                            + " Choose a revision instead: %s is before the outage, and %s is after it. In between, these changed: %s",
                    outage.get().from(),
                    outage.get().to(),
                    Long.toString(after),
                    Long.toString(until),
                    changes().orElseThrow()));
        }
        return changes();
    }
}
