package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Starts servers of this build on the directories of every release, and asks them by `lbclient`.
final class RecordedServersTest {
    static Stream<Recording> secure() {
        return Recording.sampled("secure");
    }

    static Stream<Recording> clusters() {
        return Recording.sampled("cluster.*");
    }

    static Stream<Recording> etcd() {
        return Recording.sampled("etcd");
    }

    static Stream<Recording> sites() {
        return Recording.sampled("site.*");
    }

    @Test
    @Tag("ci")
    void server_onAKilledStoreOfTheOlderFormat_upgradesAndServesIt(@TempDir Path directory) throws IOException {
        Recording recording = new Recording(Recording.OLDER, "zstd");
        int port = Ports.free();
        try (Processes processes = new Processes(recording.unpack(directory))) {
            Processes.Result verified = processes.client(Map.of(), List.of(), "verify", "--data", directory + "/data");
            assertThat(verified.exitCode()).isZero();
            assertThat(verified.lines()).anyMatch(line -> line.contains("older format"));

            processes.launch("data", port);

            assertThat(processes.awaitReady("data")).contains("older format", "is upgraded");
            processes.checkReadsBack(recording, at(port));
        }
    }

    @Test
    @Tag("ci")
    void server_whosePortIsTaken_leavesAStoreOfTheOlderFormatAsItIs(@TempDir Path directory) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Processes processes =
                        new Processes(new Recording(Recording.OLDER, "embedded-ends").unpack(directory))) {
            processes.launch("data", Ports.free(), "--text-port", "" + taken.getLocalPort());

            assertThat(processes.awaitEnd("data")).contains("cannot listen");
            assertThat(StoreVerifier.isOlderFormat(directory.resolve("data"))).isTrue();
        }
    }

    /// The server has no TLS here, because the recorded authority ends after ten years.
    @ParameterizedTest
    @MethodSource("secure")
    @Tag("ci")
    void users_ofARelease_logInAndKeepTheirRights(Recording recording, @TempDir Path directory) throws IOException {
        int port = Ports.free();
        try (Processes processes = new Processes(recording.unpack(directory))) {
            processes.launch("data", port);
            processes.awaitReady("data");

            String token =
                    Files.readString(directory.resolve("secrets/web.token")).strip();
            Processes.Result web = processes.client(
                    Map.of("LB_ENDPOINT", "localhost:" + port, "LONGBOAT_TOKEN", token),
                    List.of("get prices/fig", "set prices/fig 0"),
                    "shell");
            assertThat(web.lines()).first().isEqualTo("3");
            assertThat(web.lines()).anyMatch(line -> line.contains("PERMISSION_DENIED"));

            String password = directory.resolve("secrets/root.password").toString();
            Processes.Result login =
                    processes.client(at(port), List.of(), "login", "root", "--password-file", password);
            assertThat(login.exitCode()).as("%s", login).isZero();
            processes.checkReadsBack(recording, at(port));
        }
    }

    @ParameterizedTest
    @MethodSource("secure")
    @Tag("ci")
    void authority_ofARelease_isReadAndSigns(Recording recording, @TempDir Path directory)
            throws IOException, GeneralSecurityException {
        Path tls = recording.unpack(directory).resolve("data/tls");
        Authority authority = Authority.find(tls).orElseThrow();
        PublicKey key = authority.own().certificate().getPublicKey();
        KeyedCertificate server = KeyedCertificate.read(tls.resolve("server.crt"), tls.resolve("server.key"));
        Instant recorded = Certificates.made(server.certificate());

        server.certificate().verify(key);
        authority.client("root", recorded).certificate().verify(key);
        assertThat(Certificates.fault(server.certificate(), "localhost", recorded))
                .isEmpty();
    }

    /// The nodes get other ports than they had, as nodes do that have moved.
    @ParameterizedTest
    @MethodSource("clusters")
    @Tag("ci")
    void nodes_ofARelease_formTheirCluster(Recording recording, @TempDir Path directory) throws IOException {
        List<Integer> ports = Ports.free(6);
        String nodes =
                "n1=127.0.0.1:%d,n2=127.0.0.1:%d,n3=127.0.0.1:%d".formatted(ports.get(3), ports.get(4), ports.get(5));
        Map<String, String> all = Map.of(
                "LB_ENDPOINT",
                "localhost:%d,localhost:%d,localhost:%d".formatted(ports.get(0), ports.get(1), ports.get(2)));
        try (Processes processes = new Processes(recording.unpack(directory))) {
            for (int node = 1; node <= 3; node++) {
                processes.launch("n" + node, ports.get(node - 1), "--node", "n" + node, "--cluster", nodes);
            }
            for (int node = 1; node <= 3; node++) {
                processes.awaitReady("n" + node);
            }
            await().atMost(Processes.PATIENCE)
                    .until(() -> processes
                                    .client(all, List.of(), "cluster", "status")
                                    .exitCode()
                            == 0);

            processes.checkReadsBack(recording, all);
            assertThat(processes.client(all, List.of(), "set", "later", "yes").exitCode())
                    .isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("etcd")
    @Tag("ci")
    void etcdStore_ofARelease_keepsItsCompactionItsHistoryAndItsUsers(Recording recording, @TempDir Path directory)
            throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(2);
        long compacted = Long.parseLong(ReadBack.of(recording)
                .answers()
                .getOrDefault("get compacted-at", List.of())
                .getFirst()
                .path("value")
                .asString());
        try (Processes processes = new Processes(recording.unpack(directory))) {
            processes.launch("data", ports.get(0), "--etcd-port", "" + ports.get(1));
            processes.awaitReady("data");

            processes.checkReadsBack(recording, at(ports.get(0)));
            assertThat(etcdRange(ports.get(1), compacted - 1)).contains("has been compacted");
            assertThat(etcdRange(ports.get(1), compacted)).contains("\"kvs\"");
        }
    }

    /// Reads the key `kept` through the JSON gateway.
    private static String etcdRange(int port, long revision) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v3/kv/range"))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(BodyPublishers.ofString("{\"key\": \"a2VwdA==\", \"revision\": " + revision + "}"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }

    /// No broker listens on the port that the site is given.
    @ParameterizedTest
    @MethodSource("sites")
    @Tag("ci")
    void site_ofARelease_keepsItsKeyItsPeersAndItsConflicts(Recording recording, @TempDir Path directory)
            throws IOException {
        List<Integer> ports = Ports.free(2);
        try (Processes processes = new Processes(recording.unpack(directory))) {
            processes.launch("data", ports.get(0), "--site", "bergen", "--mqtt", "mqtt://localhost:" + ports.get(1));
            processes.awaitReady("data");

            processes.checkReadsBack(recording, at(ports.get(0)));
        }
    }

    private static Map<String, String> at(int port) {
        return Map.of("LB_ENDPOINT", "localhost:" + port);
    }
}
