package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.verbs.etcd.Checkpoint.Stage;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.client.Key;
import dev.longboat.client.Lifetime;
import dev.longboat.client.LongboatException;
import dev.longboat.client.View;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Implements `import --follow`: keeps a [LiveCopy] up to date until a [Cutover] ends it. Once it
/// has begun, it waits out every outage of either side. Confined to the main thread.
///
/// Keys are copied without their leases. So nothing expires at the server, whether or not the
/// import runs, and a key goes when etcd deletes it.
final class Follower {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);
    private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(1);
    private static final Set<String> TRANSIENT_REASONS = Set.of("OVERLOADED", "DISK_FULL", "QUOTA_REACHED");

    private final Sides sides;
    private final ImportLock lock;
    private boolean hasBegun;
    private int failures;

    /// The last reason for waiting that the user was told.
    private String told = "";

    Follower(Sides sides) {
        this.sides = sides;
        this.lock = new ImportLock(sides, ImportLock.Purpose.FOLLOW);
    }

    /// Returns when the import is finished, or the thread is interrupted.
    void run(boolean replace) {
        if (sides.server().stat().settings().retention().startsWith("newest")) {
            throw EtcdException.refused(
                    Phrase.of("--follow needs a server that keeps history by age, not --retention newest-N"));
        }
        if (sides.prefix().size() > 0) {
            sides.call().say("the server is compacted every minute, which also holds for keys outside --prefix");
        }
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (!hasBegun) {
                    follow(replace);
                } else if (!resume()) {
                    sides.call().say("the import is finished");
                    return;
                }
            } catch (EtcdException.Fenced _) {
                hasBegun = true; // The next round finds out who has taken over.
            } catch (EtcdException e) {
                waitOut(e, e.code() == ExitCode.UNAVAILABLE, e.phrase());
            } catch (LongboatException e) {
                waitOut(e, isTransient(e), Phrase.exactly(String.valueOf(e.getMessage())));
            }
        }
    }

    /// Returns false if the import is finished.
    private boolean resume() {
        Optional<ImportLock.Purpose> rival = lock.rival();
        Key key = Checkpoint.key(sides);
        if (rival.equals(Optional.of(ImportLock.Purpose.FOLLOW))) {
            throw EtcdException.refused(Phrase.of("another import has taken over the copy"));
        } else if (sides.server()
                .get(key)
                .flatMap(Checkpoint::decode)
                .orElseThrow(() -> CopyGuard.changed(key))
                .isFinished()) {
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
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    if (copy.checkpoint().stage() == Stage.COPYING) {
                        resync(copy);
                    }
                    replay(copy);
                } catch (EtcdException.Compacted _) {
                    sides.call().say("etcd has compacted revisions that the copy needs; comparing all keys");
                    copy.moveTo(Stage.COPYING, copy.checkpoint().revision(), 0);
                    copy.sync();
                }
            }
        }
    }

    private void resync(LiveCopy copy) {
        long revision = copy.checkpoint().requireSource(sides);
        sides.advanceServerPast(revision);
        sides.call().say("copying etcd's revision %d", revision);
        Comparison comparison = Comparison.of(sides, revision, View.NEWEST);
        new Resync(sides, copy, comparison, _ -> Optional.of(Lifetime.UNLIMITED)).run();
        copy.moveTo(Stage.FOLLOWING, revision, 0);
        copy.sync();
        sides.call()
                .say(
                        "the copy is complete at etcd's revision %d; keys: %d",
                        revision, comparison.entries().size());
    }

    /// The lag is the age of the oldest revision that etcd was seen to have and the copy lacks. The
    /// server is compacted one interval late, so that its own etcd clients can finish their lists.
    private void replay(LiveCopy copy) {
        NavigableMap<Long, Long> seenNanos = new TreeMap<>();
        long compactable = copy.checkpoint().checked();
        long compactedNanos = System.nanoTime();
        try (Replay replay = new Replay(sides, copy);
                StatusLine status = new StatusLine(sides.call().here())) {
            while (!Thread.currentThread().isInterrupted()) {
                long newest = copy.checkpoint().requireSource(sides);
                long tickNanos = System.nanoTime();
                seenNanos.putIfAbsent(newest, tickNanos);
                while (since(tickNanos).compareTo(TICK) < 0) {
                    replay.step(newest);
                }
                copy.confirm();
                failures = 0;
                told = "";
                seenNanos.headMap(replay.revision(), true).clear();
                status.show(Phrase.of(
                        "following etcd at revision %d; lag: %d revisions, %d s",
                        replay.revision(),
                        Math.max(0, newest - replay.revision()),
                        seenNanos.isEmpty()
                                ? 0
                                : since(seenNanos.firstEntry().getValue()).toSeconds()));
                if (since(compactedNanos).compareTo(COMPACTION_INTERVAL) >= 0) {
                    sides.compactServer(compactable);
                    compactable = copy.checkpoint().checked();
                    compactedNanos = tickNanos;
                }
            }
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static boolean isTransient(LongboatException failure) {
        return Set.of(ExitCode.UNAVAILABLE, ExitCode.DEADLINE, ExitCode.UNKNOWN_OUTCOME)
                        .contains(ExitCode.of(failure))
                || TRANSIENT_REASONS.contains(failure.reason())
                || CopyGuard.lacksHistory(failure);
    }

    private void waitOut(RuntimeException failure, boolean isTransient, Phrase why) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        if (!hasBegun || !isTransient) {
            throw failure;
        }
        failures++;
        pause(
                Phrase.of("the copy falls behind, and the import keeps trying: %s", why),
                Duration.ofMillis(Math.min(failures * TICK.toMillis(), PAUSE_MAX.toMillis())));
    }

    private void pause(Phrase why, Duration time) {
        if (!why.toString().equals(told)) {
            told = why.toString();
            sides.call().here().say(why);
        }
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
