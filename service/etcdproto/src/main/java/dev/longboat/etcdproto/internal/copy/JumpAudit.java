package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Decides whether a copy may repair itself after a jump, and from which checkpoint. It writes
/// nothing. Confined to one thread.
///
/// A write without a checkpoint stops the copy as ever, with two exceptions. A restore as of an
/// earlier time has put keys back, which the store's own past shows. And a salvage may have lost
/// checkpoints but kept their keys, which shows in etcd having had the same values.
final class JumpAudit {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(2);

    /// How long a scan waits for an event, since its last revisions may have none.
    private static final Duration POLL = Duration.ofMillis(20);

    private final Sides sides;
    private final Jumps jumps;
    private final ByteString checkpointKey;
    private final long newest;

    /// Only a `--finish` leaves no lock behind, and the checkpoint that it put may be lost.
    private final boolean mayBeFinished;

    /// The keys that were written without a checkpoint, and the last revision of that.
    private final Map<ByteString, Long> suspects = new LinkedHashMap<>();

    /// @param lock as it was before this process took it
    JumpAudit(Sides sides, Optional<StoredKey> lock) {
        this.sides = sides;
        this.jumps = Jumps.of(sides);
        this.checkpointKey = Checkpoint.key(sides);
        this.newest = jumps.newest();
        this.mayBeFinished = lock.filter(it -> ImportLock.Purpose.of(it) != ImportLock.Purpose.FINISH)
                .isEmpty();
    }

    /// Returns the checkpoint to resume from, or nothing to begin anew. Fails if neither is safe.
    Optional<Checkpoint> resumable(Optional<StoredKey> stored) {
        if (stored.isEmpty()) {
            suspectKeysAfter(0);
            requireWrittenByEtcd(1);
            return Optional.empty();
        }
        boolean isRewound = Checkpoint.decode(stored.get()).isEmpty();
        StoredKey own = (isRewound ? jumps.beforeRewind(stored.get()) : stored)
                .orElseThrow(() -> CopyGuard.changed(checkpointKey));
        Checkpoint last = Checkpoint.decode(own).orElseThrow();
        if (last.isFinished() || (mayBeFinished && last.stage() == Stage.COPYING)) {
            throw CopyGuard.changed(checkpointKey);
        }
        last.requireSource(sides);
        boolean isScanned = hasHistoryFor(() -> scan(ByteString.EMPTY, last.checked(), newest, changes -> {
            CopyGuard.foreign(sides, changes).forEach(it -> suspects.put(WireKeys.wire(it.key()), it.revision()));
            return true;
        }));
        if (!isScanned) {
            suspectKeysAfter(stored.get().revision());
        }
        if (isRewound && !hasHistoryFor(() -> excuseRewind(stored.get()))) {
            suspectKeysAfter(stored.get().revision());
        }
        requireWrittenByEtcd(Math.max(1, last.revision()));
        return Optional.of(new Checkpoint(
                last.stage(),
                last.revision(),
                last.events(),
                last.cluster(),
                newest,
                stored.get().version()));
    }

    /// Runs a read of the past, and returns false if the server has forgotten what it needs.
    private boolean hasHistoryFor(Runnable read) {
        try {
            read.run();
            return true;
        } catch (RuntimeException e) {
            if (!sides.server().lacksHistory(e)) {
                throw e;
            }
            return false;
        }
    }

    /// Shows a visitor the changes of a prefix after a revision, for as long as it returns true.
    private void scan(ByteString prefix, long after, long until, Predicate<List<WatchEvent>> visitor) {
        try (Watch watch = sides.server().watch(prefix, after)) {
            for (long reached = after; reached < until; ) {
                WatchBatch batch = watch.next(POLL);
                reached = visitor.test(batch.events()) ? batch.revision() : until;
            }
        }
    }

    private void suspectKeysAfter(long revision) {
        try (Stream<StoredKey> keys = sides.listServer()) {
            keys.filter(it -> it.revision() > revision).forEach(it -> suspects.put(it.key(), it.revision()));
        }
    }

    /// Excuses the keys that are as they were when this checkpoint was first put. Those whose
    /// prefix has forgotten that moment since are left to the repair.
    private void excuseRewind(StoredKey putBack) {
        Checkpoint then = Checkpoint.parse(putBack.text()).orElseThrow(() -> CopyGuard.changed(checkpointKey));
        scan(checkpointKey, then.checked(), putBack.revision(), changes -> {
            Optional<Long> moment = changes.stream()
                    .filter(it -> WireKeys.wire(it.key()).equals(checkpointKey))
                    .map(WatchEvent::revision)
                    .filter(at -> sides.server()
                            .get(checkpointKey, at)
                            .flatMap(Checkpoint::decode)
                            .equals(Optional.of(then)))
                    .findFirst();
            moment.ifPresent(at -> List.copyOf(suspects.keySet()).forEach(key -> {
                if (!hasHistoryFor(() -> excuse(key, value(key, at)))) {
                    suspects.remove(key);
                }
            }));
            return moment.isEmpty();
        });
    }

    /// Fails unless all suspects are older than a jump, and as etcd has had them since a revision.
    private void requireWrittenByEtcd(long since) {
        var latest = suspects.entrySet().stream().max(Map.Entry.comparingByValue());
        if (latest.isEmpty()) {
            return;
        } else if (mayBeFinished || !jumps.lieBetween(latest.get().getValue(), newest)) {
            throw CopyGuard.changed(latest.get().getKey());
        }
        long revision = sides.etcdRevision();
        List.copyOf(suspects.keySet()).stream()
                .gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX))
                .forEach(keys -> {
                    Map<ByteString, ByteString> values = sides.etcdValues(keys, revision);
                    keys.forEach(key -> excuse(key, Optional.ofNullable(values.get(key))));
                });
        excuseEvents(since, revision);
        suspects.keySet().stream().findFirst().ifPresent(key -> {
            throw CopyGuard.changed(key);
        });
    }

    private void excuseEvents(long since, long until) {
        try (EtcdWatch watch = sides.running().watch(sides.prefix(), since)) {
            for (long reached = 0; reached <= until && !suspects.isEmpty(); ) {
                var response = watch.await(SILENCE_MAX);
                if (response.isEmpty()) {
                    return;
                }
                for (var event : response.get().getEventsList()) {
                    excuse(event.getKv().getKey(), EtcdWatch.valueOf(event));
                    reached = event.getKv().getModRevision();
                }
            }
        } catch (EtcdException.Compacted _) {
            // etcd can no longer vouch for the rest.
        }
    }

    private void excuse(ByteString key, Optional<ByteString> expected) {
        if (suspects.containsKey(key) && value(key, newest).equals(expected)) {
            suspects.remove(key);
        }
    }

    private Optional<ByteString> value(ByteString key, long revision) {
        return sides.server().get(key, revision).map(StoredKey::value);
    }
}
