package dev.longboat.raft;

import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.task.LeaderElectionTimeoutTask;
import io.microraft.impl.task.PreVoteTask;
import io.microraft.impl.task.RaftNodeStatusAwareTask;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// The executor and the clock of MicroRaft. Tasks run when the node calls for them. MicroRaft
/// counts in whole seconds, so its time goes faster than ours: a second there is a heartbeat here.
/// Confined to the store-journal thread.
final class MicroRaftScheduler implements RaftNodeExecutor, InstantSource {
    private static final long HASTE = 1000 / MessageSender.HEARTBEAT_MILLIS;

    /// A candidate waits up to this much longer before it stands again. MicroRaft's own spread can
    /// be shorter than the sync of a vote, and two candidates would then block each other for long.
    private static final long SPREAD_MILLIS = 2 * MessageSender.HEARTBEAT_MILLIS;

    /// The work of a task. Its public method checks the node's status, which [#run] repeats. But it
    /// only logs a failure, to a logger that belongs to the application, and goes on. MicroRaft
    /// offers no other way to learn of the failure.
    private static final MethodHandle DO_RUN = findDoRun();

    private final MessageSender sender;
    private final long begunMillis;
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMillis));

    private record Timer(long dueMillis, Runnable task) {}

    MicroRaftScheduler(MessageSender sender) {
        this.sender = sender;
        this.begunMillis = sender.millis();
    }

    /// Begins well after 0, which is when MicroRaft believes that it last heard of a leader.
    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(HASTE * (sender.millis() - begunMillis + MessageSender.SILENCE_MILLIS));
    }

    @Override
    public void execute(Runnable task) {
        ready.addLast(task);
    }

    @Override
    public void submit(Runnable task) {
        ready.addLast(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        long spread = 0;
        if (task instanceof LeaderElectionTimeoutTask) {
            timers.removeIf(earlier -> earlier.task() instanceof LeaderElectionTimeoutTask);
            spread = Math.floorMod(sender.draw(), SPREAD_MILLIS);
        }
        timers.add(new Timer(sender.millis() + unit.toMillis(delay) / HASTE + spread, task));
    }

    /// Makes the tasks ready whose time has come.
    ///
    /// @param mayStandAgain false to make a candidate wait longer
    void advance(RaftNodeImpl node, boolean mayStandAgain) {
        while (millisToNext() == 0) {
            Runnable task = timers.remove().task();
            if (!(task instanceof LeaderElectionTimeoutTask)) {
                ready.addLast(task);
            } else if (mayStandAgain) {
                ready.addLast(() -> returnToPreVote(node));
            } else {
                schedule(task, 1, TimeUnit.SECONDS);
            }
        }
    }

    /// Ends an election that has timed out. The node keeps its term and its vote.
    private void returnToPreVote(RaftNodeImpl node) {
        if (node.state().candidateState() != null) {
            node.toFollower(node.state().term());
            ready.addLast(new PreVoteTask(node, node.state().term()));
        }
    }

    /// How long it is until the time of a task comes.
    long millisToNext() {
        return timers.isEmpty()
                ? MessageSender.HEARTBEAT_MILLIS
                : Math.max(0, timers.element().dueMillis() - sender.millis());
    }

    /// Runs the tasks that are ready, and those that they add. What a task throws is passed on.
    ///
    /// @param node the owner of the tasks. Before its start and after its end, the public method of
    ///     a task is called, which then skips the work
    void run(RaftNode node) {
        while (!ready.isEmpty()) {
            Runnable task = ready.removeFirst();
            if (task instanceof RaftNodeStatusAwareTask guarded && isRunning(node.getStatus())) {
                runUnguarded(guarded);
            } else {
                task.run();
            }
        }
    }

    private static boolean isRunning(RaftNodeStatus status) {
        return status != RaftNodeStatus.INITIAL && !RaftNodeStatus.isTerminal(status);
    }

    private static void runUnguarded(RaftNodeStatusAwareTask task) {
        try {
            DO_RUN.invokeExact(task);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static MethodHandle findDoRun() {
        try {
            return MethodHandles.privateLookupIn(RaftNodeStatusAwareTask.class, MethodHandles.lookup())
                    .findVirtual(RaftNodeStatusAwareTask.class, "doRun", MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Longboat needs MicroRaft 0.9", e);
        }
    }
}
