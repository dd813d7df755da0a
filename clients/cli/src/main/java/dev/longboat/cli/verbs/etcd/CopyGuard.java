package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.client.Key;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Watch;
import dev.longboat.client.WatchBatch;
import dev.longboat.client.WatchEvent;
import dev.longboat.client.WatchQuery;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Notices when somebody else changes a live copy. A thread of its own watches the server: a
/// revision that changes a copied key, and does not put the [Checkpoint], is not the import's. The
/// watch begins in the past, so it covers the time in which no import ran. Safe for concurrent use.
final class CopyGuard implements AutoCloseable {
    private final Sides sides;
    private final Key checkpoint;
    private final Watch watch;
    private long checked;
    private @Nullable RuntimeException failure;

    private CopyGuard(Sides sides, long checked) {
        this.sides = sides;
        this.checkpoint = Checkpoint.key(sides);
        this.checked = checked;
        this.watch = sides.server()
                .watch(WatchQuery.prefix("").from(checked + 1).withPrevious().withoutValues());
    }

    /// Begins to check the server's revisions after this one.
    static CopyGuard open(Sides sides, long checked) {
        CopyGuard guard = new CopyGuard(sides, checked);
        Thread.ofPlatform().daemon().name("import-guard").start(guard::run);
        return guard;
    }

    /// Returns the failure for a key that somebody else has changed.
    static EtcdException changed(Key key) {
        return EtcdException.refused(Phrase.of(
                "somebody else has changed '%s' at the server, so the import stops;"
                        + " --replace makes all keys equal to etcd's again",
                ShownText.of(key)));
    }

    /// Whether a failure says that the server no longer has the revisions to be checked.
    static boolean lacksHistory(LongboatException failure) {
        return failure.reason().equals("REVISION_TRIMMED") || failure.reason().equals("REVISION_LOST");
    }

    private void run() {
        try {
            while (watch.hasNext()) {
                WatchBatch batch = watch.next();
                check(batch.events());
                reached(batch.revision());
            }
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    private void check(List<WatchEvent> events) {
        Set<Long> own = events.stream()
                .filter(event -> event instanceof WatchEvent.Put && event.key().equals(checkpoint))
                .map(WatchEvent::revision)
                .collect(Collectors.toSet());
        for (WatchEvent event : events) {
            if (!own.contains(event.revision()) && sides.covers(event.key()) && !mayBeExpiry(event)) {
                throw changed(event.key());
            }
        }
    }

    /// Keys have leases only after a [Cutover] that broke off, and then all are compared anyway.
    private static boolean mayBeExpiry(WatchEvent event) {
        return event instanceof WatchEvent.Deleted deleted
                && deleted.previous()
                        .filter(before -> before.version().lease() != 0)
                        .isPresent();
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
