package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// Writes new keys to a cluster, one after the other, and remembers those that were acknowledged.
/// Some have a time to live, which releases store differently. Safe for concurrent use. Lifetime:
/// has a thread until it is closed, and borrows the client.
final class UpgradeLoad implements AutoCloseable {

    private static final long PAUSE_MILLIS = 20;

    private final String prefix;
    private final List<LongboatException> failures = new CopyOnWriteArrayList<>();
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> writing;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    UpgradeLoad(LongboatClient client) {
        this(client, "load/");
    }

    UpgradeLoad(LongboatClient client, String prefix) {
        this.prefix = prefix;
        this.writing = CompletableFuture.runAsync(
                () -> write(client), work -> Thread.ofPlatform().daemon().start(work));
    }

    private void write(LongboatClient client) {
        for (int i = 0; !closed.isDone(); i++) {
            String value = (i + " ").repeat(i % 20 == 0 ? 500 : 1);
            Lifetime lifetime = i % 10 == 0 ? Lifetime.of(Duration.ofHours(1)) : Lifetime.UNLIMITED;
            Instant begun = Instant.now();
            try {
                client.put(Operation.put(prefix + i, value).living(lifetime));
                acknowledged.put(prefix + i, value);
            } catch (LongboatException e) {
                // The write may or may not have happened, so nothing is expected of its key.
                failures.add(e);
            }
            Duration took = Duration.between(begun, Instant.now());
            if (took.toSeconds() > 0) {
                System.out.println("the write at " + begun + " took " + took.toMillis() + " ms");
            }
            closed.copy()
                    .completeOnTimeout(null, PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    int count() {
        return acknowledged.size();
    }

    List<LongboatException> failures() {
        return List.copyOf(failures);
    }

    /// Waits until further writes have been acknowledged.
    void awaitProgress() {
        int wanted = acknowledged.size() + 50;
        await().atMost(Processes.PATIENCE).until(() -> acknowledged.size() >= wanted);
    }

    /// Fails unless a client reads every write that has been acknowledged so far.
    void checkAt(LongboatClient client) {
        Map<String, String> missing = new HashMap<>(acknowledged);
        try (RangeCursor cursor = client.prefix(prefix)) {
            cursor.forEachRemaining(
                    pair -> missing.remove(pair.key().text(), pair.value().text()));
        }
        assertThat(missing.keySet())
                .as("lost of %d writes", acknowledged.size())
                .isEmpty();
    }

    @Override
    public void close() {
        closed.complete(null);
        writing.join();
    }
}
