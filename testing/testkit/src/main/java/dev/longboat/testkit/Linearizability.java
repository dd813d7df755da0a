package dev.longboat.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Decides whether a recorded history could come from a single copy of something that does one call
/// at a time, each at some moment between the call and its answer.
///
/// **Idea.** The search takes a call that may come next, because no other call was answered before
/// it was made, and does it on the model. If the model gives another answer, the search tries
/// another call. If there is none left, it takes back the last call. It never continues twice from
/// the same set of calls and the same state. A call of unknown outcome may be done at any time
/// after it was made, or never. The search is by Wing and Gong (*Testing and verifying concurrent
/// objects*, 1993). The linked list of calls and answers and the memory of earlier states are by
/// Lowe (*Testing for linearizability*, 2017).
///
/// **Short cuts.** Neither of them loses an order. A call that only looks is done as soon as its
/// answer fits. Of equal calls of unknown outcome, the earliest is done first.
///
/// **Cost.** Exponential in the worst case, and about linear when answers carry revisions, because
/// then wrong orders are excluded early. Immutable.
///
/// @param stepsMax the number of steps after which the search is given up
public record Linearizability<S, I, O>(SequentialModel<S, I, O> model, long stepsMax) {
    private static final long STEPS_MAX = 20_000_000;

    /// Returns a check that gives up after twenty million steps.
    public static <S, I, O> Linearizability<S, I, O> of(SequentialModel<S, I, O> model) {
        return new Linearizability<>(model, STEPS_MAX);
    }

    /// Searches for an order that explains the history.
    public Verdict<I, O> check(List<Invocation<I, O>> history) {
        return new Search<>(model, stepsMax, history).run();
    }

    /// For each call, the highest clock that the state before it can have. Confined to the search.
    private static final class Clocks {
        private final long[] before;
        private final int[] byClock;
        private final int[] places;
        private int low;

        Clocks(long[] before) {
            this.before = before;
            this.byClock = IntStream.range(0, before.length)
                    .boxed()
                    .sorted(Comparator.comparingLong(id -> before[id]))
                    .mapToInt(id -> id)
                    .toArray();
            this.places = new int[before.length];
            for (int place = 0; place < byClock.length; place++) {
                places[byClock[place]] = place;
            }
        }

        /// Returns the lowest clock of the calls that have not been done.
        long least(BitSet done) {
            while (low < byClock.length && done.get(byClock[low])) {
                low++;
            }
            return low < byClock.length ? before[byClock[low]] : Long.MAX_VALUE;
        }

        void undone(int id) {
            low = Math.min(low, places[id]);
        }
    }

    /// A set of calls that have been done, and the resulting state. The set must not be changed.
    private record Seen<S>(BitSet done, S state) {}

    /// A call that has been done, and the state before it.
    ///
    /// @param isChoice whether other calls must be tried in its place
    private record Done<S, I, O>(Moment<I, O> call, S before, boolean isChoice) {}

    /// The search through one history. Confined to its thread.
    private static final class Search<S, I, O> {
        private final SequentialModel<S, I, O> model;
        private final long stepsMax;
        private final Moment<I, O> start;
        private final Deque<Done<S, I, O>> path = new ArrayDeque<>();
        private final Set<Seen<S>> seen = new HashSet<>();
        private final BitSet done = new BitSet();
        private final Clocks clocks;

        /// For a call of unknown outcome, the last equal one before it.
        private final Map<Integer, Integer> twins = new HashMap<>();

        private S state;
        private int choices;
        private int answersLeft;
        private List<Invocation<I, O>> longest = List.of();
        private Moment<I, O> stuck;

        Search(SequentialModel<S, I, O> model, long stepsMax, List<Invocation<I, O>> history) {
            this.model = model;
            this.stepsMax = stepsMax;
            this.state = model.initial();
            List<Moment<I, O>> moments = new ArrayList<>();
            long[] clocksBefore = new long[history.size()];
            for (int id = 0; id < history.size(); id++) {
                Invocation<I, O> invocation = history.get(id);
                moments.add(Moment.call(id, invocation));
                if (invocation.isKnown()) {
                    moments.add(Moment.answer(moments.getLast()));
                    answersLeft++;
                }
                clocksBefore[id] = invocation
                        .output()
                        .map(output -> model.clockBefore(invocation.input(), output))
                        .orElse(Long.MAX_VALUE);
            }
            this.clocks = new Clocks(clocksBefore);
            moments.sort(Comparator.comparingLong(Moment::time));
            this.start = Moment.chain(moments);
            this.stuck = start;
            Map<I, Integer> lastUnknown = new HashMap<>();
            for (Moment<I, O> moment : moments) {
                if (!moment.invocation().isKnown()) {
                    Integer twin = lastUnknown.put(moment.invocation().input(), moment.id());
                    if (twin != null) {
                        twins.put(moment.id(), twin);
                    }
                }
            }
        }

        Verdict<I, O> run() {
            long steps = 0;
            Moment<I, O> at = start;
            doLooks();
            while (answersLeft > 0) {
                at = at.next();
                if (++steps > stepsMax) {
                    return new Verdict.Undecided<>(steps);
                }
                if (!at.isAnswer()) {
                    at = tryToDo(at) ? start : at;
                } else {
                    noteStuck(at);
                    if (choices == 0) {
                        return new Verdict.NotLinearizable<>(longest, stuck.invocation());
                    }
                    at = takeBack();
                }
            }
            return new Verdict.Linearizable<>(order());
        }

        private boolean tryToDo(Moment<I, O> call) {
            Integer twin = twins.get(call.id());
            if (twin != null && !done.get(twin)) {
                return false;
            }
            Invocation<I, O> asked = call.invocation();
            Optional<S> after = model.step(state, asked.input(), asked.output());
            if (after.isEmpty() || isNeedless(asked, after.get())) {
                return false;
            }
            push(new Done<>(call, state, true));
            state = after.get();
            choices++;
            doLooks();
            if (model.clock(state) > clocks.least(done) || !seen.add(new Seen<>((BitSet) done.clone(), state))) {
                var _ = takeBack();
                return false;
            }
            return true;
        }

        /// Does all calls that may come next, only look, and find what they were told.
        private void doLooks() {
            Moment<I, O> last = start;
            while (answersLeft > 0 && !last.next().isAnswer()) {
                Moment<I, O> call = last.next();
                Invocation<I, O> asked = call.invocation();
                if (asked.isKnown()
                        && model.onlyLooks(asked.input(), asked.output().orElseThrow())
                        && model.step(state, asked.input(), asked.output()).isPresent()) {
                    push(new Done<>(call, state, false));
                } else {
                    last = call;
                }
            }
        }

        private void push(Done<S, I, O> next) {
            path.push(next);
            done.set(next.call().id());
            next.call().takeOut();
            answersLeft -= next.call().invocation().isKnown() ? 1 : 0;
        }

        /// Whether doing the call makes no difference, because its outcome is unknown and it does
        /// not change the state.
        private boolean isNeedless(Invocation<I, O> asked, S after) {
            return !asked.isKnown() && after.equals(state);
        }

        /// Takes back the last choice with all that has followed it, and returns its call.
        private Moment<I, O> takeBack() {
            Done<S, I, O> last = pop();
            while (!last.isChoice()) {
                last = pop();
            }
            choices--;
            return last.call();
        }

        private Done<S, I, O> pop() {
            Done<S, I, O> last = path.pop();
            Moment<I, O> call = last.call();
            state = last.before();
            done.clear(call.id());
            clocks.undone(call.id());
            call.putBack();
            answersLeft += call.invocation().isKnown() ? 1 : 0;
            return last;
        }

        private void noteStuck(Moment<I, O> answer) {
            if (path.size() > longest.size() || stuck == start) {
                longest = order();
                stuck = answer;
            }
        }

        private List<Invocation<I, O>> order() {
            return path.reversed().stream()
                    .map(each -> each.call().invocation())
                    .toList();
        }
    }
}
