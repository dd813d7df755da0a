package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.WatchResponse;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Applies etcd's changes to a live copy, from its checkpoint on. Each revision of etcd becomes one
/// of the server, or several if it is too large for a transaction. Confined to one thread.
public final class Replay implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    /// For how long the event of the checkpoint's revision is awaited, which spares a comparison.
    private static final Duration WITNESS_WAIT = Duration.ofMillis(500);

    private final Sides sides;
    private final LiveCopy copy;
    private final Checkpoint start;
    private final EtcdWatch watch;

    /// The revision of which more events may come; 0 if there is none.
    private long open;

    /// How many events of that revision have come.
    private long events;

    private long reported;

    /// The watch begins with the last revision that is copied, not after it: etcd can drop a delete
    /// at the very revision of a compaction without saying so.
    public Replay(Sides sides, LiveCopy copy) {
        this.sides = sides;
        this.copy = copy;
        this.start = copy.checkpoint();
        this.watch = sides.running().watch(sides.prefix(), start.revision());
    }

    /// Returns the revision up to which etcd says that it has sent everything.
    public long revision() {
        return Math.max(reported, copy.checkpoint().revision());
    }

    /// Applies what etcd sends within a moment. If that is nothing, and the goal is not reached, it
    /// asks whether the revisions in between concern other keys.
    ///
    /// @return whether etcd has sent anything
    public boolean step(long goal) {
        Optional<WatchResponse> response = copy.isProven() ? watch.poll(POLL) : watch.await(WITNESS_WAIT);
        if (!copy.isProven()) {
            requireSameHistory(response.map(WatchResponse::getEventsList).orElse(List.of()));
        }
        response.ifPresent(this::apply);
        if (response.isEmpty() && revision() < goal) {
            watch.requestProgress();
        }
        return response.isPresent();
    }

    private void apply(WatchResponse response) {
        if (response.getEventsCount() > 0) {
            response.getEventsList().forEach(this::apply);
            if (!response.getFragment()) {
                endRevision();
            }
        } else if (open == 0 && response.getHeader().getRevision() > revision()) {
            reported = response.getHeader().getRevision();
            if (watch.hasExactProgress()) {
                commitAt(reported);
            }
        }
    }

    private void apply(Event event) {
        long revision = event.getKv().getModRevision();
        ByteString key = event.getKv().getKey();
        if (revision <= start.revision() || !sides.covers(key)) {
            return;
        }
        if (revision != open) {
            endRevision();
            open = revision;
            copy.date(revision);
        }
        events++;
        if (revision == start.revision() + 1 && events <= start.events()) {
            copy.recordLease(event.getKv());
            return;
        }
        if (event.getType() == Event.EventType.DELETE) {
            copy.delete(key);
        } else {
            copy.put(event.getKv(), 0);
        }
        copy.moveTo(Stage.FOLLOWING, revision - 1, events);
    }

    /// An etcd that was restored has used its revisions again. So before a resumed copy moves on,
    /// it needs a witness among the watch's first events, or else it compares all keys.
    private void requireSameHistory(List<Event> first) {
        boolean hasWitness = start.events() == 0
                && first.stream()
                        .takeWhile(event -> event.getKv().getModRevision() == start.revision())
                        .reduce((_, last) -> last)
                        .filter(this::isWitness)
                        .isPresent();
        if (!hasWitness && differs()) {
            copy.sync(); // Another import or a client of the server may have changed the keys.
            throw new EtcdException.Diverged(Sentence.of(
                    "etcd's revision %d is not the one that was copied, as after a restore; --replace compares all keys",
                    start.revision()));
        }
        copy.noteProven();
    }

    /// Whether an event has given its key a new value, which the copy has too. A delete, or a value
    /// that is put again and again, could as well be of another history.
    private boolean isWitness(Event event) {
        Optional<ByteString> value = EtcdWatch.valueOf(event);
        CopyStore server = sides.server();
        return server.get(event.getKv().getKey())
                .filter(twin -> sides.covers(twin.key()) && value.equals(Optional.of(twin.value())))
                .filter(twin -> twin.revision() > server.firstReadable(twin.key(), 1))
                .filter(twin -> !server.get(twin.key(), twin.revision() - 1)
                        .map(StoredKey::value)
                        .equals(value))
                .isPresent();
    }

    /// If the next revision is copied in part, each key is of the one or of the other.
    private boolean differs() {
        Set<ByteString> keys = copy.compare(start.revision()).differing().collect(Collectors.toSet());
        return start.events() == 0
                ? !keys.isEmpty()
                : copy.compare(start.revision() + 1).differing().anyMatch(keys::contains);
    }

    private void endRevision() {
        if (open != 0) {
            commitAt(open);
            open = 0;
            events = 0;
        }
    }

    private void commitAt(long revision) {
        copy.moveTo(Stage.FOLLOWING, revision, 0);
        copy.commit();
    }

    @Override
    public void close() {
        watch.close();
    }
}
