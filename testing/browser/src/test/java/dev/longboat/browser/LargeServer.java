package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The server that `make` has built, with its usual settings, over a million keys with ten versions
/// each. Confined to one thread.
final class LargeServer implements AutoCloseable {
    static final int FOLDER_KEYS = 100_000;

    private static final int KEYS = 1_000_000;
    private static final int VERSIONS = 10;
    private static final int KEYS_AT_ONCE = 100;
    static final int REVISIONS = KEYS / KEYS_AT_ONCE * VERSIONS;

    private static final int CLIENTS = 8;
    private static final Pattern CONSOLE = Pattern.compile("console +(http\\S+)");

    private final ServerSettings settings;
    private final ServerProcess process;
    private final LongboatClient client;

    /// What a server has done in some time.
    record Work(long operations, Duration processor) {
        static final Work NONE = new Work(0, Duration.ZERO);

        Work plus(Work other) {
            return new Work(operations + other.operations, processor.plus(other.processor));
        }

        double microsEach() {
            return processor.toNanos() / 1e3 / operations;
        }
    }

    private LargeServer(Path directory) throws IOException {
        this.settings = ServerSettings.below(directory).launcher(Path.of("../../bin/lbserver"));
        this.process = ServerProcess.start(settings, Key.of(key(0)));
        this.client = LongboatClient.connect(process.endpoint());
    }

    /// Makes the store, which takes minutes. Its server is killed, so each later one has the newest
    /// rows in memory too.
    static void fill(Path directory) throws IOException {
        try (LargeServer server = new LargeServer(Files.createDirectories(directory))) {
            List<String> keys =
                    IntStream.range(0, KEYS).mapToObj(LargeServer::key).toList();
            for (int version = 1; version <= VERSIONS; version++) {
                server.write(keys, "{\"reading\": " + version + "}");
            }
            assertThat(server.client.put("filled", "yes").revision()).isEqualTo(REVISIONS + 2);
            server.awaitRest();
            server.process.kill();
        }
    }

    /// Starts a server on a copy of the store.
    ///
    /// @param filled what [#fill] was given
    static LargeServer start(Path filled, Path directory) throws IOException {
        Tool.of("cp", "-a", ServerSettings.below(filled).data().toString(), directory.toString())
                .run();
        Tool.of("sync", "--file-system", directory.toString()).run();
        return new LargeServer(directory);
    }

    /// There are ten sites with a hundred racks each.
    private static String key(int number) {
        return "site-%d/rack-%02d/sensor-%03d".formatted(number / FOLDER_KEYS, number / 1000 % 100, number % 1000);
    }

    private void write(List<String> keys, String value) {
        try (ExecutorService writers = Executors.newFixedThreadPool(CLIENTS)) {
            for (int first = 0; first < keys.size(); first += KEYS_AT_ONCE) {
                List<String> some = keys.subList(first, first + KEYS_AT_ONCE);
                writers.execute(() -> client.commit(Transaction.of(
                        some.stream().map(key -> Operation.put(key, value)).toArray(Operation[]::new))));
            }
        }
    }

    /// Waits until the server has been idle for so long that it has nothing more to do by itself.
    void awaitRest() {
        AtomicReference<Duration> before = new AtomicReference<>(Duration.ZERO);
        await().pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(6))
                .atMost(Duration.ofMinutes(5))
                .until(() -> {
                    Duration now = processorTime();
                    return now.minus(before.getAndSet(now)).toMillis() < 100;
                });
    }

    String endpoint() {
        return process.endpoint();
    }

    /// Returns the address of the console, as the start screen says it.
    String home() throws IOException {
        return CONSOLE.matcher(Files.readString(settings.log()))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /// Lets clients read and write in turn.
    Work load(Duration time) {
        Duration before = processorTime();
        long end = System.nanoTime() + time.toNanos();
        LongAdder operations = new LongAdder();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                Random random = new Random(before.toMillis() + i);
                clients.execute(() -> {
                    while (System.nanoTime() < end) {
                        client.get(key(random.nextInt(KEYS)));
                        client.put(key(random.nextInt(KEYS)), "{}");
                        operations.add(2);
                    }
                });
            }
        }
        return new Work(operations.sum(), processorTime().minus(before));
    }

    private Duration processorTime() {
        return ProcessHandle.of(process.pid())
                .flatMap(handle -> handle.info().totalCpuDuration())
                .orElseThrow();
    }

    @Override
    public void close() {
        client.close();
        process.close();
    }
}
