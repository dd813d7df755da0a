package dev.longboat.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.longboat.api.Value;
import dev.longboat.bench.systems.Library;
import dev.longboat.rig.BlockingConnection;
import dev.longboat.rig.Change;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a run makes the operations of its workload, checks every answer, and includes in the
/// latencies how long a stalled store makes others wait. The store is a map on the heap.
final class ClientsTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final LiveLine SILENT = new LiveLine(System.err, false);

    @TempDir
    private Path directory = Path.of("none");

    private final HeapStore store = new HeapStore();

    @Test
    void loading_bringsInEveryPairOnce() throws Exception {
        Measured loaded = run(store, Workload.of(1000, 64).loading(7));
        assertThat(loaded.operations()).isEqualTo(1000);
        assertThat(loaded.writes().getTotalCount()).isEqualTo(1000);
        assertThat(loaded.reads().getTotalCount()).isZero();
        assertThat(store.pairs).hasSize(1000);
    }

    @Test
    void mixedLoad_keepsItsShareOfReads() throws Exception {
        Workload workload = Workload.of(100, 64).withClients(3);
        run(store, workload.loading(1));
        Measured mixed = run(store, workload.withReadPercent(75).withOperations(20_000));
        assertThat(mixed.operations()).isEqualTo(20_000);
        assertThat(mixed.reads().getTotalCount()).isBetween(14_500L, 15_500L);
        assertThat(mixed.all().getTotalCount()).isEqualTo(20_000);
    }

    @Test
    @Tag("ci")
    void run_again_orByMoreClients_choosesOtherPairs_theSameOfEachStore() throws Exception {
        HeapStore other = new HeapStore();
        for (HeapStore each : List.of(store, other)) {
            Workload workload = Workload.of(10_000, 64).withOperations(100);
            run(each, workload.loading(1));
            for (int count = 1; count <= 2; count++) {
                try (Library target = new Library(directory, _ -> each);
                        Clients clients = new Clients(target, "", workload.withClients(count))) {
                    clients.run(LONG, SILENT);
                    clients.run(LONG, SILENT);
                }
            }
        }
        assertThat(store.asked).hasSize(400);
        assertThat(store.asked.subList(0, 200)).isEqualTo(other.asked.subList(0, 200));
        assertThat(Set.copyOf(store.asked)).hasSizeGreaterThan(380);
    }

    @Test
    void run_whoseTimeIsUpBeforeItsClientsStart_hasAnOperationOfEach() throws Exception {
        Workload workload = Workload.of(10, 64);
        run(store, workload.loading(1));
        try (Library target = new Library(directory, _ -> store);
                Clients clients = new Clients(target, "", workload.withClients(3))) {
            assertThat(clients.run(Duration.ZERO, SILENT).operations()).isEqualTo(3);
        }
    }

    @Test
    void read_ofAnotherValue_endsTheRun() throws Exception {
        Workload workload = Workload.of(10, 64);
        run(store, workload.loading(1));
        Dataset dataset = workload.dataset();
        store.pairs.put(dataset.key(3), dataset.value(4));
        assertThatIllegalStateException()
                .isThrownBy(() -> run(store, workload.withOperations(1000)))
                .withMessageContaining("pair 3");
    }

    @Test
    void read_ofAMissingPair_endsTheRun() {
        assertThatIllegalStateException()
                .isThrownBy(() -> run(store, Workload.of(10, 64)))
                .withMessageContaining("is not there");
    }

    /// Tests invariant B2.
    @Test
    void openLoop_chargesAStallToAllThatWereDueMeanwhile() throws Exception {
        Workload workload = Workload.of(10, 64);
        run(store, workload.loading(1));
        store.stallNext.set(true);
        Measured measured = run(store, workload.withPerSecond(500).withOperations(250));
        Histogram all = measured.all();
        long waited = all.getTotalCount()
                - all.getCountBetweenValues(0, TimeUnit.MILLISECONDS.toNanos(HeapStore.STALL_MILLIS / 2));
        assertThat(all.getTotalCount()).isEqualTo(250);
        assertThat(waited).isGreaterThan(HeapStore.STALL_MILLIS / 2 * 500 / 1000 - 2);
    }

    private Measured run(HeapStore on, Workload workload) throws Exception {
        try (Library target = new Library(directory, _ -> on);
                Clients clients = new Clients(target, "", workload)) {
            return clients.run(LONG, SILENT);
        }
    }

    /// A store that remembers which keys were read, and can delay a read. Safe for concurrent use.
    private static final class HeapStore implements BlockingConnection {
        static final int STALL_MILLIS = 200;

        private final ConcurrentHashMap<String, Value> pairs = new ConcurrentHashMap<>();
        private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
        private final AtomicBoolean stallNext = new AtomicBoolean();

        @Override
        public Optional<Value> get(String key) {
            asked.add(key);
            if (stallNext.getAndSet(false)) {
                long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STALL_MILLIS);
                while (System.nanoTime() - end < 0) {
                    Thread.onSpinWait();
                }
            }
            return Optional.ofNullable(pairs.get(key));
        }

        @Override
        public boolean apply(Change change) {
            pairs.put(change.key(), change.value().orElseThrow());
            return true;
        }

        @Override
        public void close() {}
    }
}
