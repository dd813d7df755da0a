package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Answer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Decides whether all calls of all clients agree with the versions that a store holds in the end
/// (F5). Confined to one thread.
///
/// Each acknowledged write must be among the versions, at its revision. A refused one must not, and
/// none may be there twice. Then the history of each key must be linearizable. That needs no
/// search, and so it is always decided: the revisions give the only possible order, with each read
/// behind the write that it found. It remains to see that no call stands behind another one that
/// began after it had ended.
public final class HistoryChecker {
    /// A call that took effect, with its place in the order.
    ///
    /// @param revision the revision that it wrote or found
    /// @param ended    when it had certainly taken effect; never, if its outcome was unknown
    private record Step(Call call, long revision, long ended) {
        static final Comparator<Step> ORDER = Comparator.comparingLong(Step::revision)
                .thenComparing(step -> step.call instanceof Call.Read)
                .thenComparingLong(Step::begun);

        long begun() {
            return call.span().begun();
        }
    }

    private final Tally tally;

    /// The versions that no call has explained yet, by the numbers of their writes.
    private final Map<Long, Version> unexplained = new HashMap<>();

    private final Map<String, SortedMap<Long, Version>> versions = new HashMap<>();
    private final Map<String, List<Step>> histories = new HashMap<>();

    private HistoryChecker(Tally tally) {
        this.tally = tally;
    }

    /// Reports to `tally` every call that does not agree with the versions.
    ///
    /// @param held every version of every key
    /// @return how many histories were decided, one for each key
    public static int check(Collection<Call> calls, List<Version> held, Tally tally) {
        HistoryChecker checker = new HistoryChecker(tally);
        held.forEach(checker::enter);
        for (Call call : calls) {
            switch (call) {
                case Call.Read read -> checker.check(read);
                case Call.Write write -> checker.check(write);
            }
        }
        tally.compared(checker.unexplained.isEmpty(), () -> "no client wrote " + checker.unexplained.values());
        checker.histories.values().forEach(checker::checkOrder);
        return checker.histories.size();
    }

    private void enter(Version version) {
        Version first = unexplained.put(version.write(), version);
        tally.compared(first == null, () -> "a write was applied twice: " + first + " and " + version);
        versionsOf(version.key()).put(version.revision(), version);
    }

    private SortedMap<Long, Version> versionsOf(String key) {
        return versions.computeIfAbsent(key, _ -> new TreeMap<>(Map.of(0L, Version.none(key))));
    }

    private void check(Call.Read read) {
        Version found = read.found();
        tally.compared(
                found.equals(versionsOf(found.key()).get(found.revision())),
                () -> "a read found what the store does not hold: " + read);
        add(found.key(), new Step(read, found.revision(), read.span().ended()));
    }

    private void check(Call.Write write) {
        Optional<Version> held = Optional.ofNullable(unexplained.remove(write.number()));
        switch (write.answer()) {
            case Answer.Done done -> {
                tally.compared(
                        held.equals(Optional.of(new Version(write.key(), done.revision(), write.number()))),
                        () -> "an acknowledged write is lost: " + write + "; the store holds " + held);
                held.ifPresent(version -> applied(write, version, write.span().ended()));
            }
            case Answer.Unknown _ -> held.ifPresent(version -> applied(write, version, Long.MAX_VALUE));
            case Answer.Refused _, Answer.Unreached _ ->
                tally.compared(held.isEmpty(), () -> "a refused write was applied: " + write + " as " + held);
        }
    }

    private void applied(Call.Write write, Version version, long ended) {
        long before = versionsOf(write.key()).headMap(version.revision()).lastKey();
        tally.compared(
                write.condition().orElse(before) == before,
                () -> "a write was applied against its condition: " + write + " after revision " + before);
        add(write.key(), new Step(write, version.revision(), ended));
    }

    private void add(String key, Step step) {
        histories.computeIfAbsent(key, _ -> new ArrayList<>()).add(step);
    }

    /// Goes through a history from its end, and compares each step with the one that ended first of
    /// all behind it.
    private void checkOrder(List<Step> history) {
        history.sort(Step.ORDER);
        Step endedFirst = history.getLast();
        for (Step step : history.reversed()) {
            Step behind = endedFirst;
            tally.compared(
                    step.begun() <= behind.ended(),
                    () -> (step.call() instanceof Call.Read ? "a stale read: " : "a write out of order: ") + step.call()
                            + " began after the end of " + behind.call());
            endedFirst = step.ended() < behind.ended() ? step : behind;
        }
    }
}
