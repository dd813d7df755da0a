package dev.longboat.labs.hostile.honest;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.labs.hostile.target.TargetServer;

/// Writes a value that is too long for one message, again and again, with the deadlines and retries
/// of the official client. Confined to one thread at a time.
final class LargeValueWriter implements HonestActor {
    private static final Key ISSUE = Key.of("publisher/issue");
    private static final int BYTES = 9_000_000;
    private static final int PAUSE_MILLIS = 1_000;

    private final TargetServer server;
    private final Complaints complaints;
    private final LongboatClient client;

    LargeValueWriter(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
        this.client = LongboatClient.connectBriefly(server.endpoint(), ClientOptions.DEFAULTS);
    }

    @Override
    public void act() throws InterruptedException {
        verify();
        Thread.sleep(PAUSE_MILLIS);
    }

    @Override
    public void verify() {
        try {
            var _ = client.put(ISSUE, Value.wrap(new byte[BYTES]));
        } catch (LongboatException e) {
            complaints.expectAnswer(server.hasEnded(), "an upload of 9 MB is taken", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
