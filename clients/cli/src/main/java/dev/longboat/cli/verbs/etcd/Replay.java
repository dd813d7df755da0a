package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.verbs.etcd.Checkpoint.Stage;
import dev.longboat.client.Key;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.WatchResponse;
import java.time.Duration;
import java.util.Optional;

/// Applies etcd's changes to a live copy, from its checkpoint on. Each revision of etcd becomes one
/// of the server, or several if it is too large for a transaction. Confined to the main thread.
final class Replay implements AutoCloseable {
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
    Replay(Sides sides, LiveCopy copy) {
        this.sides = sides;
        this.copy = copy;
        this.start = copy.checkpoint();
        this.watch = sides.etcd().watch(Sides.wire(sides.prefix()), start.revision());
    }

    /// Returns the revision up to which etcd says that it has sent everything.
    long revision() {
        return Math.max(reported, copy.checkpoint().revision());
    }

    /// Applies what etcd sends within a moment. If that is nothing, and the goal is not reached, it
    /// asks whether the revisions in between concern other keys.
    ///
    /// @return whether etcd has sent anything
    boolean step(long goal) {
        Optional<WatchResponse> response = watch.poll(POLL);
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
        Key key = Sides.key(event.getKv().getKey());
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
            copy.put(Sides.put(event.getKv()));
        }
        copy.moveTo(Stage.FOLLOWING, revision - 1, events);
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
