package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Lifetime;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import dev.longboat.etcdproto.internal.copy.Comparison;
import dev.longboat.etcdproto.internal.copy.CopyGuard;
import dev.longboat.etcdproto.internal.copy.ImportLock;
import dev.longboat.etcdproto.internal.copy.LiveCopy;
import dev.longboat.etcdproto.internal.copy.Replay;
import dev.longboat.etcdproto.internal.copy.Resync;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Implements `import --finish`, after which the server can take etcd's place. Confined to the main
/// thread.
///
/// 1. It takes the copy from the follower, which waits, and applies what that has not.
/// 2. It compares all keys and values, and makes sure that nobody writes to etcd.
/// 3. It grants the leases, and puts their keys again with them.
/// 4. It compacts the server, so that whoever resumes from an older revision lists again.
///
/// If it fails, the follower goes on, and takes the leases off the keys again.
final class Cutover {
    /// For how long etcd is observed at least, to notice writers.
    private static final Duration QUIET_MIN = Duration.ofSeconds(1);

    /// After so many steps without a word from etcd's watch, the comparison does its work.
    private static final int SILENT_STEPS_MAX = 50;

    /// For how long the follower waits for a `--finish` that was killed.
    private static final Duration LOCK_TTL = Duration.ofSeconds(30);

    private final Call call;
    private final Sides sides;
    private final CopiedLeases leases;

    Cutover(Call call, Sides sides) {
        this.call = call;
        this.sides = sides;
        this.leases = new CopiedLeases(sides.etcd()::timeToLive, new ServerLeases(call.client()));
    }

    /// Compares both sides as of the checkpoint, so etcd's writers and the follower can go on.
    Facts compare() {
        View view = View.at(ServerStore.newestRevision(call, sides.prefix()));
        StoredKey stored = stored(view);
        Checkpoint checkpoint = Checkpoint.decode(stored).orElseThrow(() -> CopyGuard.changed(stored.key()));
        if (checkpoint.isFinished()) {
            return finishedBefore(checkpoint);
        }
        long newest = checkpoint.requireSource(sides);
        Comparison comparison = compareAt(checkpoint, view)
                .orElseThrow(() ->
                        CopyException.refused(Phrase.of("the copy cannot be compared yet; let --follow catch up")));
        comparison.differing().findFirst().ifPresent(key -> {
            throw CopyException.refused(Phrase.of(
                    "keys that differ from etcd's: %d, such as '%s'",
                    comparison.differing().count(), ShownText.of(WireKeys.key(key))));
        });
        return new Facts()
                .number("source_revision", checkpoint.revision())
                .number("revisions_behind", newest - checkpoint.revision())
                .number("keys_compared", comparison.entries().size());
    }

    private Optional<Comparison> compareAt(Checkpoint checkpoint, View view) {
        try {
            return checkpoint.stage() == Stage.FOLLOWING && checkpoint.events() == 0
                    ? Optional.of(Comparison.of(sides, checkpoint.revision(), view.revision()))
                    : Optional.empty();
        } catch (EtcdException.Compacted _) {
            return Optional.empty();
        }
    }

    /// @param replace whether what somebody else has changed at the server is overwritten
    Facts run(boolean replace) {
        Optional<Checkpoint> finished = Checkpoint.decode(stored(View.NEWEST)).filter(Checkpoint::isFinished);
        if (finished.isPresent()) {
            return finishedBefore(finished.get());
        }
        long begun = sides.etcdRevision();
        long begunNanos = System.nanoTime();
        try (KeptLease lease = call.client().keepLease(LOCK_TTL);
                LiveCopy copy = LiveCopy.open(sides, lock(lease), replace)) {
            long revision = catchUp(copy, begun);
            Comparison comparison = Comparison.of(sides, revision, 0);
            Thread.sleep(QUIET_MIN.minusNanos(System.nanoTime() - begunNanos));
            requireOnlyExpiries(comparison, begun);
            return finish(copy, comparison);
        } catch (LongboatException | InvalidRequestException e) {
            throw new CopyException(
                    CopyException.of(e).code(),
                    Phrase.of("do not switch yet, but repeat --finish: %s", String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            throw EtcdException.interrupted();
        }
    }

    private ImportLock lock(KeptLease lease) {
        return new ImportLock(sides, ImportLock.Purpose.FINISH, lease.lifetime().lease());
    }

    private StoredKey stored(View view) {
        return call.client()
                .get(WireKeys.key(Checkpoint.key(sides)), view)
                .map(StoredKey::listed)
                .orElseThrow(() -> CopyException.refused(
                        Phrase.of("there is no import to finish; run --follow first, with the same --prefix")));
    }

    /// A repeated command changes nothing, and finds writers that have stayed with etcd.
    private Facts finishedBefore(Checkpoint checkpoint) {
        Set<ByteString> copied = new HashSet<>();
        try {
            if (checkpoint.requireSource(sides) > checkpoint.revision()) {
                sides.listEtcd(checkpoint.revision(), listed -> copied.add(listed.getKey()));
            }
        } catch (EtcdException.Compacted _) {
            call.say("etcd was compacted after the import, so deletes since then cannot be found");
        }
        requireOnlyExpiries(
                copied,
                checkpoint.revision(),
                checkpoint.revision(),
                key -> Phrase.of("'%s' was written to etcd after the import was finished, and is not copied", key));
        call.say("the import is finished");
        return new Facts().number("source_revision", checkpoint.revision());
    }

    /// Returns the revision of etcd to compare with.
    private long catchUp(LiveCopy copy, long goal) {
        if (copy.checkpoint().stage() == Stage.FOLLOWING && copy.checkpoint().revision() < goal) {
            try (Replay replay = new Replay(sides, copy)) {
                int silent = 0;
                while (replay.revision() < goal && silent < SILENT_STEPS_MAX) {
                    silent = replay.step(goal) ? 0 : silent + 1;
                }
            } catch (EtcdException.Compacted _) {
                call.say("etcd has compacted revisions that the copy needs; comparing all keys");
            }
            copy.sync();
        }
        return Math.max(goal, copy.checkpoint().revision());
    }

    private Facts finish(LiveCopy copy, Comparison comparison) {
        // A lease without keys belongs to no prefix, but its holder may be about to use it.
        leases.copyAll(sides.prefix().size() == 0 ? sides.etcd().leases() : comparison.leases());
        copy.dropLeaseRecords();
        new Resync(sides, copy, comparison, lease -> {
                    leases.keepAlive();
                    return leases.copy(lease).map(Lifetime::lease);
                })
                .run();
        requireOnlyExpiries(comparison, comparison.revision()).forEach(copy::delete);
        copy.endOutage();
        long compacted = copy.sync();
        sides.server().compact(compacted);
        leases.renewAll();
        copy.moveTo(Stage.FINISHED, comparison.revision(), 0);
        copy.sync();
        return new Facts()
                .number("source_revision", comparison.revision())
                .number("keys_compared", comparison.entries().size())
                .number("keys_corrected", comparison.differing().count())
                .number("leases", leases.count())
                .number("revision", compacted);
    }

    private List<ByteString> requireOnlyExpiries(Comparison comparison, long since) {
        return requireOnlyExpiries(
                comparison.entries().stream().map(Comparison.Entry::key).toList(),
                comparison.revision(),
                since,
                key -> Phrase.of(
                        "etcd is still written to, for example '%s'; stop its writers, and repeat --finish", key));
    }

    /// Fails if a client has changed etcd's keys after a revision. Leases go on ending when all
    /// clients have stopped, so this returns the keys that have gone with theirs.
    ///
    /// @param before  the keys that etcd had at the revision `listedAt`
    /// @param refusal gives the message for a key that was changed
    private List<ByteString> requireOnlyExpiries(
            Collection<ByteString> before, long listedAt, long since, Function<String, Phrase> refusal) {
        long newest = sides.etcdRevision();
        if (newest == since) {
            return List.of();
        }
        Set<ByteString> gone = new HashSet<>(before);
        sides.listEtcd(newest, listed -> {
            if (listed.getModRevision() > since) {
                throw CopyException.refused(refusal.apply(ShownText.of(WireKeys.key(listed.getKey()))));
            }
            gone.remove(listed.getKey());
            leases.keepAlive();
        });
        Set<Long> asked = new HashSet<>();
        sides.etcd().leasesOf(List.copyOf(gone), listedAt).forEach((key, lease) -> {
            if (lease == 0
                    || (asked.add(lease) && sides.etcd().timeToLive(lease).isPresent())) {
                throw CopyException.refused(refusal.apply(ShownText.of(WireKeys.key(key))));
            }
        });
        return List.copyOf(gone);
    }
}
