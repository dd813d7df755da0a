package dev.longboat.raft;

import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.Errands;
import dev.longboat.engine.internal.node.Replica;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Request forwarding: brings the requests (errands) of this node's callers to the leader, each in
/// its turn. If this node leads, they are run here. Otherwise a [ForwardClient] takes them. Those
/// that an old leader has not done wait for the next one, and none goes to the next before the
/// outcome of all earlier ones is settled. Confined to the store-journal thread.
final class Forwarding {
    private final MessageSender sender;
    private final Replica replica;
    private final RaftLog log;
    private final Errands errands;
    private final long windowBytes;

    /// The answers that wait until this node has applied what they tell of.
    private final Deque<Answered> answered = new ArrayDeque<>();

    private @Nullable ForwardClient forwardClient;

    /// When a leader last took errands, or none waited.
    private long servedMillis;

    /// @param index the index that the leader had applied; 0 if the answer is from a slip
    private record Answered(Errand errand, ByteBuffer answer, long index, long cameMillis) {}

    /// @param windowBytes how many bytes of errands may be on their way
    Forwarding(MessageSender sender, Replica replica, RaftLog log, long windowBytes) {
        this.sender = sender;
        this.replica = replica;
        this.log = log;
        this.errands = replica.errands();
        this.windowBytes = windowBytes;
        this.servedMillis = sender.millis();
    }

    void take(Message.SessionOpened opened) {
        if (forwardClient != null) {
            forwardClient.take(opened);
        }
    }

    void take(Message.ForwardReplies answers) {
        if (forwardClient != null) {
            forwardClient.take(answers, keepUntilApplied(answers.applied()));
        }
    }

    private BiConsumer<Errand, ByteBuffer> keepUntilApplied(long index) {
        return (errand, answer) -> answered.addLast(new Answered(errand, answer, index, sender.millis()));
    }

    /// Gives the answers that are due, and passes on the errands that wait.
    void step(Optional<KnownLeader> knownLeader) {
        // A leader without a majority has waited for some of the time before it stepped down.
        errands.settleLastBatch(MessageSender.PATIENCE_MILLIS - MessageSender.SILENCE_MILLIS);
        if (forwardClient != null) {
            forwardClient.readLog(keepUntilApplied(0));
        }
        settle(sender.millis() - MessageSender.SILENCE_MILLIS);
        if (forwardClient != null && !forwardClient.tend(knownLeader)) {
            forwardClient.close();
            forwardClient = null;
        }
        if (errands.isEmpty() || passOn(knownLeader)) {
            servedMillis = sender.millis();
        } else if (sender.millis() - servedMillis >= MessageSender.SILENCE_MILLIS) {
            errands.refuseAfter(MessageSender.PATIENCE_MILLIS);
        }
        if (forwardClient != null) {
            forwardClient.fill(errands);
        }
    }

    /// @return whether a leader takes errands now
    private boolean passOn(Optional<KnownLeader> knownLeader) {
        if (forwardClient != null) {
            return forwardClient.isOpen();
        }
        if (knownLeader.isPresent() && knownLeader.get().node().equals(sender.self())) {
            errands.takeAll().forEach(Errand::runHere);
            return true;
        }
        forwardClient = knownLeader
                .map(it -> new ForwardClient(sender, it, log, windowBytes))
                .orElse(null);
        return false;
    }

    /// Gives the answers whose index is applied. One that has waited for long is given anyway,
    /// because it is true wherever this node is.
    private void settle(long overdueMillis) {
        while (!answered.isEmpty()
                && (answered.getFirst().index() <= replica.appliedIndex()
                        || answered.getFirst().cameMillis() <= overdueMillis)) {
            Answered first = answered.removeFirst();
            first.errand().settle(first.answer());
        }
    }

    /// Ends the errands with large values that have no answer. Those values take room on this
    /// node's disk until then, and the answer may wait for an entry that needs this space.
    void dropLargeValues() {
        if (forwardClient != null) {
            forwardClient.dropLargeValues();
        }
        errands.refuseLargeValues();
    }

    /// Ends all errands that have left the store's queue.
    void end() {
        settle(Long.MAX_VALUE);
        if (forwardClient != null) {
            forwardClient.close();
            forwardClient = null;
        }
    }
}
