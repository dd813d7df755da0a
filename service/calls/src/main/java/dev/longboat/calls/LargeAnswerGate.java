package dev.longboat.calls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Decides when very large answers may be sent. Each connection has at most one at a time, and all
/// connections together have as many as fit. Other answers wait in a queue and need no thread. So a
/// caller that does not read its answer blocks only itself, unless several callers do this. While
/// an answer waits for room, those that pass must be read briskly. No later one passes then, so the
/// longest gets its turn too. Connections take turns. Safe for concurrent use.
final class LargeAnswerGate {
    private final int waitingMax;

    @GuardedBy("this")
    private long bytesMax;

    @GuardedBy("this")
    private final List<Answer> waiting = new ArrayList<>();

    @GuardedBy("this")
    private final Set<ConnectionBudget> passing = new HashSet<>();

    /// The connections whose passing answer has made another caller give up.
    @GuardedBy("this")
    private final Set<ConnectionBudget> overdue = new HashSet<>();

    @GuardedBy("this")
    private long bytesPassing;

    /// @param waitingMax how many answers may wait before another is refused; the first one of a
    ///     connection may always wait
    /// @param bytesMax the most bytes of all answers that pass at a time; a single answer may be
    ///     longer
    LargeAnswerGate(int waitingMax, long bytesMax) {
        this.waitingMax = waitingMax;
        this.bytesMax = bytesMax;
    }

    /// Lets at least this many bytes pass at a time.
    synchronized void widenTo(long bytes) {
        bytesMax = Math.max(bytesMax, bytes);
    }

    /// An answer that is being sent or waits for its turn. Immutable.
    private record Answer(ConnectionBudget caller, long bytes, Consumer<Runnable> send) {}

    /// Sends an answer when it may pass: now, or later from the thread that makes room for it.
    ///
    /// @param caller the budget of the connection that gets the answer
    /// @param send sends the answer, or has it sent; it must run its argument once, when the answer
    ///     has left
    /// @return false when too many answers wait; this one will not be sent then
    boolean enter(ConnectionBudget caller, long bytes, Consumer<Runnable> send) {
        Answer answer = new Answer(caller, bytes, send);
        synchronized (this) {
            if (isAwaited() || passing.contains(caller) || !hasRoom(answer)) {
                boolean isFirst = waiting.stream().noneMatch(other -> other.caller() == caller);
                return (isFirst || waiting.size() < waitingMax) && waiting.add(answer);
            }
            pass(answer);
        }
        send(answer);
        return true;
    }

    /// Returns whether the answer that passes for a connection must be read briskly. That stays so
    /// when those who waited have given up, or callers with short deadlines would never get a turn.
    synchronized boolean holdsUpOthers(ConnectionBudget caller) {
        return overdue.contains(caller) || isAwaited();
    }

    @GuardedBy("this")
    private boolean isAwaited() {
        return waiting.stream().anyMatch(this::waitsForRoom);
    }

    /// Whether an answer in the queue waits for room, and not just for its own connection.
    private synchronized boolean waitsForRoom(Answer answer) {
        return !passing.contains(answer.caller());
    }

    private void send(Answer answer) {
        answer.send().accept(() -> leave(answer));
    }

    /// Records that an answer has left, and sends the ones that may pass now. Further answers of
    /// its connection stand last then.
    private void leave(Answer answer) {
        synchronized (this) {
            passing.remove(answer.caller());
            overdue.remove(answer.caller());
            bytesPassing -= answer.bytes();
            waiting.sort(Comparator.comparing(other -> other.caller() == answer.caller()));
        }
        sendNext();
    }

    /// Takes an answer out of the queue, because nobody waits for it any more.
    ///
    /// @param send as it was given to [#enter]
    /// @return false if it does not wait
    boolean withdraw(Consumer<Runnable> send) {
        synchronized (this) {
            Optional<Answer> found = waiting.stream()
                    .filter(answer -> answer.send().equals(send))
                    .findAny();
            if (found.isEmpty()) {
                return false;
            }
            if (waitsForRoom(found.get())) {
                overdue.addAll(passing);
            }
            waiting.remove(found.get());
        }
        sendNext();
        return true;
    }

    private void sendNext() {
        List<Answer> next = new ArrayList<>();
        synchronized (this) {
            for (Iterator<Answer> line = waiting.iterator(); line.hasNext(); ) {
                Answer first = line.next();
                if (passing.contains(first.caller())) {
                    continue;
                }
                if (!hasRoom(first)) {
                    break;
                }
                line.remove();
                pass(first);
                next.add(first);
            }
        }
        next.forEach(this::send);
    }

    @GuardedBy("this")
    private boolean hasRoom(Answer answer) {
        return passing.isEmpty() || bytesPassing + answer.bytes() <= bytesMax;
    }

    @GuardedBy("this")
    private void pass(Answer answer) {
        passing.add(answer.caller());
        bytesPassing += answer.bytes();
    }

    /// Returns the failure that a caller gets when too many answers wait.
    Failure refusal() {
        return Failure.overloaded("very large answers waiting", waitingMax);
    }
}
