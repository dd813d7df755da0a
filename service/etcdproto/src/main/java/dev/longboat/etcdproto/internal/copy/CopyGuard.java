package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Notices when somebody else changes a live copy. A thread of its own watches the server: a
/// revision that changes a copied key, and does not put the [Checkpoint], is not the import's. The
/// watch begins in the past, so it covers the time in which no import ran. Safe for concurrent use.
public final class CopyGuard implements AutoCloseable {
    /// After so long without an event, it notes how far the watch has come.
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Sides sides;
    private final Watch watch;
    private long checked;
    private @Nullable RuntimeException failure;

    private CopyGuard(Sides sides, long checked) {
        this.sides = sides;
        this.checked = checked;
        this.watch = sides.server().watch(ByteString.EMPTY, checked);
    }

    /// Begins to check the server's revisions after this one.
    static CopyGuard open(Sides sides, long checked) {
        CopyGuard guard = new CopyGuard(sides, checked);
        Thread.ofPlatform().daemon().name("import-guard").start(guard::run);
        return guard;
    }

    /// Returns the failure for a key that somebody else has changed.
    public static EtcdException changed(ByteString key) {
        return new EtcdException.Diverged(Sentence.of(
                "somebody else has changed '%s' at the server, so the import stops;"
                        + " --replace makes all keys equal to etcd's again",
                key));
    }

    private void run() {
        try {
            while (true) {
                WatchBatch batch = watch.next(POLL);
                foreign(sides, batch.events()).findFirst().ifPresent(change -> {
                    throw changed(WireKeys.wire(change.key()));
                });
                reached(batch.revision());
            }
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    /// Returns those changes of some whole revisions that no import has made.
    static Stream<WatchEvent> foreign(Sides sides, List<WatchEvent> events) {
        Key checkpoint = WireKeys.key(Checkpoint.key(sides));
        Set<Long> own = events.stream()
                .filter(event -> event instanceof WatchEvent.Put && event.key().equals(checkpoint))
                .map(WatchEvent::revision)
                .collect(Collectors.toSet());
        return events.stream()
                .filter(event -> !own.contains(event.revision())
                        && sides.covers(WireKeys.wire(event.key()))
                        && !mayBeExpiry(event));
    }

    /// Keys have leases only after a cutover that broke off, and then all are compared anyway.
    private static boolean mayBeExpiry(WatchEvent event) {
        return event instanceof WatchEvent.Deleted
                && event.previous().filter(it -> it.version().lease() != 0).isPresent();
    }

    private synchronized void reached(long revision) {
        checked = revision;
        notifyAll();
    }

    private synchronized void failed(RuntimeException why) {
        failure = why;
        notifyAll();
    }

    /// Returns the revision up to which nobody else has changed the copy. Fails if one has.
    synchronized long checked() {
        if (failure != null) {
            throw failure;
        }
        return checked;
    }

    /// Waits until a revision that has changed some key is checked.
    synchronized void await(long revision) {
        try {
            while (checked() < revision) {
                wait();
            }
        } catch (InterruptedException e) {
            throw EtcdException.interrupted();
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
