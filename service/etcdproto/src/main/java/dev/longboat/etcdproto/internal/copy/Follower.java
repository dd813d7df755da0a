package dev.longboat.etcdproto.internal.copy;

import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Keeps a [LiveCopy] up to date until something fails. Confined to one thread.
///
/// Keys are copied without their leases. So nothing expires at the server, whether or not the
/// import runs, and a key goes when etcd deletes it. [LeaseRecords] say which leases they had.
///
/// @param goesOn is asked twice a second while all is well
public record Follower(Sides sides, BooleanSupplier goesOn) {
    private static final Duration TICK = Duration.ofMillis(500);

    /// A copy that lags by more puts no heartbeat.
    static final Duration LAG_MAX = Duration.ofSeconds(5);
    private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(1);

    /// Fails if the server cannot hold a live copy.
    public void checkServer() {
        if (sides.server().skipsVersions()) {
            throw EtcdException.refused(
                    Sentence.of("--follow needs a server that keeps history by age, not --retention newest-N"));
        }
    }

    /// Returns when it is not to go on, or the thread is interrupted.
    public void follow(LiveCopy copy) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (copy.checkpoint().stage() == Stage.COPYING) {
                    resync(copy);
                } else if (!copy.hasAllLeases()) {
                    copy.recordLeases(copy.compare(copy.checkpoint().revision()));
                    copy.sync();
                }
                replay(copy);
                return;
            } catch (EtcdException.Compacted _) {
                sides.log().say("etcd has compacted revisions that the copy needs; comparing all keys");
                copy.moveTo(Stage.COPYING, copy.checkpoint().revision(), 0);
                copy.openGap();
                copy.sync();
            }
        }
    }

    private void resync(LiveCopy copy) {
        long revision = copy.sightEtcd();
        sides.advanceServerPast(revision);
        sides.log().say("copying etcd's revision %d", revision);
        Comparison comparison = Comparison.of(sides, revision, 0);
        new Resync(sides, copy, comparison, _ -> Optional.of(0L)).run();
        copy.moveTo(Stage.FOLLOWING, revision, 0);
        copy.noteProven();
        copy.sync();
        sides.log()
                .say(
                        "the copy is complete at etcd's revision %d; keys: %d",
                        revision, comparison.entries().size());
    }

    /// Follows etcd's changes, and says in the end how far that has come, unless the store fails.
    private void replay(LiveCopy copy) {
        try (Replay replay = new Replay(sides, copy)) {
            try {
                replay(copy, replay);
            } catch (RuntimeException e) {
                if (Thread.currentThread().isInterrupted()
                        || (e instanceof EtcdException failure && failure.kind() == EtcdException.Kind.UNAVAILABLE)) {
                    copy.leave(replay.revision());
                }
                throw e;
            }
            copy.leave(replay.revision());
        }
    }

    /// The lag is the age of the oldest revision that etcd was seen to have and the copy lacks. The
    /// server is compacted one interval late, so that its own etcd clients can finish their lists.
    private void replay(LiveCopy copy, Replay replay) {
        NavigableMap<Long, Long> seenNanos = new TreeMap<>();
        long compactable = copy.checkpoint().checked();
        long compactedNanos = System.nanoTime();
        long beatNanos = compactedNanos - CopyStatus.HEARTBEAT_INTERVAL.toNanos();
        try (CopyLog.Status status = sides.log().status()) {
            while (!Thread.currentThread().isInterrupted()) {
                long newest = copy.sightEtcd();
                long tickNanos = System.nanoTime();
                seenNanos.putIfAbsent(newest, tickNanos);
                while (since(tickNanos).compareTo(TICK) < 0) {
                    replay.step(newest);
                }
                Map.Entry<Long, Long> reached = seenNanos.floorEntry(replay.revision());
                boolean isCurrent = reached != null && since(reached.getValue()).compareTo(LAG_MAX) < 0;
                if (isCurrent
                        && since(beatNanos).compareTo(CopyStatus.HEARTBEAT_INTERVAL) >= 0
                        && copy.beat(replay.revision())) {
                    beatNanos = tickNanos;
                }
                copy.confirm();
                copy.recordOutage(replay.revision());
                if (!goesOn.getAsBoolean()) {
                    return;
                }
                seenNanos.headMap(replay.revision(), true).clear();
                status.show(Sentence.of(
                        "following etcd at revision %d; lag: %d revisions, %d s",
                        replay.revision(),
                        Math.max(0, newest - replay.revision()),
                        seenNanos.isEmpty()
                                ? 0
                                : since(seenNanos.firstEntry().getValue()).toSeconds()));
                if (since(compactedNanos).compareTo(COMPACTION_INTERVAL) >= 0) {
                    sides.server().compact(compactable);
                    copy.forgetOldRecords();
                    compactable = copy.checkpoint().checked();
                    compactedNanos = tickNanos;
                }
            }
        }
    }

    static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
