package dev.longboat.bench.hostile.honest;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.bench.hostile.actor.BegunCall;
import dev.longboat.bench.hostile.actor.Opening;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.client.LongboatClient;
import io.grpc.ManagedChannel;
import java.io.IOException;

/// Begins to read a long value, gives up, and checks that the server has counted the call: an
/// outage must not improve the server's metrics. Confined to one thread at a time.
final class CancellingReader implements HonestActor {
    private static final String KEY = "quitter/film";
    private static final int CALLS = 20;
    private static final int PAUSE_MILLIS = 1_000;

    private final TargetServer server;
    private final Complaints complaints;
    private final ManagedChannel channel;

    CancellingReader(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
        this.channel = server.openHonestChannel();
        try (LongboatClient client = LongboatClient.connect(server.endpoint())) {
            var _ = client.put(Key.of(KEY), Value.wrap(new byte[4 << 20]));
        }
    }

    @Override
    public void act() throws IOException, InterruptedException {
        double before = counted();
        for (int i = 0; i < CALLS; i++) {
            BegunCall call = BegunCall.begin(channel, Opening.value(KEY).taking(1));
            call.awaitAnswer();
            call.cancel();
        }
        Thread.sleep(PAUSE_MILLIS);
        double after = counted();
        complaints.expectInTime(
                after - before >= CALLS,
                "calls that were given up are in the histogram",
                () -> Math.round(after - before) + " of " + CALLS);
    }

    /// Returns how many streams of values have ended, whatever their status.
    private double counted() throws IOException {
        return Probe.ask(server, "/metrics")
                .lines()
                .filter(line -> line.startsWith("longboat_call_seconds_count") && line.contains("/GetStream\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
