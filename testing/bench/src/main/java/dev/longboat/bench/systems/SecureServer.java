package dev.longboat.bench.systems;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.bench.load.Workload;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.Grant;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Role;
import dev.longboat.rig.Child;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/// Our server with TLS. Its clients have a token whose role grants many ranges of keys, which
/// together hold all pairs. Holds no state.
final class SecureServer {
    private static final int RANGES = 100;

    private SecureServer() {}

    /// Starts the server in a directory. In a new one it first makes the user and the role.
    static Target start(Path directory, Workload workload) throws IOException {
        ServerSettings usual = ServerSettings.below(Files.createDirectories(directory));
        Path token = directory.resolve("token");
        if (Files.notExists(token)) {
            try (ServerProcess open = ServerProcess.start(usual)) {
                Files.writeString(
                        token, newToken(open.endpoint(), workload.dataset().prefix()));
                open.stop();
            }
        }
        ServerSettings settings = usual.arguments("--secure");
        int port = Ports.free();
        ServerProcess.Entry entry = (door, window) -> {
            ClientOptions options = ClientOptions.DEFAULTS
                    .withToken(Files.readString(token))
                    .withTrust(settings.data().resolve("tls/authority.crt"));
            return door.isEmpty()
                    ? LongboatConnection.calls("localhost:" + port, options)
                    : LongboatConnection.session("localhost:" + port, options, window);
        };
        Child child = new Child(settings.command(port), settings.environment(), settings.log());
        return new ServerProcess(child, settings.data(), port, 0, settings.summary(), entry)
                .awaited(Key.of(workload.dataset().key(0)), ServerProcess.START_MAX);
    }

    private static String newToken(String endpoint, String prefix) {
        String password = UUID.randomUUID().toString();
        String root;
        try (LongboatClient anybody = LongboatClient.connect(endpoint)) {
            anybody.access().putUser("root", Optional.of(password), Optional.of(List.of("root")));
            root = anybody.access().login("root", password, Duration.ZERO).token();
        }
        List<Grant> grants = IntStream.range(0, RANGES)
                .mapToObj(i -> new Grant(Grant.Right.WRITE, KeyRange.between(limit(prefix, i), limit(prefix, i + 1))))
                .toList();
        try (LongboatClient client = LongboatClient.connect(endpoint, ClientOptions.DEFAULTS.withToken(root))) {
            client.access().putRole(new Role("measured", grants));
            client.access().putUser("clients", Optional.empty(), Optional.of(List.of("measured")));
            return client.access()
                    .createToken(Optional.of("clients"), "", Duration.ZERO)
                    .token();
        }
    }

    /// Returns where a range begins. Keys go on with hexadecimal digits, so the last ends at `g`.
    private static String limit(String prefix, int range) {
        return prefix + (range == RANGES ? "g" : "%04x".formatted((range << 16) / RANGES));
    }
}
