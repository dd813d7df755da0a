package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopyGuard;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.Follower;
import dev.longboat.etcdproto.internal.copy.ImportLock;
import dev.longboat.etcdproto.internal.copy.Jumps;
import dev.longboat.etcdproto.internal.copy.LiveCopy;
import dev.longboat.etcdproto.internal.copy.Sides;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Implements `import --follow`: keeps a [LiveCopy] up to date until a [Cutover] ends it. Once it
/// has begun, it waits out every outage of either side. Confined to the main thread.
final class FollowingImport {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    private static final Set<String> TRANSIENT_REASONS = Set.of("OVERLOADED", "DISK_FULL", "QUOTA_REACHED");

    private final Call call;
    private final Sides sides;
    private final Follower follower;
    private final ImportLock lock;
    private boolean hasBegun;
    private int failures;

    /// The last reason for waiting that the user was told.
    private String told = "";

    FollowingImport(Call call, Sides sides) {
        this.call = call;
        this.follower = new Follower(sides, this::noteSuccess);
        this.sides = sides;
        this.lock = new ImportLock(sides, ImportLock.Purpose.FOLLOW, 0);
    }

    /// Returns when the import is finished, or the thread is interrupted.
    void run(boolean replace) {
        follower.checkServer();
        if (!sides.prefix().isEmpty()) {
            call.say("the server is compacted every minute, which also holds for keys outside --prefix");
        }
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (!hasBegun) {
                    follow(replace);
                } else if (!resume()) {
                    call.say("the import is finished");
                    return;
                }
            } catch (EtcdException.Fenced _) {
                hasBegun = true; // The next round finds out who has taken over.
            } catch (EtcdException e) {
                waitOut(e, e.kind() == EtcdException.Kind.UNAVAILABLE);
            } catch (LongboatException e) {
                waitOut(e, isTransient(e));
            }
        }
    }

    /// Returns false if the import is finished.
    private boolean resume() {
        Optional<ImportLock.Purpose> rival = lock.rival();
        CopyStatus status = CopyStatus.read(sides.server()::get, sides.prefix());
        if (rival.equals(Optional.of(ImportLock.Purpose.FOLLOW))) {
            throw CopyException.refused(Phrase.of("another import has taken over the copy"));
        } else if (status.checkpoint().isEmpty() && !new Jumps(sides.server(), sides.prefix()).needRepair(status)) {
            throw CopyGuard.changed(Checkpoint.key(sides));
        } else if (status.isAt(Checkpoint.Stage.FINISHED)) {
            return false;
        } else if (rival.isPresent()) {
            pause(Phrase.of("waiting for --finish"), TICK);
        } else {
            follow(false);
        }
        return true;
    }

    private void follow(boolean replace) {
        try (LiveCopy copy = LiveCopy.open(sides, lock, replace)) {
            hasBegun = true;
            follower.follow(copy);
        }
    }

    private boolean noteSuccess() {
        failures = 0;
        told = "";
        return true;
    }

    private boolean isTransient(LongboatException failure) {
        return Set.of(ExitCode.UNAVAILABLE, ExitCode.DEADLINE, ExitCode.UNKNOWN_OUTCOME)
                        .contains(ExitCode.of(failure))
                || TRANSIENT_REASONS.contains(failure.reason())
                || sides.server().lacksHistory(failure);
    }

    private void waitOut(RuntimeException failure, boolean isTransient) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        if (!hasBegun || !isTransient) {
            throw failure;
        }
        failures++;
        pause(
                Phrase.of(
                        "the copy falls behind, and the import keeps trying: %s",
                        CopyException.of(failure).phrase()),
                Duration.ofMillis(Math.min(failures * TICK.toMillis(), PAUSE_MAX.toMillis())));
    }

    private void pause(Phrase why, Duration time) {
        if (!why.toString().equals(told)) {
            told = why.toString();
            call.say(why);
        }
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
