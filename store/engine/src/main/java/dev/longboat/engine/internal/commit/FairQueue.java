package dev.longboat.engine.internal.commit;

import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.shared.Caller;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/// A queue that serves its callers round robin, with the answers for what the current step has
/// done. A turn is one proposal, and the proposals of one caller, a *flow*, keep their order.
/// Confined to the store-journal thread.
public final class FairQueue {
    private final TransactionBudget.Limit limit;

    /// The flows of all waiting callers, in this queue and in those that share the map.
    private final Map<Caller, Flow> flows;

    /// The flows whose next turn is in this queue, in order.
    private final Deque<Flow> turns = new ArrayDeque<>();

    private final List<Committer.Answer> answers = new ArrayList<>();
    private long bytes;

    /// @param limit what a transaction may cost in this queue
    /// @param flows the map that is shared by all queues between which callers move
    FairQueue(TransactionBudget.Limit limit, Map<Caller, Flow> flows) {
        this.limit = limit;
        this.flows = flows;
    }

    /// The proposals of one caller that no step has taken yet, in the order of the calls. Never
    /// empty while it waits. Confined to the store-journal thread.
    static final class Flow {
        private final Caller caller;
        private final Deque<Proposal> waiting = new ArrayDeque<>(4);
        private FairQueue queue;
        private long bytes;

        /// How often the first proposal has yielded its turn.
        private int yields;

        private Flow(Caller caller, FairQueue queue) {
            this.caller = caller;
            this.queue = queue;
        }

        private void count(long more) {
            bytes += more;
            queue.bytes += more;
        }
    }

    TransactionBudget.Limit limit() {
        return limit;
    }

    /// Adds a proposal. If its caller already waits in another queue, it is added there.
    void add(Proposal proposal) {
        Flow flow = flows.get(proposal.caller());
        if (flow == null) {
            flow = begin(proposal.caller());
            turns.addLast(flow);
        }
        flow.waiting.addLast(proposal);
        flow.count(proposal.bytes());
    }

    private Flow begin(Caller caller) {
        Flow flow = new Flow(caller, this);
        flows.put(caller, flow);
        return flow;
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
    /// @param next the queue in which its caller has the next turn, after all others there
    Proposal remove(FairQueue next) {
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
    void yieldTo(FairQueue next) {
        turns.getFirst().yields++;
        passTo(next);
    }

    /// Moves the caller whose turn it is to the end of the queue `next`. A caller without further
    /// proposals is removed.
    void passTo(FairQueue next) {
        Flow flow = turns.removeFirst();
        if (flow.waiting.isEmpty()) {
            flows.remove(flow.caller);
            return;
        }
        next.turns.addLast(flow);
        bytes -= flow.bytes;
        next.bytes += flow.bytes;
        flow.queue = next;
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
            Flow flow = flows.get(proposal.caller());
            if (flow == null) {
                flow = begin(proposal.caller());
                turns.addFirst(flow);
            }
            flow.waiting.addFirst(proposal);
            flow.count(proposal.bytes());
        }
        answers.clear();
    }
}
