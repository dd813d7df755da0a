package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The contract on a store with a disk in memory.
final class InMemoryTypedStoreTest extends EngineContract {
    InMemoryTypedStoreTest() {
        super(Store.inMemory());
    }

    @Override
    TypedStore openAnother(Path directory) {
        return Store.inMemory();
    }

    @Test
    @Tag("ci")
    void job_outlivesItsLease() throws InterruptedException {
        JobQueue<String> queue = store().queue(prefix(), Codec.TEXT).withLease(Duration.ofSeconds(3));
        queue.add("a");
        try (ClaimedJob<String> job = queue.claim(HANG).orElseThrow()) {
            assertThat(queue.claim(Duration.ofSeconds(4))).isEmpty();
            job.finish();
        }
    }

    @Test
    @Tag("ci")
    void fortyStores_fitIntoASmallHeap_andLoadNothingOfLinux() throws IOException {
        Process program = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-verbose:class",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Forty.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            List<String> lines = program.inputReader().lines().toList();
            assertThat(lines).filteredOn(line -> !line.startsWith("[")).containsExactly("40000 keys");
            assertThat(lines)
                    .filteredOn(
                            line -> line.matches(".*longboat.*\\.(Linux\\w+|Platform|HugePages.Calls|MemoryDisk) .*"))
                    .singleElement()
                    .asString()
                    .contains("MemoryDisk");
        } finally {
            program.destroyForcibly();
        }
    }

    /// Uses forty stores at once, and one of them until it has tables. Immutable.
    static final class Forty {
        private Forty() {}

        public static void main(String[] arguments) throws InterruptedException {
            List<Store> stores = Stream.generate(Store::inMemory).limit(40).toList();
            for (Store store : stores) {
                store.lock("lock").close();
                store.put(Key.of("long"), "x".repeat(100_000).getBytes(StandardCharsets.UTF_8));
            }
            StoreMap<Long, Long> map = stores.getFirst().map("m/", Codec.LONG, Codec.DECIMAL);
            map.putAll(LongStream.range(0, 40_000).boxed().collect(Collectors.toMap(n -> n, n -> n)));
            long found = map.entrySet().stream()
                    .filter(entry -> entry.getKey().equals(entry.getValue()))
                    .count();
            stores.forEach(Store::close);
            System.out.println(found + " keys");
        }
    }
}
