package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Principal;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.listen.FreePorts;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.WebPort;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts servers as an orchestrator does: from files, behind other names and addresses, and with
/// health checks from the first moment.
@Tag("ci")
final class ContainerTest {
    private static final long PROCESS = ProcessHandle.current().pid();

    /// Addresses of the loopback that only this class of this process uses, so any port is free.
    private static final String HOST = host(70);

    private static final String OTHER_HOST = host(140);
    private static final String SECRET = "q0Jx3m8Zr5Vt1yBn7Ke2Lw9Hs4Dg6Fa0Pc8Uo3Ii5Ny=\n";
    private static final String PASSWORD = "correct horse ";

    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final List<CompletableFuture<Optional<RunningNode>>> nodes = new ArrayList<>();

    @TempDir
    Path folder;

    private static String host(int network) {
        return "127." + (network + (PROCESS >> 16)) + "." + (PROCESS >> 8 & 0xff) + "." + (PROCESS & 0xff);
    }

    @AfterEach
    void stop() {
        stop.complete(null);
        nodes.forEach(node -> node.join().ifPresent(RunningNode::close));
    }

    /// @param options pairs of a setting's key and its value
    private ServerConfig config(String directory, String... options) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        List<String> all =
                new ArrayList<>(List.of("data", folder.resolve(directory).toString(), "listen", HOST));
        all.addAll(List.of("port", "0", "http-port", "0", "memory", "32MiB", "ballast", "0"));
        all.addAll(List.of(options));
        for (int at = 0; at < all.size(); at += 2) {
            Setting setting = Setting.ofKey(all.get(at)).orElseThrow();
            given.put(setting, new Given(all.get(at + 1), setting.option()));
        }
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }

    private CompletableFuture<Optional<RunningNode>> begin(ServerConfig config) {
        nodes.add(CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return RunningNode.start(config, "test", stop);
                    } catch (ConfigException | IOException e) {
                        throw new IllegalStateException(e);
                    }
                },
                work -> Thread.ofPlatform().start(work)));
        return nodes.getLast();
    }

    private String file(String name, String text) throws IOException {
        Path next = Files.writeString(folder.resolve(name + ".new"), text);
        return Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE)
                .toString();
    }

    /// Returns a certificate's file, which has a `.key` beside it, from the CA in `ca.crt`.
    private String ownCertificate() throws IOException {
        Authority authority = Authority.create("test", Instant.now());
        authority.own().write(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        authority.server(List.of(HOST), Instant.now()).write(folder.resolve("own"), folder.resolve("own.key"));
        return folder.resolve("own").toString();
    }

    private static SocketFactory anyTls() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private static String ask(SocketFactory sockets, int port, String path, String headers) throws IOException {
        try (Socket socket = sockets.createSocket(HOST, port)) {
            socket.setSoTimeout(HangTimeout.MILLIS);
            String request = "GET " + path + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static void awaitAnswer(SocketFactory sockets, int port, String path, String... parts) {
        Awaitility.await()
                .atMost(HangTimeout.DURATION)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() ->
                        assertThat(ask(sockets, port, path, "Host: probe")).contains(parts));
    }

    private static void logIn(int port, ClientOptions options, String password) {
        try (LongboatClient client =
                LongboatClient.connect(HOST + ":" + port, options.deadline(HangTimeout.DURATION))) {
            assertThatThrownBy(() -> client.get("key")).isInstanceOf(LongboatException.NotPermitted.class);
            assertThat(client.access().login("root", password, Duration.ZERO).token())
                    .isNotEmpty();
        }
    }

    @Test
    void nodeWaitsForItsOwnName_andFindsAPeerThatComesBackAtAnotherAddress() throws IOException {
        SocketFactory plain = SocketFactory.getDefault();
        Path hosts = Path.of(file("hosts", ""));
        String list = "--cluster=n1=db1:7101,n2=db2:7102";
        String[] second = {"--node=n2", list, "--listen=" + HOST, "--http-port=8102", "--ballast=0"};
        try (ServerChild n1 = ServerChild.launchWithHosts(
                hosts,
                folder.resolve("n1"),
                "--node=n1",
                list,
                "--listen=" + HOST,
                "--http-port=8101",
                "--ballast=0")) {
            awaitAnswer(plain, 8101, "/health/ready", " 503 ", "n1 waits for its address: db1 is neither");
            assertThat(ask(plain, 8101, "/health/live", "Host: probe")).contains(" 200 ");

            file("hosts", HOST + " db1\n");
            awaitAnswer(plain, 8101, "/health/ready", " 503 ", "n1 waits for n2 at db2:7102");
            assertThat(n1.log()).contains("the name db1 leads to the loopback of this machine, but db2 does not");

            for (String address : List.of(HOST, OTHER_HOST)) {
                file("hosts", HOST + " db1\n" + address + " db2\n");
                try (ServerChild _ = ServerChild.launchWithHosts(hosts, folder.resolve("n2"), second)) {
                    awaitAnswer(plain, 8102, "/health/ready", " 200 ");
                }
            }
        }
    }

    @Test
    void nodesWithOwnCertificates_areLiveWhileTheyWait_andReadyOnlyWithRoot() throws Exception {
        String own = ownCertificate();
        List<String> shared = List.of(
                "cluster",
                "n1=" + HOST + ":7111,n2=" + HOST + ":7112",
                "cluster-secret-file",
                file("secret", SECRET),
                "root-password-file",
                file("password", PASSWORD + "\r\n"),
                "tls-cert",
                own,
                "tls-key",
                own + ".key");
        var n2 = begin(
                config("n2", with(shared, "node", "n2", "http-port", "8112", "client-address", "db2.example:30002")));
        awaitAnswer(anyTls(), 8112, "/health/ready", " 503 ", "n2 waits for n1");
        var _ = begin(config("n1", with(shared, "node", "n1")));

        Awaitility.await().atMost(HangTimeout.DURATION).until(() -> {
            assertThat(ask(anyTls(), 8112, "/health/live", "Host: probe")).contains(" 200 ");
            return ask(anyTls(), 8112, "/health/ready", "Host: probe").contains(" 200 ");
        });

        RunningNode node = n2.join().orElseThrow();
        logIn(node.server().listening().port(), TestClients.OPTIONS.withTrust(folder.resolve("ca.crt")), PASSWORD);
        assertThat(node.member().here().getClientAddress()).isEqualTo("db2.example:30002");
        assertThat(node.generatedPassword()).isNotDone();
    }

    @Test
    void clusterWithoutPasswordFile_getsARandomPassword_atItsFirstNode() throws Exception {
        List<String> shared = List.of(
                "cluster",
                "n1=" + HOST + ":7121,n2=" + HOST + ":7122",
                "cluster-secret-file",
                file("secret", SECRET),
                "secure",
                "true");
        var n1 = begin(config("n1", with(shared, "node", "n1", "http-port", "8121")));
        awaitAnswer(anyTls(), 8121, "/health/live", " 200 ");
        var n2 = begin(config("n2", with(shared, "node", "n2")));

        RunningNode first = n1.join().orElseThrow();
        String password = first.generatedPassword().join();

        awaitAnswer(anyTls(), 8121, "/health/ready", " 200 ");
        assertThat(n2.join().orElseThrow().generatedPassword()).isNotDone();
        ClientOptions options = TestClients.OPTIONS.withTrust(folder.resolve("n2/tls/authority.crt"));
        logIn(first.server().listening().port(), options, password);
    }

    private static String[] with(List<String> shared, String... more) {
        List<String> all = new ArrayList<>(shared);
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    @Test
    void singleServer_takesRootsPasswordOnce_andItsPublicNamesAtEachStart() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), PASSWORD + "\r\n", StandardCharsets.UTF_16);
        List<String> shared = List.of("secure", "true", "root-password-file", password.toString());
        try (RunningServer server = RunningServer.start(config("data", with(shared)), "test")) {
            assertThat(server.protection().password()).isEmpty();
        }
        Files.writeString(password, "another password");

        try (RunningServer server = RunningServer.start(
                config("data", with(shared, "public-name", "DB.example, *.db.svc,127.0.0.77")), "test")) {
            assertThat(Certificates.hosts(
                            server.protection().tls().orElseThrow().certificate()))
                    .contains("db.example", "*.db.svc", "127.0.0.77");
            ClientOptions options = TestClients.OPTIONS.withTrust(folder.resolve("data/tls/authority.crt"));
            logIn(server.listening().port(), options, PASSWORD);
        }
    }

    @Test
    void publicName_opensMetricsAndTheConsole_toAProxy() throws Exception {
        try (RunningServer server =
                RunningServer.start(config("data", "public-name", "db.example,longboat", "insecure", "true"), "test")) {
            int port = server.web().orElseThrow().listening().port();
            SocketFactory plain = SocketFactory.getDefault();

            assertThat(ask(plain, port, "/metrics", "Host: longboat:8080")).startsWith("HTTP/1.1 200 ");
            assertThat(ask(plain, port, "/api/v1/status", "Host: " + HOST + "\r\nOrigin: https://db.example"))
                    .startsWith("HTTP/1.1 200 ");
            assertThat(ask(plain, port, "/metrics", "Host: other")).contains(" 403 ", "--public-name other");
        }
    }

    @Test
    void publicName_needsUsers_whichThenCannotBeTurnedOff() throws Exception {
        assertThatThrownBy(() -> RunningServer.start(config("data", "public-name", "db.example"), "test"))
                .hasMessageContaining("other machines can reach db.example, and there are no users");
        RunningServer.start(config("data", "root-password-file", file("password", "correct horse")), "test")
                .close();

        try (RunningServer server = RunningServer.start(config("data", "public-name", "db.example"), "test")) {
            Access access = server.protection().access();
            Principal root =
                    access.by(new CertifiedUser("root", Long.MAX_VALUE)).principal();
            assertThatThrownBy(() -> access.accounts().suspend(root)).hasMessageContaining("always requires a login");
        }
    }

    @Test
    void idleConnections_keepNoProbeOut_whileThereIsNoStore() throws Exception {
        ServerConfig config = config("data");
        Listening listening = Listening.of(config);
        List<Socket> idle = new ArrayList<>();
        try (FreePorts _ = listening.free();
                WebPort web = new WebPort(config, listening)) {
            web.waitsFor(() -> "the store is being opened");
            int port = web.listen().orElseThrow().port();
            while (idle.size() < 100) {
                idle.add(new Socket(HOST, port));
            }

            assertThat(ask(SocketFactory.getDefault(), port, "/health/ready?full", "Host: probe"))
                    .contains(" 503 ", "not ready: the store is being opened");
            assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void clusterThatWouldHaveNoUsers_isRefusedBeforeItIsFounded() throws Exception {
        String own = ownCertificate();
        ServerConfig config = config(
                "n1",
                "node",
                "n1",
                "cluster",
                "n1=" + HOST + ":7131",
                "listen",
                "0.0.0.0",
                "tls-cert",
                own,
                "tls-key",
                own + ".key");

        assertThatThrownBy(() -> RunningNode.start(config, "test", stop)).hasMessageContaining("--root-password-file");

        assertThat(folder.resolve("n1")).doesNotExist();
    }

    private void assertRefused(String message, String... options) {
        assertThatThrownBy(() -> ConfigCheck.run(config("data", options)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void settingsThatCannotWork_areRefusedWithAdvice() throws IOException {
        List<String> node = List.of("node", "n1", "cluster", "n1=" + HOST + ":7141");
        String weak = file("weak", "hunter2\n");

        assertRefused("head -c 32 /dev/urandom", with(node, "secure", "true", "cluster-secret-file", weak));
        assertRefused(
                "more than 4096", with(node, "secure", "true", "cluster-secret-file", file("long", "x".repeat(5000))));
        assertRefused("needs TLS", with(node, "cluster-secret-file", weak));
        assertRefused("needs --node and --cluster", "secure", "true", "cluster-secret-file", weak);
        assertRefused(
                "needs --node with a name", "secure", "true", "cluster-secret-file", weak, "join", HOST + ":7141");
        assertRefused("8 to 1024 bytes", "root-password-file", weak);
        assertRefused("one line", "root-password-file", file("two", "hunter2 hunter2\nhunter2 hunter2\n"));
        assertRefused("missing", "root-password-file", folder.resolve("missing").toString());
        assertRefused("without scheme and port", "public-name", "https://db.example");
        assertRefused("not a host with a port", with(node, "peer-listen", "7001"));
        assertRefused("no address at which clients", with(node, "client-address", "0.0.0.0:1"));
    }
}
