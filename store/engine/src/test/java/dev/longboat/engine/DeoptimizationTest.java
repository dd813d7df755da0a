package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Java 25's C2 can lose a direct buffer that it has not allocated, if it deoptimizes in a method
/// that was given a view of that buffer. The options of the child JVM make it inline at once what
/// a server inlines after a minute of load.
@Tag("ci")
final class DeoptimizationTest {
    private static final int LONG_VALUE_BYTES = 4096;

    @Test
    void firstLongValue_afterTheCommitsOfShortOnesAreCompiled_isStored() throws Exception {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-Xbatch",
                        "-XX:CompileCommand=quiet",
                        "-XX:CompileCommand=inline,dev.longboat.rows.EffectCodec::*",
                        "-XX:CompileCommand=inline,dev.longboat.table.Varint::take",
                        "-XX:CompileCommand=inline,*AppliedState$Application::value",
                        "-XX:CompileCommand=inline,java.nio.*::*",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Load.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(child.inputReader().readAllAsString()).contains("read " + LONG_VALUE_BYTES + " bytes");
            assertThat(child.waitFor()).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    static final class Load {
        private Load() {}

        static void main(String[] words) {
            try (Store store = Store.inMemory()) {
                for (int i = 0; i < 40_000; i++) {
                    put(store, 1 + i % 3, 100);
                }
                put(store, 2, LONG_VALUE_BYTES);
                int length = store.get(Key.of("k1")).orElseThrow().value().bytes().length;
                System.out.println("read " + length + " bytes");
            }
        }

        private static void put(Store store, int keys, int length) {
            Operation[] puts = new Operation[keys];
            Arrays.setAll(puts, i -> new Operation.Put(Key.of("k" + i), NewValue.of(new byte[length])));
            var _ = store.commit(Transaction.of(puts));
        }
    }
}
