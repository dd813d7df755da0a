package dev.longboat.bench.crash;

import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// The clients of a laboratory that use one store, each on a thread of its own while it works.
/// Confined to the laboratory's thread.
final class WorkerPool implements AutoCloseable {
    private static final long POLL_MILLIS = 1;
    private static final int VERIFYING_WINDOW = 128;
    private static final int WINDOW_BITS_MAX = 8;
    private static final int IN_10_UNARY = 3;

    private final List<Worker> workers;
    private final ExecutorService threads;
    private final Optional<Peer> peer;
    private final Random random;
    private final Tally tally;

    /// @param peer whose store it is; empty for ours
    WorkerPool(List<ClientMix> workload, Optional<Peer> peer, Random random, Tally tally) {
        this.workers = workload.stream()
                .map(each -> new Worker(each, random.nextLong(), tally))
                .toList();
        this.threads = Executors.newFixedThreadPool(workload.size());
        this.peer = peer;
        this.random = random;
        this.tally = tally;
    }

    /// Lets all clients check everything that they know of the store.
    void verify(ServerProcess server) throws InterruptedException {
        await(workers.stream()
                .map(worker ->
                        submit(server, VERIFYING_WINDOW, peer.isEmpty() ? worker::verify : worker::verifyPresent))
                .toList());
    }

    /// A time in which all clients write and read. Confined to the laboratory's thread.
    final class Shift {
        private final AtomicBoolean over = new AtomicBoolean();
        private final List<Future<?>> working = new ArrayList<>();
        private final long writesBefore = tally.writes();

        /// Starts every client, either with a session of random width or with single calls.
        private Shift(ServerProcess server) {
            for (Worker worker : workers) {
                int window = random.nextInt(10) < IN_10_UNARY ? 1 : 1 << random.nextInt(WINDOW_BITS_MAX + 1);
                working.add(submit(server, window, connection -> worker.work(connection, over::get)));
            }
        }

        /// Waits until this many writes were acknowledged, all clients are cut off, or the time is
        /// up.
        void awaitWrites(long count, long secondsMax) throws InterruptedException {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax);
            while (writes() < count
                    && System.nanoTime() < end
                    && !working.stream().allMatch(Future::isDone)) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }

        long writes() {
            return tally.writes() - writesBefore;
        }

        /// Ends the work, and waits until every client has received the answers that there are.
        void end() throws InterruptedException {
            over.set(true);
            await(working);
        }
    }

    /// Starts all clients.
    Shift work(ServerProcess server) {
        return new Shift(server);
    }

    /// Returns how many keys may hold one of several values.
    long inDoubt() {
        return workers.stream().mapToLong(Worker::inDoubt).sum();
    }

    private Future<?> submit(ServerProcess server, int window, Consumer<Connection> duty) {
        // A client of Redis connects when it is made, so that must happen before the fault.
        Optional<Connection> early = peer.map(other -> other.connect(server.port()));
        return threads.submit(() -> {
            try (Connection connection = early.orElseGet(() -> Subject.connect(server, window))) {
                duty.accept(connection);
            }
        });
    }

    private static void await(List<? extends Future<?>> running) throws InterruptedException {
        for (Future<?> each : running) {
            try {
                each.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a client of the fault test failed", e.getCause());
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
