package dev.longboat.bench.systems;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.bench.load.Workload;
import dev.longboat.client.AccessCalls;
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
import java.util.stream.IntStream;

/// Our server with everything that protects it: TLS, and clients with the token of a user whose
/// role grants many ranges of keys, which together hold all pairs. Holds no state.
final class SecureServer {
    private static final int RANGES = 100;
    private static final int PARTS = 1 << 16;
    private static final String PASSWORD = "only for measurements";
    private static final List<String> ROLES = List.of("measured");

    private SecureServer() {}

    /// Starts the server in a directory. In a new one it first makes the user and the role.
    static Target start(Path directory, Workload workload) throws IOException {
        Key first = Key.of(workload.dataset().key(0));
        ServerSettings settings = ServerSettings.below(Files.createDirectories(directory));
        Path token = directory.resolve("token");
        if (Files.notExists(token)) {
            try (ServerProcess open = ServerProcess.start(settings, first)) {
                Files.writeString(
                        token, makeToken(open.endpoint(), workload.dataset().prefix()));
                open.stop();
            }
        }
        int port = Ports.free();
        Child child = new Child(settings.arguments("--secure").command(port), settings.environment(), settings.log());
        return new ServerProcess(child, settings.data(), port, 0, "--secure", (door, window) -> {
                    ClientOptions options = ClientOptions.DEFAULTS
                            .withToken(Files.readString(token))
                            .withTrust(settings.data().resolve("tls/authority.crt"));
                    String endpoint = "localhost:" + port;
                    return door.isEmpty()
                            ? LongboatConnection.calls(endpoint, options)
                            : LongboatConnection.session(endpoint, options, window);
                })
                .awaited(first, ServerProcess.START_MAX);
    }

    private static String makeToken(String endpoint, String prefix) {
        String root;
        try (LongboatClient anybody = LongboatClient.connect(endpoint)) {
            anybody.access().putUser("root", Optional.of(PASSWORD), Optional.of(List.of("root")));
            root = anybody.access().login("root", PASSWORD, Duration.ZERO).token();
        }
        try (LongboatClient client = LongboatClient.connect(endpoint, ClientOptions.DEFAULTS.withToken(root))) {
            AccessCalls access = client.access();
            List<Grant> grants = IntStream.range(0, RANGES)
                    .mapToObj(i ->
                            new Grant(Grant.Right.WRITE, KeyRange.between(limit(prefix, i), limit(prefix, i + 1))))
                    .toList();
            access.putRole(new Role(ROLES.getFirst(), grants));
            access.putUser("clients", Optional.empty(), Optional.of(ROLES));
            return access.createToken(Optional.of("clients"), "", Duration.ZERO).token();
        }
    }

    /// Returns where a range begins. The one after the last range lies above every digit.
    private static String limit(String prefix, int range) {
        return prefix + (range == RANGES ? "g" : "%04x".formatted(range * PARTS / RANGES));
    }
}
