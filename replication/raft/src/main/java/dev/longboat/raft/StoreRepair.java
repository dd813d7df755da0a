package dev.longboat.raft;

import dev.longboat.api.StoreException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.StoreSeed;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Fetches a sound store for a node with a damaged table. Its log is whole, and a majority may
/// need it, so it goes on to vote and to confirm entries. These are then copied from its own log
/// to the snapshot, which so has all that the node has confirmed when it takes over (RA16).
/// Confined to the store-journal thread.
final class StoreRepair implements Closeable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// How much of the log is copied in one step.
    private static final long STEP_WEIGHT = 8 << 20;

    private final Replica replica;
    private final RaftLog log;
    private final NodeContext context;
    private final Interval pause;
    private final Interval failurePause;
    private @Nullable Attempt attempt;
    private volatile long lackingBytes;

    /// One snapshot on its way to become the store.
    private static final class Attempt {
        private final SnapshotFetch fetch;

        /// The last entry of this node's log that the snapshot is known to have.
        private long reachedIndex;

        /// The snapshot, while entries are copied to it.
        private @Nullable Target target;

        private boolean isReady;

        Attempt(SnapshotFetch fetch, long reachedIndex) {
            this.fetch = fetch;
            this.reachedIndex = reachedIndex;
        }
    }

    private record Target(Replica replica, RaftLog log) {}

    StoreRepair(NodeContext context, Replica replica, RaftLog log) {
        this.replica = replica;
        this.log = log;
        this.context = context;
        this.failurePause = new Interval(context.sender(), 4 * MessageSender.PATIENCE_MILLIS);
        this.pause = new Interval(context.sender(), MessageSender.PATIENCE_MILLIS);
    }

    /// Begins to fetch the store of a node, unless that is under way or has just failed.
    void beginFrom(NodeId source) throws IOException {
        if (attempt != null || !pause.isOver() || !failurePause.isOver()) {
            return;
        }
        try {
            attempt = new Attempt(new SnapshotFetch(context, source), replica.appliedIndex());
        } catch (ExhaustedException _) {
            context.directory().discardNext();
            pause.restart();
        }
    }

    void take(NodeId source, Message.SnapshotReply reply) throws IOException {
        if (attempt == null) {
            return;
        }
        SnapshotFetch fetch = attempt.fetch;
        if (!fetch.awaits(source, reply)) {
            fetch.hear(source, reply);
            return;
        }
        long reserveBytes = context.options().store().ballastBytes(); // It stays free for new entries.
        lackingBytes = Math.max(0, reply.imageBytes() - fetch.bytes() + reserveBytes - replica.bytesToSpare());
        try {
            if (lackingBytes == 0) {
                fetch.take(reply);
                return;
            }
        } catch (ExhaustedException _) {
            // The next attempt may find space.
        }
        giveUp();
    }

    /// Goes on. This must be the last thing in a step that looks at the log.
    void step() throws IOException {
        Attempt now = attempt;
        if (now == null) {
            return;
        }
        if (!now.fetch.persist()) {
            giveUp();
        } else if (now.fetch.hasDamagedTable()) {
            // A sender that has this damage too says so soon, and the attempt is then given up.
            if (now.fetch.isDamageOld()) {
                context.history().addSpoiltSnapshot();
                fail("it has a damaged table too");
            }
        } else if (now.fetch.isWhole()) {
            try {
                catchUp(now);
            } catch (IOException | StoreException e) {
                replica.unwrap(ReplicaDamage.class).suspectLog();
                fail(String.valueOf(e.getMessage()));
            }
        }
    }

    private void catchUp(Attempt now) throws IOException {
        if (now.target == null) {
            StoreSeed.adoptStoreId(now.fetch.disk());
            Replica opened = context.openBeside(now.fetch.disk());
            MessageSender sender = context.sender();
            now.target = new Target(opened, new RaftLog(opened, sender.cluster(), 0, new SyncTimes(sender::millis)));
        }
        Target target = now.target;
        if (target.log().last().isBefore(log.last())) {
            copyEntries(target);
            now.reachedIndex = target.log().last().index();
        }
        now.isReady = !target.log().last().isBefore(log.last());
        replica.wake();
    }

    private void copyEntries(Target target) throws IOException {
        EntryId last = target.log().last();
        if (last.index() < log.base().index()
                || last.index() > log.last().index()
                || !log.id(last.index()).equals(last)) {
            throw new IOException("this node's log does not continue it");
        }
        long weight = 0;
        for (ReplicaEntry entry : log.after(last.index())) {
            if (weight >= STEP_WEIGHT && entry.index() <= replica.appliedIndex()) {
                break;
            }
            weight += entry.weight();
            target.log().add(copy(entry, target.replica()));
        }
        target.replica()
                .commit(Math.min(replica.appliedIndex(), target.log().last().index()));
        target.log().shorten(0, Long.MAX_VALUE);
        var _ = target.replica().tend();
    }

    private static ReplicaEntry copy(ReplicaEntry entry, Replica target) throws IOException {
        try (ReplicaEntry.Parts parts = target.openParts()) {
            for (int number = 0; number < entry.partCount(); number++) {
                parts.add(entry.part(number));
            }
            if (!target.prepare(entry.index() - 1, parts)) {
                throw new IOException("it lacks values that entry " + entry.index() + " brings back");
            }
            return target.append(entry.term(), entry.payload(), parts);
        }
    }

    private void fail(String reason) throws IOException {
        LOGGER.log(System.Logger.Level.WARNING, "a snapshot cannot replace the damaged store: " + reason);
        failurePause.restart();
        giveUp();
    }

    /// The entries above this index must stay in the backlog.
    long neededAfter() {
        return attempt == null ? Long.MAX_VALUE : attempt.reachedIndex;
    }

    Optional<SnapshotFetch> fetch() {
        return Optional.ofNullable(attempt).map(it -> it.fetch);
    }

    /// The snapshot, if it has the whole log, and can take over once this has been closed.
    Optional<SnapshotFetch> readyFetch() {
        return attempt != null && attempt.isReady ? Optional.of(attempt.fetch) : Optional.empty();
    }

    /// How much more free space the last attempt would have needed. Safe for concurrent use.
    long lackingBytes() {
        return lackingBytes;
    }

    /// Deletes what has been fetched.
    void giveUp() throws IOException {
        if (attempt != null) {
            close();
            context.directory().discardNext();
            pause.restart();
        }
    }

    @Override
    public void close() throws IOException {
        Attempt last = attempt;
        attempt = null;
        if (last != null) {
            last.fetch.close();
            if (last.target != null) {
                last.target.replica().close();
            }
        }
    }
}
