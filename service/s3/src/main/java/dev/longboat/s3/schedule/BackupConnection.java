package dev.longboat.s3.schedule;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Clock;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The place of `--backup-to`, as one thread uses it. It is opened anew every minute, so that
/// renewed keys are used, and another thread can see that a request has stalled. Confined to one
/// thread, but for [#reportStall] and [#stop].
public final class BackupConnection implements ObjectStore {
    private static final long LIFE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long STALL_SECONDS = 25;

    private final Opener opener;
    private final Clock clock;
    private @Nullable ObjectStore objects;
    private long openedNanos;
    private volatile @Nullable Pending pending;
    private volatile boolean isStopped;

    /// Outlasts a close, because other threads name the place in their messages.
    private volatile String description = "the destination";

    /// Opens the place.
    public interface Opener {
        ObjectStore open() throws IOException;
    }

    private interface Request<T> {
        T send() throws IOException;
    }

    /// @param reports how often it has been reported as stalled
    private record Pending(String what, long sinceNanos, AtomicLong reports) {}

    BackupConnection(Opener opener, Clock clock) {
        this.opener = opener;
        this.clock = clock;
    }

    /// Opens the place if it is closed, or has been open for a minute.
    ///
    /// @return whether it has done so
    boolean renew() throws IOException {
        if (objects != null && clock.monotonicNanos() - openedNanos < LIFE_NANOS) {
            return false;
        }
        close();
        objects = watched("open the place", opener::open);
        description = objects.toString();
        openedNanos = clock.monotonicNanos();
        return true;
    }

    private <T> T watched(String what, Request<T> request) throws IOException {
        if (isStopped) {
            throw new BackupException("the server stops");
        }
        pending = new Pending(what, clock.monotonicNanos(), new AtomicLong());
        try {
            return request.send();
        } finally {
            pending = null;
        }
    }

    /// Counts and logs a request that has no response yet, again and again while it lasts.
    void reportStall(BackupLog log) {
        Pending request = pending;
        if (request != null) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos() - request.sinceNanos());
            if (request.reports().getAndSet(seconds / STALL_SECONDS) < seconds / STALL_SECONDS) {
                stall().ifPresent(message -> log.failure(Level.WARNING, message));
            }
        }
    }

    /// Describes the request that is under way, if it has lasted too long. Any thread may call
    /// this.
    Optional<String> stall() {
        Pending request = pending;
        if (request == null) {
            return Optional.empty();
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos() - request.sinceNanos());
        return seconds < STALL_SECONDS
                ? Optional.empty()
                : Optional.of(
                        "backups are stalled: the request to " + request.what() + " has lasted " + seconds + " s");
    }

    /// Refuses all further requests.
    void stop() {
        isStopped = true;
    }

    private ObjectStore open() {
        return Objects.requireNonNull(objects, "the place is not open");
    }

    @Override
    public SortedMap<String, Long> list(String folder) throws IOException {
        return watched("list " + folder, () -> open().list(folder));
    }

    @Override
    public SortedMap<String, Long> listAfter(String folder, String name) throws IOException {
        return watched("list " + folder, () -> open().listAfter(folder, name));
    }

    @Override
    public byte[] read(String name) throws IOException {
        return watched("read " + name, () -> open().read(name));
    }

    @Override
    public boolean create(String name, byte[] bytes) throws IOException {
        return watched("write " + name, () -> open().create(name, bytes));
    }

    @Override
    public void delete(String name) throws IOException {
        var _ = watched("delete " + name, () -> {
            open().delete(name);
            return name;
        });
    }

    @Override
    public void close() {
        try (ObjectStore _ = objects) {
            objects = null;
        }
    }

    @Override
    public String toString() {
        return description;
    }
}
