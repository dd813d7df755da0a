package dev.longboat.bench.load;

import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/// One client of a run. It makes one operation after the other until the run is over. Confined to
/// its thread; answers are recorded on whichever thread brings them.
///
/// In an open loop, an operation is due at a fixed time, even if earlier ones have no answer yet.
/// Its latency counts from that time, so the latencies of a store that stalls include the time that
/// all operations waited meanwhile (B2). The client spins for the last moment before an operation
/// is due, because a sleeping thread wakes too late to begin in time.
record ClientLoop(ClientRun shared, Connection connection, int number, SplittableRandom random) implements Runnable {
    private static final long TURNING_NANOS = 60_000;

    @Override
    public void run() {
        Workload workload = shared.workload();
        Deque<CompletableFuture<?>> window = new ArrayDeque<>();
        double gap = workload.isOpenLoop() ? workload.clients() * 1e9 / workload.perSecond() : 0;
        try {
            for (long turn = 0; ; turn++) {
                double place = turn + (double) number / workload.clients();
                long due = workload.isOpenLoop() ? shared.startNanos() + (long) (gap * place) : System.nanoTime();
                if (!shared.claim(due, turn == 0)) {
                    break;
                }
                boolean isRead = random.nextInt(100) < workload.readPercent();
                CompletableFuture<?> answer = isRead ? read(due) : write(due);
                if (!answer.isDone() || answer.isCompletedExceptionally()) {
                    window.add(answer);
                }
                if (window.size() >= workload.inFlight()) {
                    window.remove().join();
                }
            }
            window.forEach(CompletableFuture::join);
        } catch (RuntimeException | Error e) {
            shared.fail(Answer.cause(e));
        }
    }

    private CompletableFuture<?> read(long due) {
        Pair pair = shared.pairToRead(random);
        String key = pair.key();
        long start = begin(due);
        return connection.read(key).thenAccept(found -> {
            pair.check(found);
            shared.record(true, System.nanoTime() - start);
        });
    }

    private CompletableFuture<?> write(long due) {
        List<Change> changes = List.of(shared.pairToWrite(random).change());
        long start = begin(due);
        return connection.write(changes).thenAccept(answer -> {
            if (!(answer instanceof Answer.Done)) {
                throw new IllegalStateException("a write is answered with " + answer);
            }
            shared.record(false, System.nanoTime() - start);
        });
    }

    /// Waits until an operation is due.
    ///
    /// @return the time from which its latency counts
    private long begin(long due) {
        if (!shared.workload().isOpenLoop()) {
            return System.nanoTime();
        }
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            if (left > TURNING_NANOS) {
                LockSupport.parkNanos(left - TURNING_NANOS);
            } else {
                Thread.onSpinWait();
            }
        }
        return due;
    }
}
