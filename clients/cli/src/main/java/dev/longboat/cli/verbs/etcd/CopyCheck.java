package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.client.Key;
import dev.longboat.kube.CopyState;
import dev.longboat.kube.PauseDriver;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Makes sure that a plan from a live copy holds for an etcd: the copy follows that very cluster,
/// and has caught up with it. Confined to the main thread.
record CopyCheck(Call call, EtcdSource etcd, Storage copy) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 30;

    void run(Target target) {
        String followed = CopyState.checkpoint(copy)
                .map(CopyState::prefixOf)
                .filter(copy.prefix()::startsWith)
                .orElseThrow(CopyCheck::noCopy);
        Sides sides = new Sides(call, etcd, Key.of(followed));
        Checkpoint checkpoint = checkpoint(sides);
        long goal = etcd.revision(ByteString.copyFromUtf8(copy.prefix()));
        if (checkpoint.stage() != Checkpoint.Stage.FOLLOWING) {
            throw lags(goal - checkpoint.revision());
        }
        CopyState.requireSameCluster(copy, target);
        if (etcd.cluster() != checkpoint.cluster() || goal < checkpoint.revision()) {
            throw EtcdException.refused(
                    Phrase.of("the copy follows another etcd, or this one was restored; nothing was changed"));
        }
        for (int polls = 0; checkpoint.revision() < goal && polls < POLLS_MAX; polls++) {
            PauseDriver.pause(POLL);
            checkpoint = checkpoint(sides);
        }
        if (checkpoint.revision() < goal && (followed.isEmpty() || hasChanged(checkpoint.revision(), goal))) {
            throw lags(goal - checkpoint.revision());
        }
    }

    private static Checkpoint checkpoint(Sides sides) {
        return sides.server()
                .get(Checkpoint.key(sides))
                .flatMap(Checkpoint::decode)
                .filter(it -> !it.isFinished())
                .orElseThrow(CopyCheck::noCopy);
    }

    /// The import of a prefix may not hear of revisions that concern only other keys.
    private boolean hasChanged(long from, long to) {
        try {
            return !revisions(from).equals(revisions(to));
        } catch (EtcdException.Compacted _) {
            return true;
        }
    }

    private List<Long> revisions(long at) {
        List<Long> revisions = new ArrayList<>();
        etcd.list(ByteString.copyFromUtf8(copy.prefix()), at, listed -> revisions.add(listed.getModRevision()));
        return revisions;
    }

    private static EtcdException noCopy() {
        return EtcdException.refused(Phrase.of(
                "--into needs a live copy of all keys of Kubernetes, as import --follow keeps it until --finish"));
    }

    private static EtcdException lags(long revisions) {
        return new EtcdException(
                ExitCode.EXHAUSTED,
                Phrase.of(
                        "the copy lags behind etcd by %d revisions; let import --follow catch up. Nothing was changed",
                        revisions));
    }
}
