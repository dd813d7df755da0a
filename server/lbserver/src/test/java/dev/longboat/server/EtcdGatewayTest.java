package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.certs.Authority;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the etcd port speaks HTTP as etcd does, within its limits. Method: whole servers in this
/// process, and requests written by hand.
final class EtcdGatewayTest {
    private static final String PUT = "{\"key\":\"YQ==\",\"value\":\"Yg==\"}";
    private static final String GET = "{\"key\":\"YQ==\"}";

    @TempDir
    Path folder;

    private EtcdServers servers = new EtcdServers(Path.of(""));

    @BeforeEach
    void prepare() {
        servers = new EtcdServers(folder);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static Socket send(RunningServer server, String request) throws IOException {
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), EtcdServers.port(server));
        socket.setSoTimeout(HangTimeout.MILLIS);
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    /// Returns the whole response to a request, with its head.
    private static String ask(RunningServer server, String request) throws IOException {
        try (Socket socket = send(server, request)) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String request(String path, String headers, String body) {
        return "POST " + path + " HTTP/1.1\r\nHost: any-name\r\nConnection: close\r\n" + headers + "Content-Length: "
                + body.length() + "\r\n\r\n" + body;
    }

    private static String post(RunningServer server, String path, String body) throws IOException {
        return ask(server, request(path, "", body));
    }

    private static String get(RunningServer server, String path) throws IOException {
        return ask(server, "GET " + path + " HTTP/1.0\r\n\r\n");
    }

    private static String lineWith(BufferedReader in, String text) {
        return in.lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    @Test
    void callsAndPages_haveTheShapeOfEtcd() throws Exception {
        RunningServer server = servers.start(Map.of());

        assertThat(post(server, "/v3/kv/put", PUT)).startsWith("HTTP/1.1 200").contains("\"revision\":\"2\"");
        assertThat(post(server, "/v3beta/kv/range", "{\"key\":\"YQ==\",\"rangeEnd\":\"AA==\",\"limit\":1,\"new\":[1]}"))
                .endsWith("\"kvs\":[{\"key\":\"YQ==\",\"create_revision\":\"2\",\"mod_revision\":\"2\","
                        + "\"version\":\"1\",\"value\":\"Yg==\"}],\"count\":\"1\"}");
        assertThat(post(server, "/v3/kv/range", ""))
                .startsWith("HTTP/1.1 400")
                .endsWith("{\"error\":\"etcdserver: key is not provided\",\"code\":3,"
                        + "\"message\":\"etcdserver: key is not provided\"}");
        assertThat(post(server, "/v3/lease/grant", "{\"ID\":7,\"TTL\":\"600\"}"))
                .endsWith("\"ID\":\"7\",\"TTL\":\"600\"}");
        assertThat(post(server, "/v3/lease/keepalive", "{\"ID\":7} {\"ID\":8}"))
                .containsSubsequence("\"ID\":\"7\",\"TTL\":\"600\"}}\n", "\"ID\":\"8\"}}\n")
                .endsWith("0\r\n\r\n");
        assertThat(get(server, "/version")).endsWith("{\"etcdserver\":\"3.5.24\",\"etcdcluster\":\"3.5.0\"}");
        assertThat(get(server, "/health")).contains("{\"health\":\"true\"");
        assertThat(get(server, "/readyz?verbose")).endsWith("[+]linearizable_read ok\nok\n");
        assertThat(get(server, "/metrics"))
                .contains("etcd_server_has_leader 1", "longboat_keys 1.0")
                .contains("etcd_server_proposals_committed_total "
                        + server.store().revision() + "\n");
        assertThat(get(server, "/v2/keys")).startsWith("HTTP/1.1 404");
    }

    @Test
    @Tag("ci")
    void watch_goesOnAfterItsBody_andEndsWithAnErrorWhenTheServerStops() throws Exception {
        RunningServer server = servers.start(Map.of());
        try (Socket socket = send(server, request("/v3/watch", "", "{\"create_request\":" + GET + "}"))) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            assertThat(lineWith(in, "result")).endsWith("\"created\":true}}");

            server.store().put(Key.of("a"), new byte[500_000]);
            assertThat(lineWith(in, "result")).contains(Base64.getEncoder().encodeToString(new byte[500_000]));
            server.store().delete(Key.of("a"));
            assertThat(lineWith(in, "result")).contains("\"type\":\"DELETE\"");

            server.close();
            assertThat(lineWith(in, "error")).startsWith("{\"error\":{\"grpc_code\":14,\"http_code\":503,");
        }
    }

    @Test
    @Tag("ci")
    void foreignPagesAndBadRequests_areRefused_andChangeNothing() throws Exception {
        RunningServer server = servers.start(Map.of());

        assertThat(ask(server, request("/v3/kv/put", "Origin: http://any-name\r\n", PUT)))
                .startsWith("HTTP/1.1 403");
        assertThat(ask(server, request("/v3/kv/put", "a: b\r\n".repeat(101), PUT)))
                .contains("more than 100 headers");
        assertThat(post(server, "/v3/kv/put", "{\"key\":")).startsWith("HTTP/1.1 400");
        assertThat(post(server, "/v3/kv/txn", "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"valu\"}]}"))
                .startsWith("HTTP/1.1 400")
                .contains("valu");
        assertThat(post(server, "/v3/kv/txn", "{\"compare\":[" + "{},".repeat(100_000) + "{}]}"))
                .contains("request is too large");
        try (Socket socket = send(server, "POST /v3/kv/put HTTP/1.1\r\nContent-Length: 5000000\r\n\r\n")) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            assertThat(in.readLine()).startsWith("HTTP/1.1 400");
        }
        assertThat(server.store().revision()).isEqualTo(1);
    }

    @Test
    @Tag("ci")
    void withTls_aCertificateNamesAUserByGrpc_butNotThroughTheGateway() throws Exception {
        RunningServer server = servers.start(Map.of(Setting.SECURE, "true"));
        Authority authority = Authority.find(folder.resolve("data/tls")).orElseThrow();
        KeyedCertificate root = authority.client("root", Instant.now());
        RangeRequest range =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();

        assertThat(kv(server, trusting(authority).keyManager(root.key(), root.chain()))
                        .range(range)
                        .getCount())
                .isZero();
        assertThatThrownBy(() -> kv(server, trusting(authority)).range(range))
                .hasMessageEndingWith("user name is empty");
        JdkSslContext shown = (JdkSslContext)
                trusting(authority).keyManager(root.key(), root.chain()).build();
        URI base = URI.create(server.etcd().orElseThrow().url());
        try (HttpClient http =
                HttpClient.newBuilder().sslContext(shown.context()).build()) {
            HttpRequest call = HttpRequest.newBuilder(base.resolve("/v3/kv/range"))
                    .POST(HttpRequest.BodyPublishers.ofString(GET))
                    .build();
            assertThat(http.send(call, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("user name is empty");
            HttpRequest metrics =
                    HttpRequest.newBuilder(base.resolve("/metrics")).build();
            assertThat(http.send(metrics, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
        }
        assertThat(get(server, "/health")).contains("this port speaks TLS");
    }

    private static SslContextBuilder trusting(Authority authority) {
        return SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(authority.own().certificate());
    }

    private KVGrpc.KVBlockingStub kv(RunningServer server, SslContextBuilder tls) throws IOException {
        return KVGrpc.newBlockingStub(servers.connect(NettyChannelBuilder.forAddress(
                        "127.0.0.1", EtcdServers.port(server))
                .sslContext(GrpcSslContexts.configure(tls, SslProvider.JDK).build())));
    }

    @Test
    @Tag("ci")
    void raisedAlarms_refuseWritesOverARestart_untilTheyAreDisarmed() throws Exception {
        String alarm = "/v3/maintenance/alarm";
        String noSpace = "{\"action\":\"ACTIVATE\",\"memberID\":7,\"alarm\":\"NOSPACE\"}";
        try (RunningServer first = servers.start(Map.of())) {
            assertThat(post(first, alarm, noSpace)).contains("NOSPACE");
        }
        RunningServer server = servers.start(Map.of());

        assertThat(post(server, alarm, "{}")).endsWith("[{\"memberID\":\"7\",\"alarm\":\"NOSPACE\"}]}");
        assertThat(post(server, "/v3/kv/put", PUT)).contains("database space exceeded");
        assertThat(post(server, "/v3/kv/deleterange", GET)).startsWith("HTTP/1.1 200");
        assertThat(get(server, "/health")).contains("ALARM NOSPACE");
        assertThat(post(server, alarm, noSpace.replace("ACT", "DEACT"))).contains("NOSPACE");
        assertThat(post(server, "/v3/kv/put", PUT)).startsWith("HTTP/1.1 200");

        post(server, alarm, noSpace.replace("NOSPACE", "CORRUPT"));
        assertThat(post(server, "/v3/kv/deleterange", GET)).contains("corrupt cluster");
        assertThat(post(server, "/v3/kv/range", GET)).startsWith("HTTP/1.1 200");
        assertThat(get(server, "/readyz")).startsWith("HTTP/1.1 503");
    }

    @Test
    void callsThatWaitByDesign_areCountedButNotTimed() throws Exception {
        RunningServer server = servers.start(Map.of());

        post(server, "/v3/kv/put", PUT);
        post(server, "/v3/lock/lock", "{\"name\": \"YQ==\"}");
        post(server, "/v3/election/campaign", "{\"name\": \"Yg==\"}");

        assertThat(get(server, "/metrics"))
                .containsPattern("started_total\\{grpc_method=\"Lock\".* 1")
                .containsPattern("started_total\\{grpc_method=\"Campaign\".* 1")
                .containsPattern("handling_seconds.*\"Put\"")
                .doesNotContainPattern("handling_seconds.*\"(Lock|Campaign)\"");
    }

    @Test
    void metricsOfEtcd_countWhatHappened() throws Exception {
        RunningServer server = servers.start(Map.of(Setting.QUOTA, "1GiB", Setting.ETCD_VERSION, "3.6.5"));
        String put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} ";

        post(server, "/v3/kv/put", PUT);
        post(server, "/v3/kv/put", "{}");

        assertThat(get(server, "/metrics").lines())
                .contains(
                        "etcd_server_quota_backend_bytes 1073741824",
                        "etcd_cluster_version{cluster_version=\"3.6\"} 1",
                        "etcd_server_leader_changes_seen_total 1",
                        "etcd_server_is_learner 0",
                        "etcd_server_proposals_pending 0",
                        "etcd_network_client_grpc_received_bytes_total 6",
                        "grpc_server_started_total{" + put + 2,
                        "grpc_server_handled_total{grpc_code=\"OK\"," + put + 1,
                        "grpc_server_handled_total{grpc_code=\"InvalidArgument\"," + put + 1)
                .anyMatch(line -> line.matches("etcd_disk_wal_fsync_duration_seconds_count [1-9]"));
        assertThat(get(server, "/version")).contains("\"3.6.5\"", "\"3.6.0\"");
    }

    @Test
    @Tag("ci")
    void clientCertAuth_admitsEveryCertificate_andWithoutOneOnlyHealth() throws Exception {
        Authority authority = Authority.create("Operator", Instant.now());
        authority
                .server(List.of("127.0.0.1"), Instant.now())
                .write(folder.resolve("server.crt"), folder.resolve("server.key"));
        authority.own().write(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        RunningServer server = servers.start(Map.of(
                Setting.TLS_CERT,
                folder + "/server.crt",
                Setting.TLS_KEY,
                folder + "/server.key",
                Setting.TLS_CLIENT_CA,
                folder + "/ca.crt",
                Setting.TLS_CLIENT_CERT_AUTH,
                "true",
                Setting.HTTP_PORT,
                "0"));
        KeyedCertificate anna = authority.client("anna", Instant.now());
        String etcd = server.etcd().orElseThrow().url();
        String web =
                "https://127.0.0.1:" + server.web().orElseThrow().listening().port();

        assertThat(statuses(
                        trusting(authority).keyManager(anna.key(), anna.chain()), etcd + "/metrics", web + "/metrics"))
                .containsOnly(200);
        assertThat(statuses(trusting(authority), etcd + "/health", etcd + "/readyz", web + "/health/ready"))
                .containsOnly(200);
        assertThat(statuses(
                        trusting(authority),
                        etcd + "/metrics",
                        etcd + "/version",
                        etcd + "/v3/kv/range",
                        web + "/metrics",
                        web + "/"))
                .containsOnly(401);
        assertThatThrownBy(() -> kv(server, trusting(authority)).range(RangeRequest.getDefaultInstance()))
                .hasMessageStartingWith("UNAVAILABLE");
    }

    private static List<Integer> statuses(SslContextBuilder tls, String... urls) throws Exception {
        List<Integer> statuses = new ArrayList<>();
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(((JdkSslContext) tls.build()).context())
                .build()) {
            for (String url : urls) {
                statuses.add(http.send(
                                HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode());
            }
        }
        return statuses;
    }
}
