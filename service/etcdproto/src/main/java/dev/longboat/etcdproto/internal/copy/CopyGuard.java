package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Notices when somebody else changes a live copy. A thread of its own watches the server: a
/// revision that changes a copied key, and does not put the [Checkpoint], is not the import's. The
/// watch begins in the past, so it covers the time in which no import ran. Safe for concurrent use.
public final class CopyGuard implements AutoCloseable {
    private final Sides sides;
    private final CopyStore.Feed watch;
    private long checked;
    private @Nullable RuntimeException failure;

    private CopyGuard(Sides sides, long checked) {
        this.sides = sides;
        this.checked = checked;
        this.watch = sides.server().watch(ByteString.EMPTY, checked + 1);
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
                CopyStore.Changes batch = watch.next().get();
                foreign(sides, batch.changes()).findFirst().ifPresent(change -> {
                    throw changed(change.key());
                });
                reached(batch.revision());
            }
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    /// Returns those changes of some whole revisions that no import has made.
    static Stream<CopyStore.Change> foreign(Sides sides, List<CopyStore.Change> events) {
        ByteString checkpoint = Checkpoint.key(sides);
        Set<Long> own = events.stream()
                .filter(event -> event.isPut() && event.key().equals(checkpoint))
                .map(CopyStore.Change::revision)
                .collect(Collectors.toSet());
        return events.stream()
                .filter(event -> !own.contains(event.revision()) && sides.covers(event.key()) && !mayBeExpiry(event));
    }

    /// Keys have leases only after a cutover that broke off, and then all are compared anyway.
    private static boolean mayBeExpiry(CopyStore.Change event) {
        return !event.isPut() && event.hadLease();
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
        watch.close().run();
    }
}
