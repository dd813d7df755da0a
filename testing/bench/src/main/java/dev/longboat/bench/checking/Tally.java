package dev.longboat.bench.checking;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// Counts what the clients of a fault test did and found. Safe for concurrent use.
public final class Tally {

    private final LongAdder changes = new LongAdder();
    private final LongAdder doubted = new LongAdder();
    private final LongAdder compared = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();

    public void acknowledged(int count) {

        changes.add(count);
    }

    public void doubted() {
        doubted.increment();
    }

    public void refused() {
        refused.increment();
    }

    /// Counts an answer that was compared with what is allowed.
    ///
    /// @param otherwise describes the violation if the answer is not allowed
    public void compared(boolean holds, Supplier<String> otherwise) {
        compared.increment();
        if (!holds) {
            violations.add(otherwise.get());
        }
    }

    /// Enters a failure that no promise allows.
    public void failed(String what, Throwable why) {
        compared(false, () -> what + ": " + why);
    }

    /// Prints the first violations, and returns whether there are any.
    public boolean printViolations() {
        violations.stream().limit(20).forEach(System.out::println);
        return !violations.isEmpty();
    }

    /// Returns how many sets and deletes were acknowledged.
    public long writes() {
        return changes.sum();
    }

    /// Returns how many requests were never answered.
    public long doubts() {
        return doubted.sum();
    }

    /// Returns how many requests were refused.
    public long refusals() {
        return refused.sum();
    }

    /// Returns how many answers were compared with what is allowed.
    public long comparisons() {
        return compared.sum();
    }

    /// Returns descriptions of everything that was found and is not allowed.
    public List<String> violations() {
        return List.copyOf(violations);
    }
}
