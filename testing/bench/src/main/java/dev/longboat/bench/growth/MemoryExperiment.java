package dev.longboat.bench.growth;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Progress;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import dev.longboat.rig.RandomStream;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how much memory a small server uses while values larger than that memory, and a long
/// range, pass through it. Confined to the main thread.
@Command(
        name = "memory",
        description = "Streams large values and a long range through a small server and looks at its memory.")
public final class MemoryExperiment implements Callable<Integer> {
    private static final int MIB = 1 << 20;
    private static final int PAIR_BYTES = 4096;
    private static final int WINDOW = 4096;

    @Option(names = "--heap", paramLabel = "SIZE", description = "The server's heap (default ${DEFAULT-VALUE}).")
    private String heap = "128m";

    @Option(names = "--direct", paramLabel = "SIZE", description = "Its buffers (default ${DEFAULT-VALUE}).")
    private String direct = "64m";

    @Option(names = "--memory", paramLabel = "SIZE", description = "Its caches (default ${DEFAULT-VALUE}).")
    private String memory = "32MiB";

    @Option(
            names = "--values",
            paramLabel = "MIB",
            split = ",",
            description = "Lengths of the values, in MiB (default 64,256,256).")
    private List<Integer> valuesMib = List.of(64, 256, 256);

    @Option(names = "--range", paramLabel = "MIB", description = "Length of the range (default ${DEFAULT-VALUE}).")
    private int rangeMib = 200;

    @Override
    public Integer call() throws Exception {
        try (Scratch scratch = new Scratch()) {
            ServerSettings settings = ServerSettings.below(scratch.directory())
                    .with("LB_HEAP", heap)
                    .with("LB_DIRECT", direct)
                    .arguments("--memory=" + memory);
            try (ServerProcess server = ServerProcess.start(settings, Key.of("none"))) {
                System.out.println("A server with " + settings.summary() + ". Resident memory in MiB:\n");
                System.out.println("| what | before | peak | after | time | MiB/s |");
                System.out.println("| --- | ---: | ---: | ---: | ---: | ---: |");
                for (int mib : valuesMib) {
                    largeValue(server, mib);
                }
                longRange(server);
                server.stop();
            }
        }
        return 0;
    }

    private static void largeValue(ServerProcess server, int mib) throws Exception {
        Key key = Key.of("memory/" + mib + "-MiB");
        long bytes = (long) mib * MIB;
        CRC32C sent = new CRC32C();
        CRC32C received = new CRC32C();
        try (LongboatClient client = LongboatClient.connect(server.endpoint());
                InputStream source = new CheckedInputStream(new RandomStream(bytes), sent);
                OutputStream sink = new CheckedOutputStream(OutputStream.nullOutputStream(), received)) {
            observe("set a value of " + mib + " MiB", server, mib, () -> {
                var _ = client.putStream(key, source, bytes, Progress.SILENT);
            });
            observe("get it", server, mib, () -> client.getStream(key, View.NEWEST, sink, Progress.SILENT));
        }
        if (sent.getValue() != received.getValue()) {
            throw new IllegalStateException("the value of " + mib + " MiB came back as another one");
        }
    }

    private void longRange(ServerProcess server) throws Exception {
        Dataset pairs = new Dataset("range/", (long) rangeMib * MIB / PAIR_BYTES, 32, PAIR_BYTES);
        observe("load " + rangeMib + " MiB of 4 KiB values", server, rangeMib, () -> store(pairs, server.endpoint()));
        AtomicLong read = new AtomicLong();
        try (Connection connection = server.connect("", 1)) {
            observe(
                    "read them as one range",
                    server,
                    rangeMib,
                    () -> connection.scan(pairs.prefix(), (_, _) -> read.incrementAndGet()));
        }
        if (read.get() != pairs.pairs()) {
            throw new IllegalStateException("the range gave " + read + " of " + pairs.pairs() + " pairs");
        }
    }

    /// Stores all pairs durably, through one session.
    private static void store(Dataset pairs, String endpoint) throws IOException {
        Deque<CompletableFuture<Answer>> underWay = new ArrayDeque<>();
        try (Connection connection = Door.SESSION.open(endpoint, WINDOW)) {
            for (long i = 0; i < pairs.pairs() || !underWay.isEmpty(); i++) {
                if (i < pairs.pairs()) {
                    underWay.add(connection.write(List.of(pairs.pair(i).change())));
                }
                if (i >= pairs.pairs() || underWay.size() == WINDOW) {
                    Answer answer = underWay.remove().join();
                    if (!(answer instanceof Answer.Done)) {
                        throw new IOException("a write is answered with " + answer);
                    }
                }
            }
        }
    }

    /// Something that is done to the server while its memory is observed.
    private interface Work {
        void run() throws Exception;
    }

    private static void observe(String what, ServerProcess server, int mib, Work work) throws Exception {
        ResidentMemory.forgetPeak(server.pid());
        ResidentMemory before = ResidentMemory.of(server.pid());
        long started = System.nanoTime();
        work.run();
        double seconds = (System.nanoTime() - started) / 1e9;
        ResidentMemory after = ResidentMemory.of(server.pid());
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d | %d | %.2f s | %.0f |%n",
                what,
                before.nowBytes() / MIB,
                after.peakBytes() / MIB,
                after.nowBytes() / MIB,
                seconds,
                mib / seconds);
    }
}
