package dev.longboat.releases;

import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLClassLoader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lists everything that programs may rely on in the build on the class path. The gate runs it on
/// the present build, and `scripts/record-interfaces` on a release. Confined to one thread.
final class Interfaces {
    /// The packages whose public types are offered to users.
    private static final List<String> PACKAGES =
            List.of("api", "engine", "client", "concurrent", "backup", "quorum", "lz4", "zstd", "junit", "schedule");

    /// Further types that the manual tells users to name.
    private static final List<String> TYPES = List.of("peers.Plan", "peers.Entrance", "peers.MemberOptions");

    private static final List<String> PAGES =
            List.of("/", "/metrics", "/health/live", "/health/ready", "/health/site", "/api/v1/openapi.yaml");
    private static final int NOT_FOUND = 404;

    private final Build build = Build.present();
    private final Facts client = new Facts();
    private final Facts http = new Facts();
    private final Facts metrics = new Facts();

    private Interfaces() {}

    /// Writes the lists into a new directory.
    ///
    /// @param arguments the checkout of the build, the new directory, an empty one to work in, and
    ///     the one with the release's programs
    public static void main(String[] arguments) throws Exception {
        Path checkout = Path.of(arguments[0]);
        Path directory = Files.createDirectory(Path.of(arguments[1]));
        write(directory, Map.of("java", java(Build.present()), "proto", Protos.of(Build.present())));
        write(directory, Map.of("commands", Commands.of(Build.present(), checkout)));
        Path scratch = Path.of(arguments[2]);
        write(directory, ofRunningServers(scratch));
        write(directory, Map.of("programs", Programs.run(Build.present(), Path.of(arguments[3]), scratch)));
    }

    private static void write(Path directory, Map<String, Facts> lists) throws IOException {
        for (Map.Entry<String, Facts> list : lists.entrySet()) {
            Files.writeString(
                    directory.resolve(list.getKey() + ".txt"), list.getValue().toString());
        }
    }

    /// Returns the signatures of the types that a build offers, and of those that these expose.
    static Facts java(Build build) throws IOException {
        List<String> types = new ArrayList<>();
        for (String name : PACKAGES) {
            types.addAll(build.types("dev.longboat." + name));
        }
        TYPES.forEach(name -> types.add("dev.longboat." + name));
        try (URLClassLoader loader = build.openLoader()) {
            return JavaApi.of(loader, types);
        }
    }

    /// Returns the lists `lbclient`, `http` and `metrics`, which only running servers show: a
    /// single one, one with the etcd API and scheduled backups, and one that is both a cluster's
    /// only node and a site.
    static Map<String, Facts> ofRunningServers(Path scratch) throws IOException, InterruptedException {
        Interfaces found = new Interfaces();
        found.observe(scratch, "single");
        found.observe(scratch, "etcd", "--etcd-port=" + Ports.free(), "--backup-to=repository");
        try (ServerSocket silentBroker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            found.observe(
                    scratch,
                    "replicated",
                    "--node=n1",
                    "--cluster=n1=127.0.0.1:" + Ports.free(),
                    "--site=lima",
                    "--mqtt=mqtt://127.0.0.1:" + silentBroker.getLocalPort());
        }
        return Map.of("lbclient", found.client, "http", found.http, "metrics", found.metrics);
    }

    private void observe(Path scratch, String kind, String... options) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(scratch.resolve(kind));
        Files.writeString(directory.resolve("password"), "a password for a test\n");
        Files.writeString(directory.resolve("app.env"), "HOST=db\nPORT=5432\n");
        Optional<ServerUnderTest> started = ServerUnderTest.start(build, directory, options);
        if (started.isEmpty()) {
            return;
        }
        try (ServerUnderTest server = started.get()) {
            // Metrics of calls appear with the first call, and need a login once there are users.
            ClientScript.run(client, build, directory, server.port(), script(kind));
            if (kind.equals("single")) {
                askForHealth(server);
            } else if (kind.equals("replicated")) {
                awaitOtherSite(server);
            }
            for (String path : PAGES) {
                addPage(path, server.get(path));
            }
            if (!kind.equals("etcd")) {
                ClientScript.run(client, build, directory, server.port(), script(kind + "-later"));
            }
        }
    }

    /// Makes the call of the Java client that `lbclient health` does not need, so that it has its
    /// metrics.
    private static void askForHealth(ServerUnderTest server) {
        try (LongboatClient java = LongboatClient.connect("127.0.0.1:" + server.port())) {
            var _ = java.cluster().health();
        } catch (NoSuchMethodError _) {
            // A release before 1.3.0 has no such call.
        }
    }

    /// Gives up after a minute, and leaves it to the comparison to name what is missing.
    private static void awaitOtherSite(ServerUnderTest server) throws IOException, InterruptedException {
        for (int i = 0; i < 600 && !server.get("/metrics").body().contains("\"oslo\""); i++) {
            // A site takes a moment to notice that the script has added another.
            Thread.sleep(100);
        }
    }

    private void addPage(String path, HttpResponse<String> answer) {
        if (answer.statusCode() == NOT_FOUND) {
            return;
        }
        http.add("GET " + path, "exists");
        if (path.equals("/metrics")) {
            Metrics.add(metrics, answer.body());
        } else if (path.endsWith("openapi.yaml")) {
            OpenApi.add(http, answer.body());
        }
    }

    private static String script(String name) throws IOException {
        try (InputStream text = Interfaces.class.getResourceAsStream("/lbclient/" + name + ".txt")) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
