package dev.longboat.peers;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.calls.KeysHash;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.proto.peers.HashOrder;
import dev.longboat.proto.v1.NodeHash;
import dev.longboat.raft.Node;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Hashes the store of this node for a [ReplicaCheck], whichever node runs that. Safe for
/// concurrent use.
final class ReplicaHasher {
    static final NodeHash FORGOTTEN = notCompared("the revision can no longer be read");

    /// A hash for which nobody has asked for this long is given up and forgotten.
    private static final long ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int RUNNING_MAX = 8;

    /// After this many bytes, a hash looks whether it must pause or end.
    private static final int STEP_BYTES = 256 << 10;

    private static final long PAUSE_MILLIS_MAX = 200;

    private final MemberContext context;
    private final Map<Long, Job> jobs = new ConcurrentHashMap<>();
    private final AtomicLong begun = new AtomicLong();

    ReplicaHasher(MemberContext context) {
        this.context = context;
    }

    static NodeHash notCompared(String why) {
        return NodeHash.newBuilder().setDetail(why).build();
    }

    /// Whether a node has neither its hash nor a reason to lack one.
    static boolean isReading(NodeHash node) {
        return node.getState() == NodeHash.State.RUNNING && !node.hasHash();
    }

    /// How many hashes this node has begun.
    long begunCount() {
        return begun.get();
    }

    /// Begins a hash unless it has begun, and tells how far it has come. The first call waits until
    /// a snapshot is open that knows of all that was committed before.
    NodeHash poll(HashOrder order) {
        return poll(order, true);
    }

    /// Opens the snapshot for an order, which is read only if [#poll] follows. Otherwise call
    /// [#cancel].
    void prepare(HashOrder order) {
        var _ = poll(order, false);
    }

    void cancel(HashOrder order) {
        Optional.ofNullable(jobs.remove(order.getId())).ifPresent(job -> job.isWanted.complete(false));
    }

    private NodeHash poll(HashOrder order, boolean reads) {
        Job fresh = new Job(order);
        Job job = Objects.requireNonNullElse(jobs.putIfAbsent(order.getId(), fresh), fresh);
        job.askedNanos = context.clock().monotonicNanos();
        if (job.equals(fresh)) {
            jobs.values().removeIf(other -> other.result.isDone() && other.isAbandoned());
            begun.incrementAndGet();
            context.driver().execute(job);
        }
        if (reads) {
            job.isWanted.complete(true);
        }
        CompletableFuture.anyOf(job.opened, job.result).join();
        return job.result.getNow(job.progress().build());
    }

    /// One hash. It runs on a thread of its own, and others look at its progress.
    private final class Job implements Runnable {
        private final HashOrder order;
        private final CompletableFuture<Void> opened = new CompletableFuture<>();
        private final CompletableFuture<Boolean> isWanted = new CompletableFuture<>();
        private final CompletableFuture<NodeHash> result = new CompletableFuture<>();
        private final AtomicLong bytesRead = new AtomicLong();
        private volatile long askedNanos = context.clock().monotonicNanos();
        private long stepBytes;

        Job(HashOrder order) {
            this.order = order;
        }

        boolean isAbandoned() {
            return context.clock().monotonicNanos() - askedNanos > ABANDONED_NANOS;
        }

        NodeHash.Builder progress() {
            return NodeHash.newBuilder().setState(NodeHash.State.RUNNING).setBytesRead(bytesRead.get());
        }

        @Override
        public void run() {
            try {
                Optional<Store> store = context.health().node().map(Node::store);
                result.complete(store.map(this::hash).orElse(notCompared("the store is not open yet")));
            } catch (RevisionException _) {
                result.complete(FORGOTTEN);
            } catch (CorruptionException _) {
                result.complete(notCompared(
                        "damage hides some keys, which lbclient cluster status names; compare again when it is gone"));
            } catch (StoreException | CompletionException | CancellationException e) {
                result.complete(notCompared(Phrases.cause(e)));
            } finally {
                result.complete(notCompared("the hash has failed, as the log says"));
            }
        }

        private NodeHash hash(Store store) {
            if (order.getRevision() == 0) {
                return notCompared("a restart has ended the hash");
            }
            if (jobs.values().stream().filter(job -> !job.result.isDone()).count() > RUNNING_MAX) {
                return notCompared("too many comparisons are under way");
            }
            store.barrier().join();
            try (Snapshot moment = store.localSnapshot(View.at(order.getRevision()))) {
                opened.complete(null);
                while (!isWanted.isDone()) {
                    pause(moment, PAUSE_MILLIS_MAX / 10);
                }
                if (!isWanted.join()) {
                    return notCompared("its hash is not needed");
                }
                int hash = 0;
                for (KeyRange part : moment.prefixHorizons().keptAt(KeyRange.all(), moment.revision())) {
                    try (KeyCursor keys = moment.range(part, Order.ASCENDING)) {
                        hash = 31 * hash + KeysHash.crc32c(keys, bytes -> noteRead(store, moment, bytes));
                    }
                }
                return progress().setHash(hash).build();
            }
        }

        private void noteRead(Store store, Snapshot moment, int bytes) {
            bytesRead.addAndGet(bytes);
            stepBytes += bytes;
            if (stepBytes < STEP_BYTES) {
                return;
            }
            long millis = order.getPaced()
                    ? 1000 * stepBytes / store.core().scrub().status().bytesPerSecond()
                    : 0;
            stepBytes = 0;
            for (long left = millis; left >= 0; left -= PAUSE_MILLIS_MAX) {
                pause(moment, Math.min(left, PAUSE_MILLIS_MAX));
            }
            if (isAbandoned()) {
                throw new CancellationException("nobody has asked for its hash any more");
            }
        }

        private void pause(Snapshot moment, long millis) {
            if (!context.driver().pause(millis)) {
                throw new CancellationException("a stop has ended the hash");
            }
            if (moment.isInTheWay()) {
                throw new CancellationException("the disk space of the files was needed");
            }
        }
    }
}
