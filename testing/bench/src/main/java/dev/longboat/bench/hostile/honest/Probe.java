package dev.longboat.bench.hostile.honest;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.IntStream;

/// An honest client that makes the same call again and again, with a pause in between. Confined to
/// one thread at a time.
///
/// @param call makes the call, and complains if the answer is wrong or late
public record Probe(int pauseMillis, Runnable call, Runnable closing) implements HonestActor {
    /// The start of the keys of [#longList].
    public static final String LIST_PREFIX = "album/";

    private static final int LIST_VALUES = 3;
    private static final int LIST_VALUE_BYTES = 6_000_000;
    private static final int HTTP_MILLIS_MAX = 3_000;

    /// The length of a value that is too long for one message.
    private static final int LONG_BYTES = 9_000_000;

    /// Asks whether the server is alive, and waits as long as an orchestrator would.
    static Probe health(TargetServer server, Complaints complaints) {
        Runnable call = () -> {
            try {
                String _ = ask(server, "/health/live");
            } catch (IOException e) {
                boolean isExcused = !(e instanceof SocketTimeoutException) && server.hasEnded();
                complaints.expectInTime(isExcused, "a server that lives says so within 3 s", e::toString);
            }
        };
        return new Probe(200, call, () -> {});
    }

    /// Returns the answer of the port for metrics and health.
    ///
    /// @throws IOException when there is no good answer in time
    static String ask(TargetServer server, String path) throws IOException {
        var connection = URI.create("http://127.0.0.1:" + server.httpPort() + path)
                .toURL()
                .openConnection();
        connection.setConnectTimeout(HTTP_MILLIS_MAX);
        connection.setReadTimeout(HTTP_MILLIS_MAX);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// Reads a list of 18 MB through the basic interface, which sends it in one message.
    static Probe longList(TargetServer server, Complaints complaints) {
        ManagedChannel channel = server.openHonestChannel();
        KeyValueGrpc.KeyValueBlockingStub stub = KeyValueGrpc.newBlockingStub(channel);
        try (LongboatClient client = LongboatClient.connect(server.endpoint())) {
            IntStream.range(0, LIST_VALUES).forEach(i -> put(client, LIST_PREFIX + i, LIST_VALUE_BYTES));
        }
        GetPrefixRequest all =
                GetPrefixRequest.newBuilder().setPrefix(LIST_PREFIX).build();
        Runnable call = () -> {
            try {
                int found = stub.withDeadlineAfter(Duration.ofSeconds(8))
                        .getPrefix(all)
                        .getPairsCount();
                complaints.expect(found == LIST_VALUES, "a long list is whole", () -> found + " of " + LIST_VALUES);
            } catch (StatusRuntimeException e) {
                complaints.expectInTime(server.hasEnded(), "a list of 18 MB comes within 8 s", e::toString);
            }
        };
        return new Probe(500, call, channel::shutdownNow);
    }

    /// Stores a long value, never writes it again, and keeps reading it.
    static Probe oldValue(TargetServer server, Complaints complaints) {
        String promise = "the newest value of a key can be read, however old it is";
        LongboatClient client = LongboatClient.connectBriefly(server.endpoint(), ClientOptions.DEFAULTS);
        put(client, "archive/film", LONG_BYTES);
        Runnable call = answered(server, complaints, promise, () -> {
            int found = client.get("archive/film")
                    .map(pair -> pair.value().bytes().length)
                    .orElse(0);
            complaints.expect(found == LONG_BYTES, promise, () -> found + " of " + LONG_BYTES + " bytes");
        });
        return new Probe(1_000, call, client::close);
    }

    /// Writes a long value, with the deadlines and retries of the official client.
    static Probe largeUpload(TargetServer server, Complaints complaints) {
        LongboatClient client = LongboatClient.connectBriefly(server.endpoint(), ClientOptions.DEFAULTS);
        Runnable upload = () -> put(client, "publisher/issue", LONG_BYTES);
        return new Probe(1_000, answered(server, complaints, "an upload of 9 MB is taken", upload), client::close);
    }

    /// Connects, makes one call and disconnects, as a command line does. The server may turn it
    /// away, but must not leave it waiting.
    static Probe newConnection(TargetServer server, Complaints complaints) {
        Runnable call = () -> {
            try (LongboatClient client = LongboatClient.connectBriefly(server.endpoint(), PairChecker.ONCE)) {
                var _ = client.get("newcomer");
            } catch (LongboatException.DeadlineExceeded e) {
                complaints.expectInTime(server.hasEnded(), "a new client is served or rejected in 5 s", e::toString);
            } catch (LongboatException _) {
                // The server has turned this client away and said why.
            }
        };
        return new Probe(300, call, () -> {});
    }

    private static void put(LongboatClient client, String key, int bytes) {
        var _ = client.put(Key.of(key), Value.wrap(new byte[bytes]));
    }

    private static Runnable answered(TargetServer server, Complaints complaints, String promise, Runnable call) {
        return () -> {
            try {
                call.run();
            } catch (LongboatException e) {
                complaints.expectAnswer(server.hasEnded(), promise, e);
            }
        };
    }

    @Override
    public void act() throws InterruptedException {
        call.run();
        Thread.sleep(pauseMillis);
    }

    @Override
    public void verify() {
        call.run();
    }

    @Override
    public void close() {
        closing.run();
    }
}
