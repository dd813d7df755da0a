package dev.longboat.bench.hostile.honest;

import dev.longboat.api.Condition;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Relay;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Holds a lock by a lease until its connection is cut. It must learn that it has lost the lock
/// before another client can get it. Confined to one thread at a time.
final class LockHolder implements HonestActor {
    private static final Duration TTL = Duration.ofSeconds(6);

    /// Options with such a short deadline that the attempts to renew the lease fail before it ends,
    /// so that the client has to watch the time itself.
    private static final ClientOptions HASTY = ClientOptions.DEFAULTS.deadline(Duration.ofMillis(3_500));

    private static final int LOST_SECONDS_MAX = 20;

    /// How much time a busy machine may add between the end of a wait and the next instruction.
    private static final double FREE_SECONDS = 0.25;

    private static final int PAUSE_MILLIS = 20;

    private final TargetServer server;
    private final Complaints complaints;
    private int number;

    LockHolder(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
    }

    @Override
    public void act() throws IOException, InterruptedException {
        String lock = "lock/" + number++;
        try (Relay proxy = Relay.to(server.process().port());
                LongboatClient other = LongboatClient.connect(server.endpoint());
                LongboatClient holder = LongboatClient.connectBriefly(proxy.endpoint(), HASTY)) {
            KeptLease lease = holder.keepLease(TTL);
            var _ = holder.put(Operation.put(lock, "holder").living(lease.lifetime()));
            CompletableFuture<Long> lost = lease.lost().thenApply(_ -> System.nanoTime());
            proxy.silence();
            awaitAbsence(other, lock);
            long free = System.nanoTime();
            double seconds = (lost.get(LOST_SECONDS_MAX, TimeUnit.SECONDS) - free) / 1e9;
            complaints.expectInTime(
                    seconds < FREE_SECONDS,
                    "who loses a lease knows it before anybody else gets what it stood for",
                    () -> String.format("two held one lock for %.2f s", seconds));
        } catch (LongboatException e) {
            complaints.expectAnswer(server.hasEnded(), "a lease can be had and used", e);
        } catch (ExecutionException | TimeoutException e) {
            complaints.expectInTime(false, "who loses a lease learns it", e::toString);
        }
    }

    private static void awaitAbsence(LongboatClient other, String lock) throws InterruptedException {
        Transaction take = Transaction.when(Condition.on(lock).isAbsent()).then(Operation.put(lock, "other"));
        while (!other.commit(take).succeeded()) {
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
