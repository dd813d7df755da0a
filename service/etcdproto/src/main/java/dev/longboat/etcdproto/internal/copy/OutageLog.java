package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.copy.CopyStore.Write;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the [Outage]s of a [LiveCopy], and says what it must write of them. Confined to one
/// thread, but for [#nowMs].
///
/// etcd's changes have no times. But a change was made after etcd was last seen without it, so it
/// is *late* if it is committed long after that. This one rule covers a stop, a kill, a paused
/// process, a lost connection, a stalled store and a copy that lags. The key `current` hands the
/// last sighting on to the next process, as `at=MILLIS revision=ETCD_REVISION`.
final class OutageLog {
    /// A copy that keeps up sees etcd twice a second. A lower limit would make an outage of every
    /// hiccup of a busy machine.
    private static final long DELAY_MS_MAX = 2000;

    private static final String CURRENT = "current";
    private static final Pattern SIGHTING = Pattern.compile("at=(\\d{1,15}) revision=(\\d{1,18})( .*)?");

    private final Sides sides;

    /// How far the store's clock is ahead of that of this process.
    private final long skewMs;

    /// For revisions of etcd, the last time at which it had no later one.
    private final NavigableMap<Long, Long> sightings = new TreeMap<>();

    private Optional<Outage> open;
    private boolean isSaved = true;

    /// The store's last revision with a late change.
    private long lastLate;

    /// @param before the state that the last process has left
    /// @param locked the revision at which this process took the lock
    OutageLog(Sides sides, CopyStatus before, long locked, long skewMs) {
        this.sides = sides;
        this.skewMs = skewMs;
        this.open = stored(0).stream().filter(it -> it.until() == Outage.OPEN).findFirst();
        this.lastLate = locked;
        note(
                0,
                before.heartbeat()
                        .or(before::stored)
                        .map(it -> it.stampMs() - Follower.LAG_MAX.toMillis())
                        .orElseGet(this::nowMs));
        sides.server()
                .get(sides.stateKey(CURRENT))
                .map(it -> SIGHTING.matcher(it.text()))
                .filter(Matcher::matches)
                .ifPresent(line -> note(Long.parseLong(line.group(2)), Long.parseLong(line.group(1))));
        if (open.isEmpty() && before.lock().filter(ImportLock::keepsRecords).isPresent()) {
            before.stored().ifPresent(this::noteLastChange);
        }
    }

    /// If the last commit of a killed process has moved the copy on, it was not late.
    private void noteLastChange(StoredKey last) {
        if (last.revision() <= sides.server().firstReadable(last.key(), 1)
                || sides.server().firstReadable(last.key(), last.revision() - 1) == last.revision()) {
            return;
        }
        Optional<Checkpoint> previous = sides.server()
                .get(last.key(), last.revision() - 1)
                .flatMap(Checkpoint::decode)
                .filter(it -> it.stage() == Checkpoint.Stage.FOLLOWING);
        Checkpoint.decode(last)
                .filter(now ->
                        previous.filter(it -> it.revision() < now.revision()).isPresent())
                .ifPresent(now -> note(now.revision(), last.stampMs() - DELAY_MS_MAX));
    }

    /// Returns the time by the store's clock.
    long nowMs() {
        return Instant.now().toEpochMilli() + skewMs;
    }

    /// Notes that etcd had no later revision at a time.
    void note(long etcdRevision, long atMs) {
        if (sightings.isEmpty() || atMs > earliestMs(etcdRevision + 1)) {
            sightings.tailMap(etcdRevision).values().removeIf(earlier -> earlier < atMs);
            sightings.put(etcdRevision, atMs);
        }
    }

    /// Returns the earliest time at which etcd can have made a revision.
    long earliestMs(long etcdRevision) {
        return sightingBefore(etcdRevision).getValue();
    }

    private Map.Entry<Long, Long> sightingBefore(long etcdRevision) {
        Map.Entry<Long, Long> found = sightings.lowerEntry(etcdRevision);
        return found == null ? Map.entry(0L, 0L) : found;
    }

    /// Begins an outage if a change would be late even now, so that the record precedes it.
    ///
    /// @param after the store's last revision that is known to be committed
    void expect(long earliestMs, long after) {
        committed(earliestMs, after, after, nowMs());
    }

    /// Notes that a change has got the next revision after another one.
    void committed(long earliestMs, long after, long revision, long atMs) {
        if (atMs - earliestMs <= DELAY_MS_MAX) {
            return;
        }
        lastLate = Math.max(lastLate, revision);
        if (open.isEmpty()) {
            open = Optional.of(new Outage(sides.prefix(), Math.max(0, earliestMs), after, Outage.OPEN, atMs));
            isSaved = false;
        }
    }

    /// Returns the record of an outage that has begun, once.
    Optional<Write> unsaved() {
        Optional<Write> write = open.filter(_ -> !isSaved).map(Outage::write);
        isSaved = true;
        return write;
    }

    /// Whether the next change would be on time, once the copy has a revision of etcd.
    boolean keepsUp(long etcdRevision) {
        sightings.headMap(sightingBefore(etcdRevision + 1).getKey()).clear();
        return nowMs() - earliestMs(etcdRevision + 1) <= DELAY_MS_MAX;
    }

    /// Ends the outage, if there is one, and returns its record. All changes must be committed.
    Optional<Write> close() {
        Optional<Write> write = open.map(it -> new Outage(it.prefix(), it.fromMs(), it.after(), lastLate, nowMs()))
                .map(Outage::write);
        open = Optional.empty();
        return write;
    }

    /// Returns the record of the last sighting that the copy has reached.
    Write current(long etcdRevision) {
        Map.Entry<Long, Long> last = sightingBefore(etcdRevision + 1);
        return Write.put(sides.stateKey(CURRENT), "at=" + last.getValue() + " revision=" + last.getKey());
    }

    /// Returns this copy's outages at a revision of the store, or 0 for the newest.
    List<Outage> stored(long revision) {
        try (Stream<StoredKey> all = sides.server().range(ByteString.copyFromUtf8(Outage.FOLDER), revision, true)) {
            return all.flatMap(it -> Outage.decode(it).stream())
                    .filter(it -> it.prefix().equals(sides.prefix()))
                    .toList();
        }
    }

    /// Returns the records that a restore as of an earlier time has taken back. The store still has
    /// the changes that they are about.
    ///
    /// @param revision the last one before the restore
    List<Write> takenBack(long revision) {
        List<Outage> now = stored(0);
        return stored(sides.server().firstReadable(sides.stateKey(CURRENT), revision)).stream()
                .map(it -> new Outage(it.prefix(), it.fromMs(), it.after(), Math.min(it.until(), revision), it.toMs()))
                .filter(it -> !now.contains(it))
                .map(Outage::write)
                .toList();
    }
}
