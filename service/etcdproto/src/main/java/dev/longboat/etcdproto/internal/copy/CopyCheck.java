package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.time.Duration;

/// Makes sure that a plan from a live copy holds for an etcd: the copy follows that very cluster,
/// and has caught up with it. Confined to one thread.
///
/// @param folder that of the keys which are planned for
public record CopyCheck(Sides sides, ByteString folder) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 30;

    /// Fails unless it holds.
    ///
    /// @param compare may fail first, with a better reason why this is another cluster
    public void run(Runnable compare) {
        if (!folder.startsWith(sides.prefix())) {
            throw noCopy();
        }
        for (int polls = 0; needsRepair() && polls < POLLS_MAX; polls++) {
            pause();
        }
        requireRepaired();
        Checkpoint checkpoint = checkpoint();
        long goal = sides.etcd().revision(folder);
        if (checkpoint.stage() != Checkpoint.Stage.FOLLOWING) {
            throw lags(goal - checkpoint.revision());
        }
        compare.run();
        requireSource(checkpoint, goal);
        for (int polls = 0; checkpoint.revision() < goal && polls < POLLS_MAX; polls++) {
            pause();
            checkpoint = checkpoint();
        }
        if (checkpoint.revision() < goal && (sides.prefix().isEmpty() || differsFrom(goal))) {
            throw lags(goal - checkpoint.revision());
        }
    }

    /// Fails unless the copy is live, and of the etcd that answers now.
    public void requireSource() {
        requireRepaired();
        requireSource(checkpoint(), sides.etcd().revision(folder));
    }

    private void requireSource(Checkpoint checkpoint, long newest) {
        if (sides.running().cluster() != checkpoint.cluster() || newest < checkpoint.revision()) {
            throw EtcdException.refused(
                    Sentence.of("the copy follows another etcd, or this one was restored; nothing was changed"));
        }
    }

    private Checkpoint checkpoint() {
        return sides.server()
                .get(Checkpoint.key(sides))
                .flatMap(Checkpoint::decode)
                .filter(it -> !it.isFinished())
                .orElseThrow(CopyCheck::noCopy);
    }

    /// The import of a prefix may not hear of revisions that concern only other keys.
    private boolean differsFrom(long revision) {
        return !Comparison.isEqualAt(new Sides(sides.log(), sides.etcd(), sides.server(), folder), revision);
    }

    private boolean needsRepair() {
        CopyStatus status = CopyStatus.read(sides);
        return status.stored().isPresent() && Jumps.of(sides).needRepair(status);
    }

    private void requireRepaired() {
        if (needsRepair()) {
            throw new EtcdException(
                    EtcdException.Kind.EXHAUSTED,
                    Sentence.of(
                            "the copy was restored or salvaged, and is not yet compared with etcd; see lbclient health. Nothing was changed"));
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL);
        } catch (InterruptedException e) {
            throw EtcdException.interrupted();
        }
    }

    private static EtcdException noCopy() {
        return EtcdException.refused(Sentence.of(
                "writing to etcd needs a live copy of all these keys, as --follow keeps it until --finish"));
    }

    private static EtcdException lags(long revisions) {
        return new EtcdException(
                EtcdException.Kind.EXHAUSTED,
                Sentence.of(
                        "the copy lags behind etcd by %d revisions; let import --follow catch up. Nothing was changed",
                        revisions));
    }
}
