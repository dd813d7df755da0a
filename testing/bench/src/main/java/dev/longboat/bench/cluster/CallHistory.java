package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The record of what all clients of a cluster have asked and were told. Safe for concurrent use.
public final class CallHistory {
    /// A call that ended with an error.
    record Failure(String client, Throwable why) {}

    /// A moment, with the number of calls that had ended by then.
    record Mark(long nanos, int calls) {}

    private final Tally tally;
    private final List<Call> calls = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final Map<String, Long> newestRevisions = new HashMap<>();
    private long lastNumber;

    public CallHistory(Tally tally) {
        this.tally = tally;
    }

    /// Returns the number for the next write.
    synchronized long nextNumber() {
        return ++lastNumber;
    }

    synchronized void enter(Call call) {
        calls.add(call);
        if (call instanceof Call.Write write) {
            switch (write.answer()) {
                case Answer.Done done -> {
                    tally.acknowledged(1);
                    newestRevisions.merge(write.key(), done.revision(), Math::max);
                }
                case Answer.Unknown _ -> tally.doubted();
                case Answer.Refused _, Answer.Unreached _ -> tally.refused();
            }
        }
    }

    /// Enters an error. It is a violation unless a fault or a burst of calls can explain it.
    synchronized void failed(String client, Throwable why) {
        failures.add(new Failure(client, why));
        tally.compared(
                why instanceof LongboatException known
                        && (Answer.isMissing(known) || known instanceof LongboatException.ResourceExhausted),
                () -> client + " got an error that no fault explains: " + why);
    }

    /// Returns the revision of the newest acknowledged write of a key; 0 if there is none.
    synchronized long newestRevision(String key) {
        return newestRevisions.getOrDefault(key, 0L);
    }

    /// Returns the errors since this was last called.
    synchronized List<Failure> takeFailures() {
        List<Failure> taken = List.copyOf(failures);
        failures.clear();
        return taken;
    }

    /// Returns the present moment.
    synchronized Mark mark() {
        return new Mark(System.nanoTime(), calls.size());
    }

    /// Returns the first acknowledged write of those that certain clients began after a moment.
    synchronized Optional<Call> firstAcknowledged(Mark after, Predicate<String> clients) {
        return calls.subList(after.calls(), calls.size()).stream()
                .filter(call -> call.span().begun() > after.nanos()
                        && clients.test(call.span().client()))
                .filter(call -> call instanceof Call.Write write && write.answer() instanceof Answer.Done)
                .findFirst();
    }

    public synchronized List<Call> calls() {
        return List.copyOf(calls);
    }
}
