package dev.longboat.dist;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Multiplexing;
import dev.longboat.client.Session;
import dev.longboat.console.ConsoleSites;
import dev.longboat.server.node.EtcdTraining;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// The calls with which `scripts/preload` trains a server on a temporary store. Java records which
/// classes they need, so they resemble those of ordinary programs. Confined to the main thread.
public final class Training {
    private static final int FOLDER_KEYS = 100;
    private static final int ROUNDS = 20;
    private static final int NODES = 3;

    /// Values of the last length lie in the journal, and the others in their rows.
    private static final int[] VALUE_BYTES = {20, 100, 600, 2000};

    private Training() {}

    /// Writes pairs, and then makes all common calls.
    ///
    /// @param arguments the server's port, its etcd port, the console's URL, and the number of
    ///     pairs. With `free-ports` and a file, it only writes the ports for a cluster there
    public static void main(String[] arguments) throws IOException {
        if (arguments[0].equals("free-ports")) {
            Files.writeString(Path.of(arguments[1]), freePorts(NODES) + "\n");
            return;
        }
        String endpoint = "127.0.0.1:" + arguments[0];
        int pairs = Integer.parseInt(arguments[3]);
        try (LongboatClient multiplexed =
                        LongboatClient.connect(endpoint, ClientOptions.DEFAULTS, Multiplexing.ALWAYS);
                LongboatClient unary = LongboatClient.connect(endpoint, ClientOptions.DEFAULTS, Multiplexing.NEVER);
                EtcdTraining etcd = new EtcdTraining(
                        Grpc.newChannelBuilder("127.0.0.1:" + arguments[1], InsecureChannelCredentials.create())
                                .maxInboundMessageSize(Integer.MAX_VALUE)
                                .build())) {
            fill(multiplexed, pairs);
            etcd.listPages("pairs");
            for (int round = 0; round < ROUNDS; round++) {
                call(round % 2 == 0 ? multiplexed : unary, round);
                etcd.call(round, value(round));
            }
        }
        for (String path : ConsoleSites.firstPaths(1)) {
            try (InputStream page =
                    URI.create(arguments[2]).resolve(path).toURL().openStream()) {
                var _ = page.readAllBytes();
            }
        }
    }

    /// Keeps each port until the others are found, so that they differ.
    private static String freePorts(int count) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort() + (count > 1 ? " " + freePorts(count - 1) : "");
        }
    }

    private static void fill(LongboatClient client, int pairs) {
        try (Session session = client.session()) {
            IntStream.range(0, pairs)
                    .mapToObj(i -> session.put(key(i), Value.wrap(value(i))))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void call(LongboatClient client, int round) {
        client.put(key(round), Value.wrap(value(round)));
        var _ = client.get(key(round));
        var _ = client.get(key(round * 37));
        if (round % 5 == 0) {
            var _ = client.prefix(folder(round)).stream().count();
            client.increment("counter", 1);
            client.delete(key(round));
        }
    }

    private static String folder(int number) {
        return "pairs/" + number / FOLDER_KEYS + "/";
    }

    private static Key key(int number) {
        return Key.of(folder(number) + number);
    }

    private static byte[] value(int number) {
        return new byte[VALUE_BYTES[number / 2 % VALUE_BYTES.length]];
    }
}
