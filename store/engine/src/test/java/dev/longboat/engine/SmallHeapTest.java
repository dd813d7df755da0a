package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The default options take 512 MiB, but no more of a small heap than it has.
@Tag("ci")
final class SmallHeapTest {
    private static final int BATCHES = 100;
    private static final int BATCH = 1000;

    @Test
    void loadOfLongKeys_andTheStartAfterItsKill_fitIntoASmallHeap(@TempDir Path directory) throws Exception {
        assertThat(load(directory)).isEqualTo(BATCHES * BATCH + " keys");
        assertThat(load(directory)).isEqualTo(2 * BATCHES * BATCH + " keys");
    }

    private static String load(Path directory) throws IOException, InterruptedException {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Load.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            String said = child.inputReader().readAllAsString().strip();
            child.waitFor();
            return said;
        } finally {
            child.destroyForcibly();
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
