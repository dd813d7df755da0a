package dev.longboat.bench.hostile.honest;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Copies keys from one session to another of the same client, each as soon as it is read. Confined
/// to one thread at a time.
final class Copier implements HonestActor {
    private static final int KEYS = 600;
    private static final int BYTES = 3_000;
    private static final int PATIENCE_SECONDS = 9;
    private static final int PAUSE_MILLIS = 1_000;
    private static final String PROMISE = "two sessions of one client do not hold each other up";

    private final TargetServer server;
    private final Complaints complaints;
    private final LongboatClient client;

    Copier(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
        this.client = LongboatClient.connect(server.endpoint());
        try (Session session = client.session()) {
            forAllKeys(i -> session.put(Key.of("copied/from/" + i), Value.wrap(new byte[BYTES])));
        }
    }

    /// Copies all keys once. A copy that takes too long is abandoned, and its sessions stay open,
    /// because closing them might never return.
    @Override
    public void act() throws InterruptedException {
        Session from = client.session();
        Session to = client.session();
        // The copy has a thread of its own, because it may block for ever.
        CompletableFuture<Void> copied =
                CompletableFuture.runAsync(() -> copy(from, to), task -> Thread.startVirtualThread(task));
        try {
            copied.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            from.close();
            to.close();
        } catch (TimeoutException _) {
            complaints.expectInTime(
                    server.hasEnded(), PROMISE, () -> KEYS + " keys were not copied within " + PATIENCE_SECONDS + " s");
        } catch (ExecutionException e) {
            complaints.expectInTime(server.hasEnded(), PROMISE, e::toString);
        }
        Thread.sleep(PAUSE_MILLIS);
    }

    private static void copy(Session from, Session to) {
        forAllKeys(i -> from.get(Key.of("copied/from/" + i))
                .thenCompose(pair ->
                        to.put(Key.of("copied/to/" + i), pair.orElseThrow().value())));
    }

    /// Begins a call for each key, and then waits for all.
    private static void forAllKeys(IntFunction<CompletableFuture<?>> call) {
        CompletableFuture.allOf(IntStream.range(0, KEYS).mapToObj(call).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    @Override
    public void close() {
        client.close();
    }
}
