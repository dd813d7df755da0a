package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import dev.longboat.disk.Clock;
import dev.longboat.engine.SiteStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that a loan lets go of its files, at whichever moment its time runs out.
final class LoanTest implements Clock, Post {
    private long millis;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void abandonedLoan_isClosed(int millisLeft) {
        SimDisk disk = new SimDisk();
        StorePorts ports = new StorePorts(disk, new SimClock(), new SimRandomness(1), false);
        Message.Query all = new Message.Compare(List.of(new Digest(KeyRange.all(), 0, 0)));
        Message want = new Message.Want(1, 0, 1, Map.of(), Optional.empty(), all);
        try (Store store = Store.open(ports, StoreOptions.tiny());
                Mesh mesh = new Mesh(SiteStore.begin(store, "bergen"), Share.ALL, this, this, Sizes.USUAL)) {
            IntStream.range(0, 200).forEach(i -> store.put("k" + i, ""));
            mesh.take(new Letter("oslo", Optional.of("bergen"), new Mark(1, 1), 1, 0, Share.ALL, want));

            millis += Loan.IDLE_MILLIS_MAX - millisLeft;
            var _ = mesh.step();
        }

        disk.requireAllClosed();
    }

    /// Each look at the clock takes a millisecond.
    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis++);
    }

    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public boolean isOpen() {
        return false;
    }

    @Override
    public void send(Letter letter) {}
}
