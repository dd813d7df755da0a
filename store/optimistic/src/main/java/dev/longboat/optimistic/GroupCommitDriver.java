package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Outcome;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Lets the small commits of many threads share a transaction, in which each is a nested one and
/// succeeds or fails by itself (OC14). Safe for concurrent use.
///
/// A caller commits on its own thread while few commits are under way, so a lone one never waits
/// for company. Otherwise its parts wait for the next answer, or until they fill a group, and a
/// thread `group-commit` sends them. No interrupt of one caller reaches the commits of others.
///
/// A group is refused as a whole, so its callers then commit their parts singly.
final class GroupCommitDriver {
    /// The most conditions and operations that a server takes in a transaction with nested ones.
    private static final int STEPS_MAX = 128;

    /// With two, the store works on one group while the next one gathers.
    private static final int UNDER_WAY_MAX = 2;

    private final StorePort port;
    private final Executor senders = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform()
                    .daemon()
                    .name("group-commit")
                    .inheritInheritableThreadLocals(false)
                    .factory());

    /// The parts of each waiting call. This and the next two are guarded by this object's monitor.
    private final Deque<Call> waiting = new ArrayDeque<>();

    private int waitingSteps;
    private int underWay;

    private record Call(List<Part> parts, int steps, CompletableFuture<Void> answered) {}

    /// A transaction of one caller, and then its outcome. Confined to that caller, who lends it to
    /// the sender.
    static final class Part {
        private final Key subject;
        private final Transaction transaction;
        private boolean isRelease;
        private boolean succeeded;
        private long revision;
        private @Nullable RuntimeException failure;

        /// @param subject a key that all other parts on any of the same keys name too
        Part(byte[] subject, List<Condition> conditions, List<Write> writes) {
            this.subject = Key.ofStored(subject);
            this.transaction = new Transaction(
                    conditions, writes.stream().map(Write::operation).toList(), List.of());
        }

        /// Returns the part that deletes keys if the first is still as it was put on a lease. A
        /// restored store may give the same revision again, but not the same lease.
        static Part ending(byte[] key, long token, long lease, List<Write> deletes) {
            Condition.Subject held = Condition.on(Key.ofStored(key));
            return new Part(
                    key,
                    List.of(held.revision(Condition.Is.EQUAL, token), held.lease(Condition.Is.EQUAL, lease)),
                    deletes);
        }

        /// Marks the part as one for [StorePort#release].
        Part asRelease() {
            isRelease = true;
            return this;
        }

        boolean wasSent() {
            return revision != 0 || failure != null;
        }

        /// Returns whether the conditions have held, or throws the failure of the commit.
        boolean succeeded() {
            if (failure != null) {
                throw failure;
            }
            return succeeded;
        }

        /// Returns the revision of the writes, or one at which the conditions have not held.
        long revision() {
            return revision;
        }

        private int steps() {
            return 1 + transaction.conditions().size() + transaction.then().size();
        }
    }

    GroupCommitDriver(StorePort port) {
        this.port = port;
    }

    /// Commits parts outside the transaction and the change of the calling thread. Each then has
    /// its outcome.
    ///
    /// @param isInterruptible as for [StorePort#commit(Transaction, boolean)]
    void commit(boolean isInterruptible, List<Part> parts) {
        port.transactor().outside(() -> {
            if (port.mayWait()) {
                share(parts, isInterruptible);
            }
            for (Part part : parts) {
                if (!part.wasSent()) {
                    send(List.of(part), isInterruptible);
                }
            }
            return true;
        });
    }

    private void share(List<Part> parts, boolean isInterruptible) {
        Call call = join(parts);
        if (call == null) {
            try {
                send(parts, isInterruptible);
            } finally {
                start(afterAnswer());
            }
        } else if (!isInterruptible || !leavesAtInterrupt(call)) {
            try {
                call.answered().join();
            } catch (CompletionException e) {
                throw (Error) Objects.requireNonNull(e.getCause());
            }
        }
    }

    /// Waits for an answer or an interrupt, and returns whether the call is withdrawn unsent.
    private boolean leavesAtInterrupt(Call call) {
        try {
            call.answered().get();
            return false;
        } catch (ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            synchronized (this) {
                boolean isWithdrawn = waiting.remove(call);
                waitingSteps -= isWithdrawn ? call.steps() : 0;
                return isWithdrawn;
            }
        }
    }

    /// Returns null if the caller is to send its parts itself.
    private @Nullable Call join(List<Part> parts) {
        Call call;
        List<Call> full = List.of();
        synchronized (this) {
            if (underWay < UNDER_WAY_MAX) {
                underWay++;
                return null;
            }
            int steps = 0;
            for (Part part : parts) {
                steps += part.steps();
            }
            if (waitingSteps + steps > STEPS_MAX) {
                underWay++;
                full = nextGroup();
            }
            call = new Call(parts, steps, new CompletableFuture<>());
            waiting.add(call);
            waitingSteps += steps;
        }
        start(full);
        return call;
    }

    private void start(List<Call> first) {
        if (!first.isEmpty()) {
            try {
                senders.execute(() -> sendAll(first));
            } catch (OutOfMemoryError e) { // There is no thread to be had.
                sendAll(first);
            }
        }
    }

    private void sendAll(List<Call> first) {
        for (List<Call> group = first; !group.isEmpty(); group = afterAnswer()) {
            try {
                List<Part> parts = new ArrayList<>();
                group.forEach(call -> parts.addAll(call.parts()));
                send(parts, true);
                group.forEach(call -> call.answered().complete(null));
            } catch (Error e) {
                group.forEach(call -> call.answered().completeExceptionally(e));
            }
        }
    }

    /// Returns the group that takes the place of one that has been answered; empty if none does.
    private synchronized List<Call> afterAnswer() {
        if (waiting.isEmpty() || underWay > UNDER_WAY_MAX) {
            underWay--;
            return List.of();
        }
        return nextGroup();
    }

    /// All conditions are checked before the first write, so a group has each subject only once.
    private List<Call> nextGroup() {
        List<Call> group = new ArrayList<>();
        Set<Key> subjects = new HashSet<>();
        int steps = 0;
        for (var each = waiting.iterator(); each.hasNext(); ) {
            Call call = each.next();
            boolean fits = steps + call.steps() <= STEPS_MAX;
            for (Part part : call.parts()) {
                fits &= subjects.add(part.subject);
            }
            if (fits || group.isEmpty()) {
                each.remove();
                group.add(call);
                steps += call.steps();
            }
        }
        waitingSteps -= steps;
        return group;
    }

    /// Leaves the parts without an outcome if they were refused together.
    private void send(List<Part> parts, boolean isInterruptible) {
        boolean isAlone = parts.size() == 1;
        try {
            Transaction all = isAlone ? parts.getFirst().transaction : nested(parts);
            Commit commit = parts.stream().allMatch(part -> part.isRelease)
                    ? port.release(all)
                    : port.commit(all, isInterruptible);
            for (int i = 0; i < parts.size(); i++) {
                Part part = parts.get(i);
                part.succeeded = isAlone
                        ? commit.succeeded()
                        : ((OperationResult.Nested) commit.results().get(i)).succeeded();
                part.revision = commit.storeRevision();
            }
        } catch (RuntimeException e) {
            if (isAlone || !mayConcernOnePart(e)) {
                parts.forEach(part -> part.failure = e);
            }
        }
    }

    private static Transaction nested(List<Part> parts) {
        List<Operation> steps = new ArrayList<>(parts.size());
        parts.forEach(part -> steps.add(new Operation.Nested(part.transaction)));
        return new Transaction(List.of(), steps, List.of());
    }

    private static boolean mayConcernOnePart(RuntimeException failure) {
        return failure instanceof StoreException known
                ? known.outcome() == Outcome.NOT_APPLIED && known.kind() != StoreException.Kind.UNAVAILABLE
                : failure instanceof IllegalArgumentException;
    }
}
