package dev.longboat.bench.backup;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Value;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A server that takes a backup every second, unless its place is `off`. Confined to one thread.
record BackedUpServer(ServerProcess process, int httpPort, Path log) implements AutoCloseable {
    static final String FILLED = "filled/";
    static final int VALUE_BYTES = 4096;
    static final Duration TIMEOUT = Duration.ofMinutes(20);

    private static final Pattern AGE = Pattern.compile("\nlongboat_backup_age_seconds ([0-9.E-]+)");
    private static final int BATCH = 100;

    /// A batch is written again, because there may have been an election.
    private static final int FAILURES_MAX = 5;

    static BackedUpServer launch(Path directory, String place, String... options) throws IOException {
        int port = Ports.free();
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(
                List.of("--http-port=" + port, "--backup-to=" + place, "--found-from=" + place, "--backup-every=1s"));
        ServerSettings settings = ServerSettings.below(Files.createDirectories(directory));
        return new BackedUpServer(
                ServerProcess.launch(settings.arguments(words.toArray(String[]::new))), port, settings.log());
    }

    /// Writes so many bytes of values, two versions of each key.
    static void fill(LongboatClient client, long bytes) {
        Random random = new Random(bytes);
        long keys = Math.max(BATCH, bytes / VALUE_BYTES / 2);
        int failures = 0;
        for (long first = 0; first < bytes / VALUE_BYTES; ) {
            List<Operation.Put> puts = new ArrayList<>();
            for (long number = first; number < first + BATCH; number++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                puts.add(Operation.put(Key.of(FILLED + bytes + "/" + number % keys), Value.of(value)));
            }
            try {
                client.putAll(puts);
                first += BATCH;
                failures = 0;
            } catch (LongboatException e) {
                if (++failures == FAILURES_MAX) {
                    throw e;
                }
            }
        }
    }

    /// Waits until it serves reads.
    void awaitStart() throws IOException {
        var _ = process.awaited(Key.of("any"), TIMEOUT);
    }

    /// Returns the age of its last backup; infinite if it knows of none, or is still starting.
    double ageSeconds() throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://localhost:" + httpPort + "/metrics").toURL().openConnection();
        if (request.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
            request.disconnect();
            return Double.POSITIVE_INFINITY;
        }
        try (InputStream page = request.getInputStream()) {
            Matcher age = AGE.matcher(new String(page.readAllBytes(), StandardCharsets.UTF_8));
            return age.find() ? Double.parseDouble(age.group(1)) : Double.POSITIVE_INFINITY;
        }
    }

    /// Waits for a backup that has all that was written before this call, and returns the seconds.
    /// All nodes are asked, because only the sender knows at once.
    static double awaitBackup(List<BackedUpServer> nodes) throws IOException, InterruptedException {
        long began = System.nanoTime();
        for (double waited = 0; waited < TIMEOUT.toSeconds(); waited = (System.nanoTime() - began) / 1e9) {
            for (BackedUpServer node : nodes) {
                if (node.process.isAlive() && node.ageSeconds() < waited) {
                    return waited;
                }
            }
            Thread.sleep(500);
        }
        throw new IOException("no backup was taken:\n" + Files.readString(nodes.getFirst().log));
    }

    /// Returns the line, which begins with the time, in which it has last logged a backup.
    String lastBackupLine() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("is backed up"))
                .reduce("", (_, later) -> later);
    }

    @Override
    public void close() {
        process.close();
    }
}
