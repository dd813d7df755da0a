package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.labs.Labs;
import dev.longboat.rig.EtcdApi;
import dev.longboat.rig.MemoryLimit;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the memory of a small store with default settings before, during and after a burst.
/// Confined to the main thread.
///
/// One client does the jobs of a quiet server. In the burst, many do them without a pause, while
/// one more writes and lists 200 MB of history in Txns. A refused call ends the experiment.
@Command(
        name = "burst",
        description = "Resident memory of a small store before, during and after a burst, also under a limit.")
public final class BurstExperiment implements Callable<Integer> {
    private static final Duration QUIET_PAUSE = Duration.ofMillis(100);
    private static final int BEFORE_SECONDS = 10;
    private static final int OBJECTS = 5000;
    private static final double HISTORY_DAYS = 1.0 / 3;

    @Option(
            names = "--limit",
            paramLabel = "SIZE",
            description = "A memory limit, such as 256m, as in a container. Needs root.")
    private Optional<String> limit = Optional.empty();

    @Option(names = "--clients", paramLabel = "N", description = "Clients of the burst (default ${DEFAULT-VALUE}).")
    private int clients = 64;

    @Option(names = "--seconds", paramLabel = "S", description = "How long they call (default ${DEFAULT-VALUE}).")
    private int seconds = 20;

    @Option(names = "--minutes", paramLabel = "N", description = "Quiet minutes afterwards (default ${DEFAULT-VALUE}).")
    private int minutes = 5;

    @Option(names = "--lbserver", paramLabel = "FILE", description = "The lbserver of another build.")
    private Path lbserver = ServerSettings.ours();

    private final LongAdder calls = new LongAdder();

    @Override
    public Integer call() throws IOException {
        if (!(clients > 0 && seconds > 0 && minutes >= 0)) {
            throw new IllegalArgumentException("--clients and --seconds must be above 0, and --minutes 0 or more");
        }
        Optional<String> missing = limit.flatMap(_ -> MemoryLimit.missing());
        if (missing.isPresent()) {
            System.err.println(missing.get());
            return Labs.NOT_RUN;
        }
        try (Scratch scratch = new Scratch()) {
            if (limit.isEmpty()) {
                measure(lbserver, scratch.directory());
            } else {
                try (MemoryLimit container = new MemoryLimit(Bytes.parse(limit.get()))) {
                    measure(container.around(lbserver, scratch.directory()), scratch.directory());
                }
            }
        }
        return 0;
    }

    private void measure(Path program, Path directory) throws IOException {
        try (ServerProcess server = EtcdApi.launchLongboat(program, directory, "0")
                        .awaited(Key.of("absent"), ServerProcess.START_MAX);
                EtcdKvClient client = new EtcdKvClient(server.port())) {
            QuietJob.loadSmall(client);
            System.out.println("| when | small calls | peak MiB | at the end | without mapped files |");
            System.out.println("| --- | ---: | ---: | ---: | ---: |");
            callFor(BEFORE_SECONDS, QUIET_PAUSE, server.port());
            print("before", server);
            burst(client, server.port());
            print("the burst", server);
            for (int minute = 1; minute <= minutes; minute++) {
                callFor(60, QUIET_PAUSE, server.port());
                print("minute " + minute, server);
            }
            server.stop();
        }
    }

    private void burst(EtcdKvClient writer, int port) {
        List<CompletableFuture<Void>> callers = IntStream.range(0, clients)
                .mapToObj(_ -> CompletableFuture.runAsync(
                        () -> callFor(seconds, Duration.ZERO, port),
                        Thread.ofPlatform().daemon().name("burst")::start))
                .toList();
        AgedKeys objects = AgedScene.OBJECTS.keys("/burst/", OBJECTS);
        AgedScene.OBJECTS.load(writer, objects, HISTORY_DAYS, _ -> {});
        requireRight(AgedJob.ALL_PAGES.run(writer, objects, 0));
        callers.forEach(CompletableFuture::join);
    }

    private void callFor(int length, Duration pause, int port) {
        try (EtcdKvClient client = new EtcdKvClient(port)) {
            long start = System.nanoTime();
            for (long round = 0; (System.nanoTime() - start) / 1e9 < length; round++) {
                for (QuietJob job : QuietExperiment.Layout.SERVER.jobs()) {
                    requireRight(job.run(client, round));
                    calls.increment();
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        }
    }

    private static void requireRight(boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException("the server gave a wrong response");
        }
    }

    private void print(String when, ServerProcess server) throws IOException {
        ResidentMemory memory = ResidentMemory.of(server.pid());
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | %d | %d | %d |%n",
                when,
                calls.sumThenReset(),
                memory.peakBytes() >> 20,
                memory.nowBytes() >> 20,
                ResidentMemory.anonymousBytes(server.pid()) >> 20);
        ResidentMemory.forgetPeak(server.pid());
    }
}
