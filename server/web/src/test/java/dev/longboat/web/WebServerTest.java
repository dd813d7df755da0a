package dev.longboat.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.proto.v1.SiteStatus;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the web reports the state of the server, and nothing else (W1, W2, W3). Method: a real
/// store and a real HTTP client.
final class WebServerTest {
    private static final Pattern NAME = Pattern.compile("^# TYPE (\\w+) ", Pattern.MULTILINE);

    private final OpenWeb web;

    WebServerTest(@TempDir Path directory) throws IOException {
        web = new OpenWeb(directory, Map.of(), 100 << 20, WebTimes.USUAL);
    }

    @AfterEach
    void stop() {
        web.close();
    }

    @Test
    void metrics_tellWhatTheStoreAndTheServicesHaveDone() throws Exception {
        web.store().put(Key.of("secret-key"), "secret-value".getBytes(UTF_8));
        web.statistics().sets().increment();
        HttpResponse<String> answer = web.get("/metrics");
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type").orElse("")).contains("version=0.0.4");
        assertThat(answer.body())
                .contains("longboat_operations_total{operation=\"set\"} 1.0")
                .contains("longboat_keys 1.0")
                .contains("longboat_revision 2.0")
                .contains("longboat_disk_free_bytes 1.2345678E7")
                .contains("longboat_budget_limit_bytes 1.048576E8")
                .containsPattern("longboat_journal_syncs_total [1-9]");
    }

    @Test
    @Tag("ci")
    void metrics_areForThoseWhoMayReadEverything_onceThereAreUsers() throws Exception {
        String token = web.login();
        assertThat(web.get("/metrics").statusCode()).isEqualTo(401);
        assertThat(web.get("/metrics").body()).doesNotContain("longboat_");
        assertThat(web.get("/health/ready").statusCode()).isEqualTo(200);
        assertThat(status(web.request("/metrics").header("Authorization", "Bearer " + token)))
                .isEqualTo(200);
        assertThat(status(web.request("/metrics").header("Authorization", "Bearer lbt_wrong")))
                .isEqualTo(401);
        assertThat(status(web.request("/health/ready").header("Authorization", "Bearer lbt_wrong")))
                .isEqualTo(200);
    }

    private int status(HttpRequest.Builder request) throws Exception {
        return web.send(request).statusCode();
    }

    /// Tests invariant W1.
    @Test
    void nothing_tellsOrChangesWhatIsStored() throws Exception {
        web.store().put(Key.of("secret-key"), "secret-value".getBytes(UTF_8));
        long revision = web.store().revision();
        for (String path :
                List.of("/", "/metrics", "/metrics/secret-key", "/secret-key", "/health", "/..%2f..%2fdata")) {
            HttpResponse<String> answer = web.get(path);
            assertThat(answer.body()).doesNotContain("secret");
            assertThat(answer.statusCode()).isEqualTo(path.equals("/metrics") ? 200 : 404);
        }
        assertThat(status(web.request("/metrics").POST(HttpRequest.BodyPublishers.ofString("x"))))
                .isEqualTo(405);
        assertThat(status(web.request("/metrics").header("Sec-Fetch-Site", "cross-site")))
                .isEqualTo(403);
        assertThat(web.store().revision()).isEqualTo(revision);
    }

    @Test
    void head_isAnsweredWithoutABody() throws Exception {
        HttpResponse<String> answer = web.send(web.request("/health/live").HEAD());
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEmpty();
    }

    /// Tests invariant W2.
    @Test
    @Tag("ci")
    void readiness_endsWhenTheServerBeginsToStop_andLifeDoesNot() throws Exception {
        assertThat(web.get("/health/ready").statusCode()).isEqualTo(200);
        web.health().stopping();
        assertThat(web.get("/health/ready").statusCode()).isEqualTo(503);
        assertThat(web.get("/health/ready").body()).isEqualTo("not ready: stopping\n");
        assertThat(web.get("/health/live").statusCode()).isEqualTo(200);
    }

    /// Tests invariant W2.
    @Test
    void readiness_endsWithTheStore() throws Exception {
        web.failure().complete(new IOException("the disk is gone"));
        assertThat(web.get("/health/ready").statusCode()).isEqualTo(503);
        assertThat(web.get("/health/ready").body()).isEqualTo("not ready: the store has failed\n");
    }

    @Test
    void calls_areTimedByMethodAndStatus() throws Exception {
        MethodDescriptor<byte[], byte[]> method = method("test.Echo/Call");
        Server echo = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .intercept(web.calls())
                .addService(ServerServiceDefinition.builder("test.Echo")
                        .addMethod(method, ServerCalls.asyncUnaryCall((request, answer) -> {
                            answer.onNext(request);
                            answer.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", echo.getPort())
                .usePlaintext()
                .build();
        try {
            for (int i = 0; i < 3; i++) {
                ClientCalls.blockingUnaryCall(channel, method, io.grpc.CallOptions.DEFAULT, new byte[] {1});
            }
        } finally {
            channel.shutdownNow();
            echo.shutdownNow().awaitTermination();
        }
        assertThat(web.get("/metrics").body())
                .contains("longboat_call_seconds_count{method=\"test.Echo/Call\",status=\"OK\"} 3")
                .contains("longboat_call_seconds_bucket{method=\"test.Echo/Call\",status=\"OK\",le=\"0.001\"}");
    }

    /// Without these calls, the metrics would improve whenever the server gets worse.
    @Test
    void callWhoseCallerGaveUp_isTimedToo() throws Exception {
        web.calls()
                .interceptCall(new UnansweredCall(), new Metadata(), (_, _) -> new ServerCall.Listener<>() {})
                .onCancel();
        assertThat(web.get("/metrics").body())
                .contains("longboat_call_seconds_count{method=\"test.Echo/Never\",status=\"CANCELLED\"} 1");
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        return MethodDescriptor.newBuilder(BYTES, BYTES)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
    }

    private static final class UnansweredCall extends ServerCall<byte[], byte[]> {
        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(byte[] message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return true;
        }

        @Override
        public MethodDescriptor<byte[], byte[]> getMethodDescriptor() {
            return method("test.Echo/Never");
        }
    }

    /// Tests invariants W1 and W2.
    @Test
    void site_thatIsCutOff_isReadyButNotHealthy() throws Exception {
        assertThat(web.get("/health/site").body()).isEqualTo("not healthy: this server is no site\n");
        SiteStatus.Builder status = SiteStatus.newBuilder().setName("secret").setVerdict("secret");
        web.site.status = status.setHealth(SiteStatus.Health.HEALTHY).build();
        assertThat(web.get("/health/site").statusCode()).isEqualTo(200);

        web.site.status = status.setHealth(SiteStatus.Health.CUT_OFF).build();
        assertThat(web.get("/health/site").statusCode()).isEqualTo(503);
        assertThat(web.get("/health/site").body()).isEqualTo("not healthy: cut off from the broker\n");
        assertThat(web.get("/health/ready").statusCode()).isEqualTo(200);
    }

    @Test
    void processorFigures_haveStandardNamesBesideTheirOthers() throws Exception {
        assertThat(web.get("/metrics").body())
                .contains("\nprocess_cpu_seconds_total ", "\nprocess_cpu_time_ns_total ")
                .contains("\nsystem_cpus ", "\nsystem_cpu_count ");
    }

    /// Tests invariant W3.
    @Test
    void everyFigure_isDescribed() throws Exception {
        String page = Files.readString(Path.of("../../docs/metrics.md"));
        Set<String> told = NAME.matcher(web.get("/metrics").body())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(told).hasSizeGreaterThan(20);
        assertThat(told.stream().filter(name -> !page.contains("`" + name + "`")))
                .isEmpty();
    }

    private static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };
}
