package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.WatchResponse;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Applies etcd's changes to a live copy, from its checkpoint on. Each revision of etcd becomes one
/// of the server, or several if it is too large for a transaction. Confined to one thread.
public final class Replay implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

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
        Optional<WatchResponse> response = watch.poll(POLL);
        response.ifPresent(this::apply);
        if (response.isEmpty() && revision() < goal) {
            watch.requestProgress();
        }
        return response.isPresent();
    }

    private void apply(WatchResponse response) {
        if (response.getEventsCount() > 0) {
            requireSameHistory(response);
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
        }
        events++;
        if (revision == start.revision() + 1 && events <= start.events()) {
            return;
        }
        if (event.getType() == Event.EventType.DELETE) {
            copy.delete(key);
        } else {
            copy.put(event.getKv(), 0);
        }
        copy.moveTo(Stage.FOLLOWING, revision - 1, events);
    }

    /// An etcd that was restored has used its revisions again. Its last event at the checkpoint's
    /// revision is then hardly the one that was copied.
    private void requireSameHistory(WatchResponse response) {
        List<Event> copied = response.getEventsList().stream()
                .takeWhile(event -> event.getKv().getModRevision() == start.revision())
                .toList();
        if (copied.isEmpty() || start.events() > 0) {
            return;
        }
        KeyValue last = copied.getLast().getKv();
        Optional<ByteString> expected =
                copied.getLast().getType() == Event.EventType.PUT ? Optional.of(last.getValue()) : Optional.empty();
        if (sides.covers(last.getKey())
                && !sides.server().get(last.getKey()).map(StoredKey::value).equals(expected)) {
            copy.confirm(); // Another import may have changed the key.
            throw new EtcdException.Diverged(Sentence.of(
                    "etcd's revision %d is not the one that was copied, as after a restore; --replace compares all keys",
                    start.revision()));
        }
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
