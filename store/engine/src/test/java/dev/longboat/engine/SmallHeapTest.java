package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The default options take 512 MiB, but no more of a small heap than it has.
@Tag("ci")
final class SmallHeapTest {
    private static final int BATCHES = 100;
    private static final int BATCH = 1000;

    @TempDir
    private Path directory;

    @Test
    void loadOfLongKeys_andTheStartAfterItsKill_fitIntoASmallHeap() throws Exception {
        assertThat(run(Load.class)).isEqualTo(BATCHES * BATCH + " keys");
        assertThat(run(Load.class)).isEqualTo(2 * BATCHES * BATCH + " keys");
    }

    @ParameterizedTest
    @CsvSource({"200000, 8, 0", "100000, 50, 100", "50000, 20, 500", "8000, 4000, 0"})
    void largeChanges_areDoneOrRefused_andTheStoreOpensAgain(String keys, String keyBytes, String valueBytes)
            throws Exception {
        assertThat(run(LargeChanges.class, keys, keyBytes, valueBytes)).isEqualTo("done and refused");
        assertThat(run(Count.class)).isEqualTo(keys + " keys");
    }

    @Test
    void writesThatNobodyWaitsFor_areRefusedBeforeTheHeapIsFull() throws Exception {
        assertThat(run(Flood.class)).isEqualTo("OVERLOADED");
    }

    private String run(Class<?> program, String... words) throws IOException, InterruptedException {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                directory.toString());
        java.command().addAll(List.of(words));
        Process child = java.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try {
            String said = child.inputReader().readAllAsString().strip();
            child.waitFor();
            return said;
        } finally {
            child.destroyForcibly();
        }
    }

    /// Deletes ever fewer keys in each way that takes one revision, and brings them back, until all
    /// of these ways succeed. It ends as if it were killed.
    static final class LargeChanges {
        private LargeChanges() {}

        static void main(String[] words) {
            Store store = Store.open(Path.of(words[0]), StoreOptions.defaults());
            int count = Integer.parseInt(words[1]);
            String tail = "k".repeat(Integer.parseInt(words[2]) - 7);
            NewValue value = NewValue.of(new byte[Integer.parseInt(words[3])]);
            for (int first = 0; first < count; first += BATCH / 2) {
                var _ = store.commit(Transaction.of(IntStream.range(first, first + BATCH / 2)
                        .mapToObj(i -> new Operation.Put(Key.of(name(i) + tail), value))
                        .toArray(Operation[]::new)));
            }
            int keys = count;
            while (!isDoneInEachWay(store, KeyRange.between(name(0), name(keys)), count)) {
                keys = keys * 2 / 3;
            }
            System.out.println(keys < count ? "done and refused" : "nothing was refused");
            Runtime.getRuntime().halt(0);
        }

        private static String name(int number) {
            return String.valueOf(1_000_000 + number);
        }

        private static boolean isDoneInEachWay(Store store, KeyRange keys, int count) {
            long before = store.revision();
            boolean isDone = true;
            for (Runnable delete : List.<Runnable>of(
                    () -> store.core().deleteAll(keys, ""),
                    () -> store.commit(Transaction.of(new Operation.Delete(keys))))) {
                boolean isDeleted = isDone(store, delete);
                isDone &= isDeleted && isDone(store, () -> store.revert(keys, before));
                if (isDeleted && store.statistics().keys() < count) {
                    var _ = store.undo(Undo.of(Revisions.of(store.revision())));
                }
            }
            return isDone;
        }

        private static boolean isDone(Store store, Runnable change) {
            long before = store.revision();
            try {
                change.run();
                return true;
            } catch (InvalidRequestException e) {
                if (e.reason() != InvalidRequestException.Reason.TRANSACTION_TOO_LARGE || store.revision() != before) {
                    throw e;
                }
                return false;
            }
        }
    }

    /// Opens a store, and tells how many keys it has.
    static final class Count {
        private Count() {}

        static void main(String[] words) {
            try (Store store = Store.open(Path.of(words[0]), StoreOptions.defaults())) {
                System.out.println(store.statistics().keys() + " keys");
            }
        }
    }

    /// Begins writes while the disk hangs, until one is refused.
    static final class Flood {
        private Flood() {}

        static void main(String[] words) {
            SimDisk disk = new SimDisk();
            Store store = Store.open(
                    new StorePorts(disk, new SimClock(), new Random(1)::nextLong, true),
                    StoreOptions.builder().ballastBytes(0).zeroAheadBytes(0).build());
            disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(new CompletableFuture<>()::join))
                    .forGood());
            CompletableFuture<?> last;
            do {
                last = store.commitAsync(Transaction.of(new Operation.Put(Key.of("k"), NewValue.of(new byte[10_000]))));
            } while (!last.isDone());
            System.out.println(((ResourceExhaustedException) last.exceptionNow()).reason());
            Runtime.getRuntime().halt(0);
        }
    }

    /// Adds keys in no order, and ends as if it were killed.
    static final class Load {
        private Load() {}

        static void main(String[] words) {
            Store store = Store.open(Path.of(words[0]), StoreOptions.defaults());
            for (int batch = 0; batch < BATCHES; batch++) {
                long first = store.statistics().keys();
                Operation[] puts = new Operation[BATCH];
                Arrays.setAll(
                        puts,
                        i -> new Operation.Put(
                                Key.of("k".repeat(490) + Long.reverse(first + i)), NewValue.of(new byte[100])));
                var _ = store.commit(Transaction.of(puts));
            }
            System.out.println(store.statistics().keys() + " keys");
            Runtime.getRuntime().halt(0);
        }
    }
}
