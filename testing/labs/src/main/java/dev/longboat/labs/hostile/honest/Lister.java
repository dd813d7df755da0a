package dev.longboat.labs.hostile.honest;

import com.google.protobuf.ByteString;
import dev.longboat.labs.hostile.target.OpenChannel;
import dev.longboat.labs.hostile.target.TargetServer;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.keyvalue.SetRequest;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;

/// Reads a list of 18 MB through the basic interface, which sends a whole answer in one message.
/// Confined to one thread at a time.
public final class Lister implements HonestActor {
    /// The start of the keys in the list.
    public static final String PREFIX = "album/";

    private static final int PICTURES = 3;
    private static final int PICTURE_BYTES = 6_000_000;
    private static final int PATIENCE_SECONDS = 8;
    private static final int PAUSE_MILLIS = 500;

    private final TargetServer server;
    private final Complaints complaints;
    private final ManagedChannel channel;
    private final KeyValueGrpc.KeyValueBlockingStub stub;

    Lister(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
        this.channel = OpenChannel.honest(server);
        this.stub = KeyValueGrpc.newBlockingStub(channel);
        for (int i = 0; i < PICTURES; i++) {
            var _ = stub.set(SetRequest.newBuilder()
                    .setKey(PREFIX + i)
                    .setValue(ByteString.copyFrom(new byte[PICTURE_BYTES]))
                    .build());
        }
    }

    @Override
    public void act() throws InterruptedException {
        verify();
        Thread.sleep(PAUSE_MILLIS);
    }

    @Override
    public void verify() {
        GetPrefixRequest album = GetPrefixRequest.newBuilder().setPrefix(PREFIX).build();
        try {
            int found = stub.withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .getPrefix(album)
                    .getPairsCount();
            complaints.expect(
                    found == PICTURES, "lists of the basic interface are whole", () -> found + " of " + PICTURES);
        } catch (StatusRuntimeException e) {
            complaints.expectInTime(
                    server.hasEnded(), "a list of 18 MB comes within 8 s", () -> String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
