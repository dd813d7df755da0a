package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Draining;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/// What stands behind an API, without a transport. The disk and the clock are simulated, and
/// neither the store nor the readers have threads. Confined to the test's thread.
final class StillService implements AutoCloseable {
    final SimClock clock = new SimClock(1000);
    final SimDisk disk = new SimDisk();
    final Store store;
    final Access access;
    final CallResources resources;
    final ConnectionBudget connectionBudget;

    /// The work that waits for a reader.
    final Queue<Runnable> reads = new ArrayDeque<>();

    StillService(StoreOptions options) {
        store = Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
        access = Access.open(store, clock);
        resources = new CallResources(
                access,
                new CallStatistics(clock),
                new ReaderPool(reads::add, 100),
                new ByteBudget(320 << 20),
                new ScheduledThreadPoolExecutor(1),
                new Draining(),
                32 << 20,
                "0.1.0-test",
                new SingleServer("localhost:50051", "0.1.0-test", store::revision));
        connectionBudget = resources.budget().open();
    }

    /// Fails if the calls have not given back their bytes and files (G3).
    @Override
    public void close() {
        resources.timer().shutdownNow();
        access.close();
        store.close();
        assertThat(connectionBudget.bytesHeld()).as("what the calls still hold").isZero();
        disk.requireAllClosed();
    }
}
