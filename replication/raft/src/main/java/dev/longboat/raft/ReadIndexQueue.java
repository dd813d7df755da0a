package dev.longboat.raft;

import dev.longboat.api.NotLeadingException;
import dev.longboat.engine.internal.node.Replica;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Linearizable reads by ReadIndex: reads wait here until this node has applied everything that was
/// acknowledged before them. One question to the leader serves all that have come before it was
/// first asked. Later ones wait for the next question, because the answer may be older than they
/// are. Confined to the store-journal thread.
final class ReadIndexQueue {
    private final MessageSender sender;
    private final Deque<ReadBatch> unasked = new ArrayDeque<>();
    private final Deque<ReadBatch> asked = new ArrayDeque<>();
    private final Deque<ReadBatch> answered = new ArrayDeque<>();
    private long question;
    private long askedMillis;
    private int askedTerm;

    /// What this node had applied when the question was first asked.
    private long appliedBefore;

    /// A read that waits.
    ///
    /// @param index the index that must be applied, once the leader has told it
    private record ReadBatch(CompletableFuture<Long> passed, long cameMillis, long index) {}

    ReadIndexQueue(MessageSender sender) {
        this.sender = sender;
    }

    void add(CompletableFuture<Long> passed) {
        unasked.addLast(new ReadBatch(passed, sender.millis(), 0));
    }

    /// Whether a question is under way. No other is asked before its answer, or the next heartbeat.
    boolean isAsking() {
        return !asked.isEmpty();
    }

    /// Returns the question that the leader is to be asked now, for the first time or again.
    ///
    /// @param term that of the leader
    Optional<Message.ReadIndexRequest> nextQuestion(int term, long appliedIndex) {
        if (asked.isEmpty() && !unasked.isEmpty()) {
            asked.addAll(unasked);
            unasked.clear();
            question = sender.draw();
            appliedBefore = appliedIndex;
        } else if (asked.isEmpty()
                || (term == askedTerm && sender.millis() - askedMillis < MessageSender.HEARTBEAT_MILLIS)) {
            return Optional.empty();
        }
        askedMillis = sender.millis();
        askedTerm = term;
        return Optional.of(new Message.ReadIndexRequest(question));
    }

    /// Whether the leader has committed less than this node had applied before it asked.
    boolean isContradictedBy(Message.ReadIndexReply answer) {
        return answer.question() == question && answer.index() < appliedBefore;
    }

    void take(Message.ReadIndexReply answer) {
        if (answer.question() != question) {
            return;
        }
        for (ReadBatch barrier : asked) {
            answered.addLast(new ReadBatch(barrier.passed(), barrier.cameMillis(), answer.index()));
        }
        asked.clear();
    }

    /// Lets the reads pass whose index is applied, and refuses those that have waited too long.
    void pass(Replica replica) {
        while (!answered.isEmpty() && answered.getFirst().index() <= replica.appliedIndex()) {
            ReadBatch barrier = answered.removeFirst();
            replica.caughtUp(TimeUnit.MILLISECONDS.toNanos(barrier.cameMillis()));
            barrier.passed().complete(replica.store().revision());
        }
        refuseUpTo(sender.millis() - MessageSender.PATIENCE_MILLIS);
    }

    void refuseAll() {
        refuseUpTo(Long.MAX_VALUE);
    }

    private void refuseUpTo(long cameMillis) {
        for (Deque<ReadBatch> waiting : List.of(answered, asked, unasked)) {
            while (!waiting.isEmpty() && waiting.getFirst().cameMillis() <= cameMillis) {
                waiting.removeFirst().passed().completeExceptionally(NotLeadingException.before());
            }
        }
    }
}
