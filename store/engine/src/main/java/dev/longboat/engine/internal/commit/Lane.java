package dev.longboat.engine.internal.commit;

import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.shared.Caller;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/// The callers who wait for their turn, and the answers for what the current step has done. A turn
/// is one proposal, and the proposals of one caller keep their order. Confined to the store-journal
/// thread.
public final class Lane {
    private final TransactionBudget.Limit limit;

    /// The queues of all waiting callers, in this lane and in those that share the map.
    private final Map<Caller, Queue> queues;

    /// The queues whose next turn is in this lane, in order.
    private final Deque<Queue> turns = new ArrayDeque<>();

    private final List<Committer.Answer> answers = new ArrayList<>();
    private long bytes;

    /// @param limit what a transaction may cost in this lane
    /// @param queues the map that is shared by all lanes between which callers move
    Lane(TransactionBudget.Limit limit, Map<Caller, Queue> queues) {
        this.limit = limit;
        this.queues = queues;
    }

    /// The proposals of one caller that no step has taken yet, in the order of the calls. Never
    /// empty while it waits. Confined to the store-journal thread.
    static final class Queue {
        private final Caller caller;
        private final Deque<Proposal> waiting = new ArrayDeque<>(4);
        private Lane lane;
        private long bytes;

        /// How often the first proposal has yielded its turn.
        private int yields;

        private Queue(Caller caller, Lane lane) {
            this.caller = caller;
            this.lane = lane;
        }

        private void count(long more) {
            bytes += more;
            lane.bytes += more;
        }
    }

    /// What a transaction may cost in this lane.
    TransactionBudget.Limit limit() {
        return limit;
    }

    /// Adds a proposal. If its caller already waits in another lane, it is added there.
    void add(Proposal proposal) {
        Queue queue = queues.get(proposal.caller());
        if (queue == null) {
            queue = begin(proposal.caller());
            turns.addLast(queue);
        }
        queue.waiting.addLast(proposal);
        queue.count(proposal.bytes());
    }

    private Queue begin(Caller caller) {
        Queue queue = new Queue(caller, this);
        queues.put(caller, queue);
        return queue;
    }

    public boolean isEmpty() {
        return turns.isEmpty();
    }

    /// The proposal whose turn it is.
    Proposal first() {
        return turns.getFirst().waiting.getFirst();
    }

    /// Removes the proposal whose turn it is. The calling code must see to its answer.
    ///
    /// @param next the lane in which its caller has the next turn, after all others there
    Proposal remove(Lane next) {
        Proposal first = turns.getFirst().waiting.removeFirst();
        turns.getFirst().count(-first.bytes());
        turns.getFirst().yields = 0;
        passTo(next);
        return first;
    }

    /// How often the proposal whose turn it is has yielded.
    int yields() {
        return turns.getFirst().yields;
    }

    /// Does what [#passTo] does, for a proposal that yields.
    void yieldTo(Lane next) {
        turns.getFirst().yields++;
        passTo(next);
    }

    /// Moves the caller whose turn it is to the end of the lane `next`. A caller without further
    /// proposals is removed.
    void passTo(Lane next) {
        Queue queue = turns.removeFirst();
        if (queue.waiting.isEmpty()) {
            queues.remove(queue.caller);
            return;
        }
        next.turns.addLast(queue);
        bytes -= queue.bytes;
        next.bytes += queue.bytes;
        queue.lane = next;
    }

    /// How much `WriteBudget` the proposals that still wait here take.
    long bytes() {
        return bytes;
    }

    /// What the current step has done, with the answers to give when it is durable.
    public List<Committer.Answer> answers() {
        return answers;
    }

    /// Gives the answers of the current step. To be called when it is durable.
    public void answer() {
        answers.forEach(answer -> answer.complete().run());
        answers.clear();
    }

    /// Fails all proposals of the current step. To be called when nothing of it was done, or when
    /// that is unknown.
    void fail(StoreException e) {
        answers.forEach(answer -> answer.proposal().fail(e));
        answers.clear();
    }

    /// Puts the proposals of the current step back at their old places. To be called when nothing
    /// of it was done and it will be tried again.
    void putBack() {
        for (Committer.Answer answer : answers.reversed()) {
            Proposal proposal = answer.proposal();
            Queue queue = queues.get(proposal.caller());
            if (queue == null) {
                queue = begin(proposal.caller());
                turns.addFirst(queue);
            }
            queue.waiting.addFirst(proposal);
            queue.count(proposal.bytes());
        }
        answers.clear();
    }
}
