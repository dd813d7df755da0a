package dev.longboat.labs.hostile.honest;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.labs.hostile.target.TargetServer;

/// Stores a value that is too long for one message, never writes it again, and keeps reading it.
/// Confined to one thread at a time.
final class OldValueReader implements HonestActor {
    private static final Key FILM = Key.of("archive/film");
    private static final int BYTES = 9_000_000;
    private static final int PAUSE_MILLIS = 1_000;

    private final TargetServer server;
    private final Complaints complaints;
    private final LongboatClient client;

    OldValueReader(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
        this.client = LongboatClient.connectBriefly(server.endpoint(), ClientOptions.DEFAULTS);
        var _ = client.put(FILM, Value.wrap(new byte[BYTES]));
    }

    @Override
    public void act() throws InterruptedException {
        verify();
        Thread.sleep(PAUSE_MILLIS);
    }

    @Override
    public void verify() {
        String promise = "the newest value of a key can be read, however old it is";
        try {
            int found =
                    client.get(FILM).map(pair -> pair.value().bytes().length).orElse(0);
            complaints.expect(found == BYTES, promise, () -> found + " of " + BYTES + " bytes");
        } catch (LongboatException e) {
            complaints.expectAnswer(server.hasEnded(), promise, e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
