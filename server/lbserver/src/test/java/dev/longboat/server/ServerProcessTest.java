package dev.longboat.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.client.Session;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.GetRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.keyvalue.SetRequest;
import dev.longboat.proto.keyvalue.StatRequest;
import dev.longboat.proto.keyvalue.StatResponse;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the program works as its users see it. It starts, serves every service, stops, survives
/// kills, and refuses what it must. Method: servers in processes of their own, the Java client, and
/// the stubs of the basic interface.
final class ServerProcessTest {
    @TempDir
    private Path directory = Path.of("");

    /// Tests invariants V3 and V5.
    @Test
    @Tag("ci")
    void server_saysWhereItIs_serves_andStopsWithStatusZero() throws IOException {
        try (ServerChild server = ServerChild.start(data())) {
            assertThat(server.screen().getFirst()).startsWith("Longboat ");
            assertThat(server.screen())
                    .anyMatch(line -> line.contains("127.0.0.1:" + server.port()))
                    .anyMatch(line -> line.contains(data().toString()))
                    .anyMatch(line -> line.contains("holds       0 keys at revision 1"))
                    .anyMatch(line -> line.contains("bin/lbclient --port " + server.port() + " get greeting"));
            try (LongboatClient client = TestClients.connect(server.endpoint())) {
                client.put("greeting", "hello");
                assertThat(client.get("greeting").orElseThrow().value().text()).isEqualTo("hello");
                assertThat(client.stat().keys()).isEqualTo(1);
            }
            server.terminate();
            assertThat(server.exitStatus()).isZero();
            assertThat(server.log()).contains("SIGTERM: stopping").contains("everything acknowledged is on disk");
        }
        try (ServerChild server = ServerChild.start(data(), "--log-format=json")) {
            assertThat(server.screen()).anyMatch(line -> line.contains("holds       1 key at revision 2"));
            server.terminate();
            assertThat(server.exitStatus()).isZero();
            assertThat(server.log().lines()).isNotEmpty().allMatch(line -> line.startsWith("{"));
        }
    }

    @Test
    @Tag("ci")
    void server_whoseLockIsRemoved_failsEvenIfItIsStoppedAtOnce() throws IOException {
        try (ServerChild server = ServerChild.start(data())) {
            Files.delete(data().resolve("LOCK"));
            server.terminate();
            assertThat(server.exitStatus()).isEqualTo(ExitCode.STORE_FAILED.status());
            assertThat(server.log()).contains("LOCK was removed").doesNotContain("everything acknowledged is on disk");
        }
    }

    @Test
    @Tag("long")
    void compression_shortensWhatIsStored_andIsNeededToReadIt() throws IOException {
        for (String compression : new String[] {"lz4", "zstd"}) {
            Path data = directory.resolve(compression);
            byte[] value = "a line that comes again and again\n".repeat(100_000).getBytes(US_ASCII);
            try (ServerChild server = ServerChild.start(data, "--compression=" + compression);
                    LongboatClient client = TestClients.connect(server.endpoint())) {
                client.put("small", "again and again ".repeat(100));
                KeyVersion written = client.putStream(
                        Key.of("large"), new ByteArrayInputStream(value), value.length, Progress.SILENT);
                assertThat(written.valueBytes()).isEqualTo(value.length);
                assertThat(client.stat().diskBytes()).isLessThan(value.length / 3);
                assertThat(server.log()).doesNotContain("WARNING");
                server.terminate();
                assertThat(server.exitStatus()).isZero();
            }
            try (ServerChild server = ServerChild.start(data);
                    LongboatClient client = TestClients.connect(server.endpoint())) {
                assertThat(client.get("small").orElseThrow().value().text()).isEqualTo("again and again ".repeat(100));
                ByteArrayOutputStream large = new ByteArrayOutputStream();
                assertThat(client.getStream(Key.of("large"), View.NEWEST, large, Progress.SILENT))
                        .isPresent();
                assertThat(large.toByteArray()).isEqualTo(value);
            }
            try (ServerChild server = ServerChild.start(ServerChild.Machine.without(compression), data);
                    LongboatClient client = TestClients.connect(server.endpoint())) {
                assertThatThrownBy(() -> client.get("small"))
                        .isInstanceOfSatisfying(
                                LongboatException.class,
                                e -> assertThat(e.reason()).isEqualTo("COMPRESSION_MISSING"))
                        .hasMessageContaining("add dev.longboat:longboat-" + compression);
                client.put("small", "new");
                assertThat(client.get("small").orElseThrow().value().text()).isEqualTo("new");
            }
        }
    }

    @Test
    @Tag("ci")
    void compressionThatIsNotThere_endsTheStart_andNothingIsMade() throws IOException {
        ServerChild.Machine without = ServerChild.Machine.without("zstd");
        try (ServerChild server = ServerChild.launch(without, data(), "--compression=zstd")) {
            assertThat(server.exitStatus()).isEqualTo(ExitCode.USAGE.status());
            assertThat(server.log())
                    .contains("there is no compression zstd: the class path has lz4; add dev.longboat:longboat-zstd")
                    .contains("(--compression)");
        }
        assertThat(data()).doesNotExist();
    }

    @Test
    @Tag("long")
    void retention_staysAsItIs_untilAnotherOneIsGiven() throws IOException {
        String kept = "the newest 100 versions of a key are kept";
        try (ServerChild server = ServerChild.start(data(), "--retention=newest-100")) {
            assertThat(server.screen()).anyMatch(line -> line.contains(kept));
        }
        try (ServerChild server = ServerChild.start(data())) {
            assertThat(server.screen()).anyMatch(line -> line.contains(kept));
        }
    }

    @Test
    @Tag("long")
    void leases_areRefused_beforeTheyFillASmallHeap() throws IOException {
        IntFunction<Transaction> leases = round -> Transaction.of(IntStream.range(0, 128)
                .mapToObj(i -> Operation.put(round + "/" + i, "v").living(Lifetime.of(Duration.ofDays(1))))
                .toArray(Operation[]::new));
        try (ServerChild server = ServerChild.start(ServerChild.Machine.of("64m", "64m", "unlimited"), data());
                LongboatClient client = TestClients.connect(server.endpoint())) {
            assertThatThrownBy(() -> IntStream.range(0, 300).mapToObj(leases).forEach(client::commit))
                    .isInstanceOfSatisfying(
                            LongboatException.class, e -> assertThat(e.reason()).isEqualTo("TOO_MANY_LEASES"));
            assertThat(client.stat().settings().leasesMax()).isBetween(30_000L, 32_768L);
            client.put("greeting", "hello");
        }
    }

    @Test
    @Tag("ci")
    void valueThatRotsAfterAStop_costsNoOtherKey_andDoesNotFillTheLog() throws IOException {
        try (ServerChild server = ServerChild.start(data());
                LongboatClient client = TestClients.connect(server.endpoint())) {
            client.put("rotten", "apple".repeat(1000));
            client.put("sound", "pear");
            server.terminate();
            assertThat(server.exitStatus()).isZero();
        }
        Path segment = data().resolve("journal/00000001.seg");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, ISO_8859_1).indexOf("apple")] ^= 1;
        Files.write(segment, bytes);
        try (ServerChild server = ServerChild.start(data());
                LongboatClient client = TestClients.connect(server.endpoint())) {
            for (int i = 0; i < 100; i++) {
                assertThatThrownBy(() -> client.get("rotten")).isInstanceOf(LongboatException.ServerFault.class);
            }
            assertThat(client.get("sound").orElseThrow().value().text()).isEqualTo("pear");
            server.terminate();
            assertThat(server.exitStatus()).isZero();
            assertThat(server.log().lines().filter(line -> line.contains("CorruptionException")))
                    .hasSizeBetween(1, 10);
        }
    }

    @Test
    @Tag("ci")
    void http_showsTheConsole_metricsAndHealth_andCanBeOff() throws Exception {
        try (ServerChild server = ServerChild.start(data())) {
            assertThat(server.screen()).noneMatch(line -> line.contains("http://"));
        }
        try (ServerChild server = ServerChild.start(data(), "--http-port=0");
                HttpClient http = HttpClient.newHttpClient();
                LongboatClient client = TestClients.connect(server.endpoint())) {
            URI console = httpAddress(server);
            client.put("greeting", "hello");
            assertThat(fetch(http, console).body()).contains("<title>Longboat</title>");
            assertThat(fetch(http, console.resolve("/metrics")).body())
                    .contains("longboat_operations_total{operation=\"set\"} 1.0")
                    .contains("longboat_call_seconds_count{method=\"longboat.v1.Longboat/Set\",status=\"OK\"} 1");
            assertThat(fetch(http, console.resolve("/health/ready")).statusCode())
                    .isEqualTo(200);
            server.terminate();
            assertThat(server.exitStatus()).isZero();
        }
    }

    private static HttpResponse<String> fetch(HttpClient http, URI uri) throws Exception {
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    /// Nobody has chosen a port, so none that is taken may keep a server from starting.
    @Test
    @Tag("long")
    void console_isOnTheUsualPort_orTheNextFreeOne() throws Exception {
        try (ServerChild first = ServerChild.start(data(), "--http-port=auto");
                ServerChild second = ServerChild.start(directory.resolve("other"), "--http-port=auto");
                HttpClient http = HttpClient.newHttpClient()) {
            URI one = httpAddress(first);
            URI other = httpAddress(second);
            assertThat(one.getPort()).isGreaterThanOrEqualTo(8080).isNotEqualTo(other.getPort());
            assertThat(fetch(http, one.resolve("/health/live")).statusCode()).isEqualTo(200);
            assertThat(fetch(http, other.resolve("/health/live")).statusCode()).isEqualTo(200);
            String taken = String.valueOf(one.getPort());
            try (ServerChild third = ServerChild.launch(directory.resolve("third"), "--http-port=" + taken)) {
                assertThat(third.exitStatus()).isEqualTo(ExitCode.CANNOT_LISTEN.status());
                assertThat(third.log()).contains("HTTP port " + taken);
            }
        }
    }

    @Test
    @Tag("long")
    void halfARequest_takesHealthFromNobody() throws Exception {
        try (ServerChild server = ServerChild.start(data(), "--http-port=0");
                HttpClient http = HttpClient.newHttpClient()) {
            URI ready = httpAddress(server).resolve("/health/ready");
            try (Socket silent = new Socket(ready.getHost(), ready.getPort());
                    Socket alike = new Socket(ready.getHost(), ready.getPort())) {
                for (Socket half : new Socket[] {silent, alike}) {
                    half.getOutputStream().write("GET /metrics HTTP/1.1\r\nHost: x\r\n".getBytes(UTF_8));
                }
                assertThat(fetch(http, ready).statusCode()).isEqualTo(200);
            }
        }
    }

    /// Returns the address at which the server says that it answers HTTP.
    private static URI httpAddress(ServerChild server) {
        String told = server.screen().stream()
                .filter(line -> line.contains("http://"))
                .findFirst()
                .orElseThrow();
        return URI.create(told.replaceFirst(".*(http://\\S+).*", "$1"));
    }

    /// After 10,000 sets, SIGKILL and a restart, every pair is there.
    @Test
    @Tag("long")
    void basicInterface_findsEveryAcknowledgedSet_afterAKill() throws IOException {
        int count = 10_000;
        try (ServerChild server = ServerChild.start(data())) {
            throughBasic(server, (stub, threads) -> {
                for (int part = 0; part < 16; part++) {
                    int first = part;
                    var _ = threads.submit(() -> {
                        for (int i = first; i < count; i += 16) {
                            assertThat(stub.set(pair(i)).getSuccess()).isTrue();
                        }
                    });
                }
            });
            server.kill();
        }
        try (ServerChild server = ServerChild.start(data())) {
            ManagedChannel channel = channel(server);
            KeyValueGrpc.KeyValueBlockingStub stub = KeyValueGrpc.newBlockingStub(channel);
            for (int i = 0; i < count; i++) {
                assertThat(stub.get(GetRequest.newBuilder().setKey("key" + i).build())
                                .getValue())
                        .isEqualTo(pair(i).getValue());
            }
            assertThat(stub.getPrefix(GetPrefixRequest.newBuilder()
                                    .setPrefix("key")
                                    .build())
                            .getPairsCount())
                    .isEqualTo(50);
            StatResponse stat = stub.stat(StatRequest.getDefaultInstance());
            assertThat(stat.getKeyCount()).isEqualTo(count);
            assertThat(stat.getSetCount()).isZero();
            assertThat(stat.getGetCount()).isEqualTo(count);
            assertThat(stat.getServerStartTime()).matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d");
            channel.shutdownNow();
        }
    }

    /// Kills the server in the middle of the load. Every set that was answered must be there
    /// afterwards (V3).
    @Test
    void killUnderLoad_losesNothingThatWasAnswered() throws IOException {
        Map<Integer, Integer> answered = new ConcurrentHashMap<>();
        try (ServerChild server = ServerChild.start(data())) {
            throughBasic(server, (stub, threads) -> {
                for (int part = 0; part < 8; part++) {
                    int first = part;
                    var _ = threads.submit(() -> {
                        for (int i = first; ; i += 8) {
                            stub.set(pair(i));
                            answered.put(i, i);
                        }
                    });
                }
                await().until(() -> answered.size() >= 1000);
                server.kill();
            });
        }
        try (ServerChild server = ServerChild.start(data())) {
            ManagedChannel channel = channel(server);
            KeyValueGrpc.KeyValueBlockingStub stub = KeyValueGrpc.newBlockingStub(channel);
            assertThat(answered.keySet())
                    .allSatisfy(i -> assertThat(stub.get(GetRequest.newBuilder()
                                            .setKey("key" + i)
                                            .build())
                                    .getValue())
                            .isEqualTo(pair(i).getValue()));
            channel.shutdownNow();
        }
    }

    /// Tests invariant V4. The process may not write files beyond 20 MB, so that a write is refused
    /// as on a broken disk.
    @Test
    @Tag("ci")
    void storeThatFails_endsTheServer_andTheNextOneServesWhatWasAnswered() throws IOException {
        byte[] value = new byte[1 << 20];
        int answered = 0;
        try (ServerChild server = ServerChild.start(ServerChild.Machine.of("512m", "512m", "40000"), data());
                LongboatClient client = TestClients.connect(server.endpoint())) {
            assertThat(answered).isZero();
            try {
                for (; answered < 100; answered++) {
                    value[0] = (byte) answered;
                    client.put(("k" + answered).getBytes(UTF_8), value.clone());
                }
            } catch (LongboatException e) {
                assertThat(e).isInstanceOf(LongboatException.OutcomeUnknown.class);
            }
            assertThat(server.exitStatus()).isEqualTo(ExitCode.STORE_FAILED.status());
            assertThat(server.log()).contains("the store has failed, the server ends");
        }
        assertThat(answered).isBetween(1, 99);
        try (ServerChild server = ServerChild.start(data());
                LongboatClient client = TestClients.connect(server.endpoint())) {
            for (int i = 0; i < answered; i++) {
                byte[] found = client.get("k" + i).orElseThrow().value().bytes();
                assertThat(found).hasSize(1 << 20);
                assertThat(found[0]).isEqualTo((byte) i);
            }
        }
    }

    /// The memory that a server needs depends on its windows, not on the amount of data. A server
    /// with 96 MiB of heap and 64 MiB of network memory takes a value of 64 MiB, streams 200 MiB,
    /// and serves others meanwhile.
    @Test
    @Tag("long")
    void largeValuesAndLargeRanges_passThroughASmallServer() throws IOException {
        ServerChild.Machine small = ServerChild.Machine.of("96m", "64m", "unlimited");
        try (ServerChild server = ServerChild.start(small, data());
                LongboatClient client = TestClients.connect(server.endpoint());
                LongboatClient other = TestClients.connect(server.endpoint())) {
            other.put("small", "value");
            client.putStream(Key.of("film"), new Repeating(64 << 20), 64 << 20, (_, _) -> {});
            Repeating.Checker film = new Repeating.Checker();
            client.getStream(Key.of("film"), View.NEWEST, film, (_, _) -> {});
            assertThat(film.bytes()).isEqualTo(64 << 20);
            for (int i = 0; i < 20; i++) {
                client.putStream(Key.of("part/" + i), new Repeating(10 << 20), 10 << 20, (_, _) -> {});
            }
            int pairs = 0;
            try (RangeCursor parts = client.prefix("part/")) {
                while (parts.hasNext()) {
                    assertThat(parts.next().value().bytes()).hasSize(10 << 20);
                    assertThat(other.get("small")).isPresent();
                    pairs++;
                }
            }
            assertThat(pairs).isEqualTo(20);
            server.terminate();
            assertThat(server.exitStatus()).isZero();
        }
    }

    @Test
    @Tag("ci")
    void secondServer_isRefusedTheDirectory() throws IOException {
        try (ServerChild server = ServerChild.start(data());
                ServerChild second = ServerChild.launch(data())) {
            assertThat(second.exitStatus()).isEqualTo(ExitCode.DATA_LOCKED.status());
            assertThat(second.log()).contains("is in use", data().toString());
            try (LongboatClient client = TestClients.connect(server.endpoint())) {
                client.put("still", "served");
            }
        }
    }

    @Test
    @Tag("ci")
    void directoriesThatAreNoStore_areRefused_andLeftAlone() throws IOException {
        Files.createDirectories(data());
        Files.writeString(data().resolve("letter.txt"), "dear");
        try (ServerChild server = ServerChild.launch(data())) {
            assertThat(server.exitStatus()).isEqualTo(ExitCode.DATA_FOREIGN.status());
            assertThat(server.log()).contains("cannot be used", "Nothing was changed");
        }
        try (var files = Files.list(data())) {
            assertThat(files).containsExactly(data().resolve("letter.txt"));
        }
    }

    @Test
    @Tag("long")
    void portThatIsTaken_isTold() throws IOException {
        try (ServerChild server = ServerChild.start(data());
                ServerChild second = ServerChild.launch(directory.resolve("other"), "--port=" + server.port())) {
            assertThat(second.exitStatus()).isEqualTo(ExitCode.CANNOT_LISTEN.status());
            assertThat(second.log()).contains("cannot listen on localhost, port " + server.port());
        }
    }

    @Test
    @Tag("ci")
    void health_saysServing_onBothLoopbacks() throws IOException {
        try (ServerChild server = ServerChild.start(data())) {
            for (String host : hosts()) {
                ManagedChannel channel = NettyChannelBuilder.forAddress(host, server.port())
                        .usePlaintext()
                        .build();
                for (String service : new String[] {"", "longboat.v1.Longboat", "keyvalue.KeyValue"}) {
                    assertThat(HealthGrpc.newBlockingStub(channel)
                                    .check(HealthCheckRequest.newBuilder()
                                            .setService(service)
                                            .build())
                                    .getStatus())
                            .isEqualTo(ServingStatus.SERVING);
                }
                channel.shutdownNow();
            }
        }
    }

    private static String[] hosts() throws IOException {
        boolean six = InetAddress.ofLiteral("::1").isReachable(1000);
        return six ? new String[] {"127.0.0.1", "::1"} : new String[] {"127.0.0.1"};
    }

    /// A stop does not wait for an open session.
    @Test
    @Tag("long")
    void openSession_doesNotHoldUpAStop() throws IOException {
        try (ServerChild server = ServerChild.start(data(), "--drain-seconds=3600");
                LongboatClient client = TestClients.connect(server.endpoint());
                Session session = client.session()) {
            assertThat(session.get(Key.of("none")).join()).isEmpty();
            server.terminate();
            assertThat(server.exitStatus()).isZero();
        }
    }

    /// Bytes that are not HTTP/2, or HTTP/2 that is cut off, end the connection, and the server
    /// continues.
    @Test
    @Tag("long")
    void nonsenseOnTheSocket_harmsNobody() throws IOException {
        try (ServerChild server = ServerChild.start(data());
                LongboatClient client = TestClients.connect(server.endpoint())) {
            byte[] preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
            byte[] lyingFrame = HexFormat.of().parseHex("ffffff0001000000017a");
            byte[] random = new byte[10_000];
            new java.util.Random(7).nextBytes(random);
            for (byte[] bytes : new byte[][] {random, preface, joined(preface, lyingFrame), joined(preface, random)}) {
                try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                    OutputStream out = socket.getOutputStream();
                    out.write(bytes);
                    socket.shutdownOutput();
                    InputStream in = socket.getInputStream();
                    assertThat(in.readNBytes(1 << 20).length).isLessThan(1 << 20);
                } catch (java.net.SocketException e) {
                    assertThat(e).hasMessageMatching("Connection reset|Broken pipe.*");
                }
                client.put("after", "nonsense");
            }
            assertThat(client.get("after")).isPresent();
        }
    }

    /// Headers that are too long, and messages that become too long when they are decompressed, end
    /// only their own call.
    @Test
    @Tag("ci")
    void bombs_endTheirCallAlone() throws IOException {
        try (ServerChild server = ServerChild.start(data())) {
            ManagedChannel channel = channel(server);
            KeyValueGrpc.KeyValueBlockingStub stub = KeyValueGrpc.newBlockingStub(channel);
            Metadata headers = new Metadata();
            headers.put(Metadata.Key.of("bomb", Metadata.ASCII_STRING_MARSHALLER), "x".repeat(20_000));
            assertThat(codeOf(() -> stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .set(pair(1))))
                    .isNotEqualTo(Status.Code.OK);
            SetRequest zeros = SetRequest.newBuilder()
                    .setKey("zeros")
                    .setValue(ByteString.copyFrom(new byte[100 << 20]))
                    .build();
            assertThat(codeOf(() -> stub.withCompression("gzip").set(zeros))).isEqualTo(Status.Code.INVALID_ARGUMENT);
            assertThat(codeOf(() -> stub.set(pair(2)))).isEqualTo(Status.Code.OK);
            assertThat(stub.get(GetRequest.newBuilder().setKey("key2").build()).getValue())
                    .isEqualTo(pair(2).getValue());
            channel.shutdownNow();
        }
    }

    private static Status.Code codeOf(Runnable call) {
        try {
            call.run();
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] joined = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, joined, first.length, second.length);
        return joined;
    }

    private Path data() {
        return directory.resolve("data");
    }

    private interface BasicWork {
        void run(KeyValueGrpc.KeyValueBlockingStub stub, ExecutorService threads);
    }

    /// Runs work with the stub of the basic interface. All threads have ended when this returns.
    private static void throughBasic(ServerChild server, BasicWork work) {
        ManagedChannel channel = channel(server);
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            work.run(KeyValueGrpc.newBlockingStub(channel), threads);
        }
        channel.shutdownNow();
    }

    private static ManagedChannel channel(ServerChild server) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .maxInboundMessageSize(256 << 20)
                .build();
    }

    private static SetRequest pair(int i) {
        return SetRequest.newBuilder()
                .setKey("key" + i)
                .setValue(ByteString.copyFromUtf8(("value " + i + " ").repeat(1 + i % 30)))
                .build();
    }
}
