package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.Checkpoint.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Keeps a live copy for a server, where nobody watches. It waits out every failure, and notes it
/// in the [CopyStatus]. It never replaces keys: a copy that has diverged stays as it is until an
/// import has written it. Confined to one thread.
public final class ServerFollower {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /// After this long without a commit, an import that is behind counts as gone. It is longer than
    /// an import's own longest pause.
    private static final Duration BEHIND_MAX = Duration.ofSeconds(8);

    /// The same for an import that may be comparing all keys.
    private static final Duration COMPARISON_MAX = Duration.ofMinutes(2);

    /// Opens a connection with the credentials of this moment. Safe for concurrent use.
    public interface Connector {
        EtcdConnection connect() throws IOException;
    }

    private final CopyLog log;
    private final CopyStore store;
    private final ByteString prefix;
    private final Connector etcd;
    private final BooleanSupplier leads;
    private String told = "";
    private int failures;

    /// @param leads whether this node is the one that is to follow
    public ServerFollower(CopyLog log, CopyStore store, ByteString prefix, Connector etcd, BooleanSupplier leads) {
        this.log = log;
        this.store = store;
        this.prefix = prefix;
        this.etcd = etcd;
        this.leads = leads;
    }

    /// Returns when the import is finished.
    public void run() throws InterruptedException {
        while (true) {
            try {
                if (leads.getAsBoolean() && !attempt()) {
                    return;
                }
            } catch (EtcdException.Fenced _) {
                // The next attempt finds out who has taken over.
            } catch (IOException | RuntimeException e) {
                failures++;
                note(e);
            }
            Thread.sleep(Math.min((failures + 1) * TICK.toMillis(), PAUSE_MAX.toMillis()));
        }
    }

    /// Returns false if the import is finished.
    private boolean attempt() throws IOException, InterruptedException {
        CopyStatus status = CopyStatus.read(store::get, prefix);
        if (status.isAt(Stage.FINISHED)) {
            tell("the import is finished, so etcd is neither followed nor written to");
            return false;
        } else if (status.isStopped()) {
            status.trouble().ifPresent(this::tell);
            return true;
        }
        try (EtcdConnection connection = etcd.connect()) {
            Sides sides = new Sides(log, new EtcdSource(connection), store, prefix);
            ImportLock lock = new ImportLock(sides, ImportLock.Purpose.SERVER, 0);
            Optional<StoredKey> rival = status.lock().filter(lock::isRival);
            if (rival.isPresent()) {
                if (!outwait(sides, rival.get())) {
                    return true;
                }
                lock.takeFrom(rival.get().revision());
            }
            Follower follower = new Follower(sides, this::goesOn);
            follower.checkServer();
            try (LiveCopy copy = LiveCopy.open(sides, lock, false)) {
                tell("following etcd at " + connection.address());
                follower.follow(copy);
            }
        }
        return true;
    }

    private boolean goesOn() {
        failures = 0;
        return leads.getAsBoolean();
    }

    /// Leaves the copy to the import that holds the lock, and returns true if that is gone.
    private boolean outwait(Sides sides, StoredKey holder) throws InterruptedException {
        tell("lbclient import has the copy; the server takes over if that falls silent");
        long seen = 0;
        long aliveNanos = System.nanoTime();
        long currentNanos = aliveNanos;
        while (leads.getAsBoolean()) {
            CopyStatus status = CopyStatus.read(sides);
            if (CopyStatus.revision(status.lock()) != holder.revision()) {
                return false;
            }
            boolean isFollowing = status.isAt(Stage.FOLLOWING);
            boolean isCurrent =
                    isFollowing && isCurrent(sides, status.checkpoint().orElseThrow());
            boolean isAlive = holder.lease() != 0 || CopyStatus.revision(status.stored()) != seen;
            seen = CopyStatus.revision(status.stored());
            aliveNanos = isAlive ? System.nanoTime() : aliveNanos;
            currentNanos = isAlive || isCurrent ? System.nanoTime() : currentNanos;
            if (isFollowing
                    ? isOver(currentNanos, BEHIND_MAX)
                            || isOver(aliveNanos, CopyStatus.HEARTBEAT_INTERVAL.plus(BEHIND_MAX))
                    : isOver(aliveNanos, COMPARISON_MAX)) {
                return true;
            }
            Thread.sleep(TICK);
        }
        return false;
    }

    private static boolean isCurrent(Sides sides, Checkpoint checkpoint) {
        return checkpoint.requireSource(sides) == checkpoint.revision();
    }

    private static boolean isOver(long sinceNanos, Duration time) {
        return Follower.since(sinceNanos).compareTo(time) >= 0;
    }

    private void note(Exception failure) {
        if (Thread.currentThread().isInterrupted() || !leads.getAsBoolean()) {
            return;
        }
        String trouble = (failure instanceof EtcdException.Diverged ? CopyStatus.STOPPED : "waiting: ")
                + Sentence.about(failure)
                        .toString()
                        .replace("--replace", "lbclient import's --replace")
                        .replace("--prefix", "--follow-prefix");
        tell(trouble);
        try (CopyStore.Writer writer = store.writer()) {
            CopyStatus status = CopyStatus.read(store::get, prefix);
            if (!status.isAt(Stage.FINISHED)
                    && !status.isStopped()
                    && !status.trouble().equals(Optional.of(trouble))) {
                CopyStore.Write note = CopyStore.Write.put(Sides.stateKey(CopyStatus.TROUBLE, prefix), trouble);
                var _ = Sides.await(writer.commit(store.transaction(List.of(), List.of(note))));
            }
        } catch (RuntimeException _) {
            // The store itself is in trouble. The missing heartbeats show that the copy lags.
        }
    }

    /// Only a server says these, so they are not translated.
    private void tell(String line) {
        if (!line.equals(told)) {
            told = line;
            log.say(new Sentence("%s", List.of(line)));
        }
    }
}
