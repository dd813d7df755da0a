package dev.longboat.bench.crash;

import dev.longboat.api.Key;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.View;
import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.RandomStream;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/// Demands everything at once from a server with little memory: while its clients work, it is asked
/// for all its contents in several ranges. It may return them, refuse clearly and continue, or end
/// because it has no memory. It must not stay alive without serving. Immutable.
public record MemoryPressure() implements Fault {
    /// The exit codes of a server without memory. It ends with 3 when its heap or its buffers are
    /// full (docs/server.md). The virtual machine itself ends with 1, or aborts with
    /// 134, when the system gives it no memory.
    private static final Set<Integer> OUT_OF_MEMORY = Set.of(3, 1, 134);

    private static final int SCANS = 3;
    private static final Duration SCAN_MAX = Duration.ofMinutes(2);
    private static final Duration END_MAX = Duration.ofSeconds(30);

    @Override
    public String strike(ServerProcess server, Random random, Findings findings)
            throws IOException, InterruptedException {
        if (!serves(server, findings)) {
            OptionalInt end = server.awaitEnd(END_MAX);
            findings.tally()
                    .compared(
                            end.isPresent() && OUT_OF_MEMORY.contains(end.getAsInt()),
                            () -> "a server with little memory "
                                    + (end.isPresent() ? "ended with " + end.getAsInt() : "neither serves nor ends"));
            end.ifPresent(code -> findings.count("servers that ended with " + code, 1));
            return "out of memory";
        }
        findings.count("servers that served to the end", 1);
        if (random.nextBoolean()) {
            server.stop();
        } else {
            server.kill();
        }
        return "served everything";
    }

    @Override
    public Subject subject() {
        return new Subject(true, "all");
    }

    @Override
    public ClientMix mix(int client) {
        return ClientMix.usual(client).large(4, 30, 24_000_000);
    }

    /// Checks that a server takes and returns a value that is larger than all its memory.
    public static void streamLargeValue(Volume volume, Tally tally) throws IOException {
        long bytes = 256 << 20;
        CRC32C sent = new CRC32C();
        CRC32C received = new CRC32C();
        ServerSettings small = volume.settings()
                .with("LB_HEAP", "128m")
                .with("LB_DIRECT", "64m")
                .arguments("--memory=32MiB");
        try (ServerProcess server = ServerProcess.start(small);
                LongboatClient client = LongboatClient.connect(server.endpoint());
                InputStream source = new CheckedInputStream(new RandomStream(bytes), sent);
                OutputStream sink = new CheckedOutputStream(OutputStream.nullOutputStream(), received)) {
            var _ = client.putStream(Key.of("large"), source, bytes, Progress.SILENT);
            var _ = client.getStream(Key.of("large"), View.NEWEST, sink, Progress.SILENT);
        }
        tally.compared(sent.getValue() == received.getValue(), () -> "a value of 256 MiB came back as another one");
    }

    private static boolean serves(ServerProcess server, Findings findings) {
        try (LongboatClient client =
                LongboatClient.connect(server.endpoint(), LongboatConnection.ONCE.deadline(SCAN_MAX))) {
            server.awaitRead();
            List<RangeCursor> cursors = new ArrayList<>();
            for (int i = 0; i < SCANS; i++) {
                cursors.add(client.prefix("lab/"));
            }
            for (RangeCursor cursor : cursors) {
                try (cursor) {
                    cursor.forEachRemaining(_ -> {});
                }
            }
            return true;
        } catch (LongboatException.ResourceExhausted _) {
            findings.count("ranges refused for want of memory", 1);
            return true;
        } catch (LongboatException | IOException _) {
            return false;
        }
    }
}
