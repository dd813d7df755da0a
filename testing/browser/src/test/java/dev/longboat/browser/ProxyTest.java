package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Value;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.cli.LbClient;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Tool;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Two stores behind a real nginx with TLS. One port has the block of the guide, and another has
/// nginx's defaults.
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // The fields are set before all tests.
final class ProxyTest {
    private static final Path GUIDE = Path.of("../../docs/network.md");
    private static final String PASSWORD = "a long password";
    private static final OwnProgram LBCLIENT = new OwnProgram(LbClient.class);

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private Path directory;
    private int guidePort;
    private int defaultsPort;
    private String token;
    private LongboatClient production;
    private LongboatClient staging;
    private Browser browser;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        Browser.requireInstalled();
        directory = temporary;
        guidePort = Ports.reserve(1).getFirst();
        defaultsPort = Ports.reserve(1).getFirst();
        Files.writeString(directory.resolve("password"), PASSWORD);
        lbclient("cert", "ca", "--out=" + directory);
        lbclient("cert", "server", "localhost", "--ca=" + directory, "--out=" + directory);
        int etcdPort = Ports.reserve(1).getFirst();
        ConsoleServer first = server("production", String.valueOf(etcdPort));
        ConsoleServer second = server("staging", "off");
        started.push(Nginx.start(directory, blockOfGuide(first) + blockWithDefaults(first, second, etcdPort)));
        token = logIn(first);
        ClientOptions options =
                ClientOptions.DEFAULTS.deadline(HangTimeout.DURATION).withTrust(directory.resolve("authority.crt"));
        production = kept(LongboatClient.connect("localhost:" + guidePort, options.withToken(token)));
        staging = kept(second.client(logIn(second)));
        browser = kept(new Browser());
        browser.driver().executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T kept(T part) {
        started.push(part);
        return part;
    }

    private ConsoleServer server(String name, String etcdPort) throws IOException {
        return kept(new ConsoleServer(
                Files.createDirectory(directory.resolve(name)).resolve("data"),
                "--public-name=localhost",
                "--root-password-file=" + directory.resolve("password"),
                "--etcd-port=" + etcdPort));
    }

    private static String logIn(ConsoleServer server) {
        try (LongboatClient client =
                LongboatClient.connect(server.endpoint(), ClientOptions.DEFAULTS.deadline(HangTimeout.DURATION))) {
            return client.access().login("root", PASSWORD, Duration.ZERO).token();
        }
    }

    private static String http(ConsoleServer server) {
        return "127.0.0.1:" + URI.create(server.page()).getPort();
    }

    /// Changes only the addresses and the files.
    private String blockOfGuide(ConsoleServer server) throws IOException {
        String[] parts = Files.readString(GUIDE).split("```nginx\n", -1);
        assertThat(parts).hasSize(2);
        String block = parts[1].substring(0, parts[1].indexOf("```"));
        Map<String, String> ours = Map.of(
                "listen 443",
                "listen 127.0.0.1:" + guidePort,
                "server 127.0.0.1:50051",
                "server " + server.endpoint().replace("localhost", "127.0.0.1"),
                "127.0.0.1:8080",
                http(server),
                "/etc/nginx/tls/fullchain.pem",
                "server.crt",
                "/etc/nginx/tls/privkey.pem",
                "server.key");
        assertThat(block).contains(ours.keySet());
        for (Map.Entry<String, String> each : ours.entrySet()) {
            block = block.replace(each.getKey(), each.getValue());
        }
        return block;
    }

    /// With `Host` passed on, the stores' own ports do not tell their cookies apart.
    private String blockWithDefaults(ConsoleServer first, ConsoleServer second, int etcdPort) {
        return """
                server {
                    listen 127.0.0.1:%1$d ssl;
                    ssl_certificate server.crt;
                    ssl_certificate_key server.key;
                    location /plain/ { proxy_pass http://%2$s/; }
                    location /v3/ { proxy_pass http://127.0.0.1:%4$d; }
                    location / { proxy_pass http://%2$s; proxy_set_header Host $host; }
                    location /production/ { proxy_pass http://%2$s/; proxy_set_header Host $host; }
                    location /staging/ { proxy_pass http://%3$s/; proxy_set_header Host $host; }
                    location /broken/ { proxy_pass http://%2$s/; }
                    location /broken/api/ { return 404; }
                }
                """.formatted(defaultsPort, http(first), http(second), etcdPort);
    }

    /// Runs `lbclient` on a machine that trusts the proxy's CA.
    private String lbclient(String... arguments) throws IOException {
        return LBCLIENT.run(
                Map.of(
                        "HOME", directory.toString(),
                        "XDG_CONFIG_HOME", directory.toString(),
                        "LB_TIMEOUT", HangTimeout.TEXT,
                        "SSL_CERT_FILE", directory.resolve("authority.crt").toString()),
                List.of(arguments));
    }

    private List<String> curl(int port, String path, String... more) {
        Stream<String> usual = Stream.of(
                Installed.program("curl", "curl").toString(),
                "-sSN",
                "--noproxy",
                "*",
                "--cacert",
                directory.resolve("authority.crt").toString(),
                "-H",
                "Authorization: Bearer " + token,
                "https://localhost:" + port + path);
        return Stream.concat(usual, Stream.of(more)).toList();
    }

    private ConsolePage page(int port, String path) {
        return new ConsolePage(browser, "https://localhost:" + port + path);
    }

    @Test
    void guide_carriesLoginsWatchesAndLongValuesByGrpc() throws IOException {
        lbclient("login", "longboat://root@localhost:" + guidePort, "--password-file=" + directory.resolve("password"));
        try (Watch watch = production.watch(WatchQuery.prefix("grpc/"))) {
            lbclient("put", "grpc/1", "one");
            soon(() -> assertThat(watch.next().events())
                    .extracting(WatchEvent::key)
                    .containsExactly(Key.of("grpc/1")));
        }
        byte[] value = new byte[20 << 20];
        new Random(1).nextBytes(value);
        production.put(Key.of("long"), Value.wrap(value));
        assertThat(production.get("long").orElseThrow().value().bytes()).isEqualTo(value);
    }

    @Test
    void streamedReplies_arriveWhileTheyAreOpen() throws IOException {
        seesPut(curl(guidePort, "/longboat/api/v1/watch?prefix=s/"), "id: ", "herring");
        seesPut(curl(defaultsPort, "/plain/api/v1/watch?prefix=s/"), "id: ", "herring");
        seesPut(
                curl(defaultsPort, "/v3/watch", "-d", "{\"create_request\": {\"key\": \"cy8x\"}}"),
                "created",
                "aGVycmluZw==");
        assertThat(new Tool(curl(defaultsPort, "/plain/api/v1/export?prefix=s/")).run())
                .contains("herring")
                .hasLineCount(1);
    }

    private void seesPut(List<String> command, String beginning, String event) throws IOException {
        Path output = Files.createTempFile(directory, "watch", ".log");
        try (Child watch = new Child(command, Map.of(), output)) {
            soon(() -> assertThat(output).content().contains(beginning));
            production.put("s/1", "herring");
            soon(() -> assertThat(output).content().contains(event));
            assertThat(watch.isAlive()).isTrue();
        }
    }

    @Test
    void consolesOfOneHost_eachHaveTheirStoreAndTheirLogin() {
        production.put("name", "production");
        staging.put("name", "staging");
        ConsolePage root = page(defaultsPort, "/");
        ConsolePage first = page(defaultsPort, "/production/");
        ConsolePage second = page(defaultsPort, "/staging/");
        for (ConsolePage page : List.of(root, second, first)) {
            page.open("overview");
            page.signIn("root", PASSWORD);
        }

        second.open("browse?key=name");
        second.click("Edit");
        second.type("textarea.value", "edited");
        second.click("Save");
        second.sees(".receipt", "Saved");
        assertThat(staging.get("name").orElseThrow().value().text()).isEqualTo("edited");
        long before = staging.stat().revision();
        staging.put("news", "mackerel");
        second.open("watch?at=r" + before);
        second.sees("main", "mackerel");
        second.click("Sign out");
        second.sees("dialog.login", "/staging");

        for (ConsolePage page : List.of(root, first)) {
            page.open("browse?key=name");
            page.sees("pre.value", "production");
        }
    }

    @Test
    void pageThatTheProxyLacks_isNoMissingKey() {
        ConsolePage page = page(defaultsPort, "/broken/");
        page.open("browse?key=name");
        page.sees("main .failed", "check the proxy HTTP 404");
    }

    @Test
    void valueThatCannotBeEdited_saysWhy_andIsReplacedByAFile() throws IOException {
        ConsolePage page = page(guidePort, "/longboat/");
        production.put("odd", "one\r\ntwo\n");
        page.open("browse?key=odd");
        page.signIn("root", PASSWORD);
        page.sees(".pair .tools", "mixed line ends");
        byte[] value = new byte[2 << 20];
        new Random(2).nextBytes(value);
        Path file = Files.write(directory.resolve("value"), value);

        page.click("Replace by a file");
        page.choose(file);
        long lease = production.grant(Duration.ofHours(1)).id();
        production.put(Operation.put(Key.of("odd"), Value.wrap(new byte[] {(byte) 0xe9}))
                .living(Lifetime.ofLease(lease)));
        page.sees(".pair .tools", "not UTF-8");
        soon(() -> assertThat(page.texts("dialog button:enabled")).contains("Save"));
        page.click("Save");
        page.sees("dialog .refused", "Somebody has changed this");
        browser.picture("replace-by-file");
        page.click("Cancel");

        page.click("Replace by a file");
        page.choose(file);
        soon(() -> assertThat(page.texts("dialog button:enabled")).contains("Save"));
        page.click("Save");
        page.sees(".pair .tools", "too long to edit");
        assertThat(production.get("odd").orElseThrow().value().bytes()).isEqualTo(value);
        production.revoke(lease);
        page.sees(".pair .empty", "Deleted");
    }
}
