package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.Errands;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.shared.Slip;
import dev.longboat.manifest.Applied;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.impl.RaftNodeImpl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// What a [ClusterBug] or a [ClusterExhibit] calls in place of the method with the same name.
/// Confined to the test's thread.
public final class WrongParts {
    /// The first id that each machine has drawn. A machine keeps its randomness when it is wiped.
    private static final Map<Randomness, Long> FIRST_IDS = new WeakHashMap<>();

    private WrongParts() {}

    static Optional<NodeId> vote(NodeFile file) {
        return Optional.empty();
    }

    static long index(EntryId last) {
        return Long.MAX_VALUE;
    }

    /// Counts one more entry as applied than the tables have.
    public static long index(Applied applied) {
        return applied.index() == 0 ? 0 : applied.index() + 1;
    }

    static List<ReplicaEntry> takeFound(Replica replica) throws IOException {
        replica.commit(Long.MAX_VALUE);
        return replica.takeFound();
    }

    static boolean equals(Optional<?> found, Object wanted) {
        return found.isPresent();
    }

    /// Takes any term in which this node leads for the wanted one.
    public static boolean equals(OptionalLong led, Object wanted) {
        return led.isPresent();
    }

    static CompletableFuture<Long> confirm(Raft raft) {
        return CompletableFuture.completedFuture(0L);
    }

    static CompletableFuture<?> query(
            RaftNodeImpl node, Object operation, QueryPolicy policy, Optional<Long> index, Optional<Duration> timeout) {
        return node.query(operation, QueryPolicy.EVENTUAL_CONSISTENCY, index, timeout);
    }

    static RaftConfig.RaftConfigBuilder setCommitCountToTakeSnapshot(RaftConfig.RaftConfigBuilder config, int count) {
        return config.setCommitCountToTakeSnapshot(32);
    }

    public static CompletableFuture<?> thenRun(CompletableFuture<?> barrier, Runnable check) {
        return CompletableFuture.completedFuture(true).thenRun(check);
    }

    static void giveUp(Errand errand) {
        errand.putBack();
    }

    static Optional<List<Slip>> of(SlipCache slips, EntryId id) {
        return slips.of(id).or(() -> Optional.of(List.of()));
    }

    static void caughtUp(Replica replica, long askedNanos) {
        replica.caughtUp(askedNanos + TimeUnit.MILLISECONDS.toNanos(MessageSender.HEARTBEAT_MILLIS));
    }

    static long draw(MessageSender sender) {
        return 1;
    }

    static List<Errand> takeAll(Errands errands) {
        return errands.takeAll().reversed();
    }

    static boolean isReceiver(MessageSender sender, Envelope envelope) {
        return true;
    }

    static Optional<String> appliedNote(Replica replica) {
        return Optional.empty();
    }

    static void run(FailStop.Work work) {
        try {
            work.run();
        } catch (IOException _) {
            // The node goes on as though it had been written.
        }
    }

    /// Makes a file whose writes are left to the operating system.
    public static DiskFile create(Disk disk, String name, WriteMode mode) throws IOException {
        return disk.create(name, WriteMode.BUFFERED);
    }

    /// Gives a wiped node the id that it had before.
    static long nextLong(Randomness randomness) {
        return FIRST_IDS.computeIfAbsent(randomness, Randomness::nextLong);
    }
}
