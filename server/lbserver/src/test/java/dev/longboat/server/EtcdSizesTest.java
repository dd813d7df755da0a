package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.VacuumStatus;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseTimeToLiveResponse;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: what etcd answers is answered, however little memory the connection has. Method: a whole
/// server with the least budget, of which a connection may hold 3 MiB.
@Tag("ci")
final class EtcdSizesTest {
    private static final int KEYS = 40;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();
    private static final String ALL_AS_JSON = "{\"key\":\"aw==\",\"range_end\":\"bA==\"}";

    @AutoClose
    private final EtcdServers servers;

    private final RunningServer server;
    private final ManagedChannel channel;

    EtcdSizesTest(@TempDir Path folder) throws Exception {
        servers = new EtcdServers(folder);
        server = servers.start(Map.of(Setting.CALL_BUDGET, "16MiB", Setting.MEMORY, "128MiB"));
        channel = servers.connect(NettyChannelBuilder.forAddress("127.0.0.1", EtcdServers.port(server))
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE));
    }

    private static byte[] value(int number) {
        byte[] value = new byte[300_000 + number];
        new Random(number).nextBytes(value);
        return value;
    }

    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            server.store().put(Key.of("k" + (100 + i)), value(i));
        }
    }

    @Test
    void longRanges_waitForTheirTurn_andAreTheSameByGrpcAndJson() throws Exception {
        fill();
        List<Future<RangeResponse>> reads = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            reads.add(KVGrpc.newFutureStub(channel)
                    .range(ALL.toBuilder().setLimit(i == 0 ? 0 : 1).build()));
        }

        RangeResponse whole = reads.getFirst().get();
        for (int i = 0; i < KEYS; i++) {
            assertThat(whole.getKvs(i).getValue()).isEqualTo(ByteString.copyFrom(value(i)));
        }
        for (Future<RangeResponse> read : reads) {
            assertThat(read.get().getKvs(0)).isEqualTo(whole.getKvs(0));
            assertThat(read.get().getCount()).isEqualTo(KEYS);
        }
        RangeResponse.Builder json = RangeResponse.newBuilder();
        JsonFormat.parser().merge(http("/v3/kv/range", ALL_AS_JSON), json);
        assertThat(json.build().equals(whole)).isTrue();
        awaitNothingHeld();
    }

    @Test
    void longPutsBeyondTheBudget_wait() throws Exception {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ALL.getKey())
                .setValue(ByteString.copyFrom(value(0)))
                .build();

        for (var done : Stream.generate(() -> KVGrpc.newFutureStub(channel).put(put))
                .limit(100)
                .toList()) {
            assertThat(done.get().hasHeader()).isTrue();
        }

        assertThat(server.store().revision()).isEqualTo(101);
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(channel)
                        .put(put.toBuilder()
                                .setValue(ByteString.copyFrom(new byte[2 << 20]))
                                .build()))
                .hasMessageContaining("request is too large");
        assertThat(http("/metrics", "")).contains("longboat_etcd_refusals_total{limit=\"request\"} 1\n");
        awaitNothingHeld();
    }

    @Test
    void requestThatNeverFits_isTooLarge_andNotOneOfTooMany() throws Exception {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ALL.getKey())
                .setValue(ByteString.copyFrom(new byte[14_000_000]))
                .build();
        TxnRequest manyItems = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(50_000, RequestOp.getDefaultInstance()))
                .build();

        assertThatThrownBy(() -> KVGrpc.newBlockingStub(channel).put(put)).hasMessageContaining("request is too large");
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(channel).txn(manyItems))
                .hasMessageContaining("request is too large");
        awaitNothingHeld();
    }

    @Test
    void jsonBodiesBeyondTheBudget_wait_whileShortOnesPass() throws Exception {
        String put = "{\"key\":\"aw==\",\"value\":\"" + "A".repeat(2_000_000) + "\"}";
        HttpRequest.BodyPublisher sized = HttpRequest.BodyPublishers.ofString(put);
        List<Future<HttpResponse<String>>> puts = new ArrayList<>();
        try (HttpClient client = HttpClient.newHttpClient()) {
            try (Socket holder = new Socket(InetAddress.ofLiteral("127.0.0.1"), EtcdServers.port(server))) {
                holder.getOutputStream()
                        .write("POST /v3/kv/put HTTP/1.1\r\nContent-Length: 4000000\r\nExpect: 100-continue\r\n\r\n"
                                .getBytes(StandardCharsets.UTF_8));
                assertThat(holder.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 100");
                for (int i = 0; i < 6; i++) {
                    HttpRequest request = HttpRequest.newBuilder(
                                    URI.create(server.etcd().orElseThrow().url() + "/v3/kv/put"))
                            .POST(i % 2 == 0 ? sized : HttpRequest.BodyPublishers.fromPublisher(sized))
                            .expectContinue(i % 3 == 0)
                            .build();
                    puts.add(client.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
                }
                assertThat(http("/v3/kv/range", ALL_AS_JSON)).contains("\"revision\":\"1\"");
                assertThat(puts).noneMatch(Future::isDone);
            }
            for (var done : puts) {
                assertThat(done.get().body()).contains("revision");
            }
        }
        assertThat(server.store().revision()).isEqualTo(7);
        awaitNothingHeld();
    }

    @Test
    void leaseKeysBeyondTheBudget_areListed() throws Exception {
        server.store().commit(Transaction.of(new Operation.Grant(7, 3_600_000)));
        server.store()
                .commit(Transaction.of(IntStream.range(0, 1600)
                        .mapToObj(i -> new Operation.Put(Key.of("k".repeat(2100) + i), NewValue.of(new byte[1]), 7))
                        .toArray(Operation[]::new)));

        LeaseTimeToLiveResponse.Builder json = LeaseTimeToLiveResponse.newBuilder();
        JsonFormat.parser().merge(http("/v3/lease/timetolive", "{\"ID\":7,\"keys\":true}"), json);

        assertThat(json.getKeysCount()).isEqualTo(1600);
        awaitNothingHeld();
    }

    @Test
    void clientsThatLeave_giveUpTheirTurns() throws Exception {
        fill();
        for (int i = 0; i < 5; i++) { // More than are sent at a time.
            ClientCall<RangeRequest, RangeResponse> call =
                    channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
            CountDownLatch begun = new CountDownLatch(1);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata headers) {
                            begun.countDown();
                        }
                    },
                    new Metadata());
            call.sendMessage(ALL);
            call.halfClose();
            begun.await();
            call.cancel("enough", null);
            try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), EtcdServers.port(server))) {
                socket.getOutputStream()
                        .write(("POST /v3/kv/range HTTP/1.1\r\nContent-Length: " + ALL_AS_JSON.length() + "\r\n\r\n"
                                        + ALL_AS_JSON)
                                .getBytes(StandardCharsets.UTF_8));
                assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            }
        }

        assertThat(KVGrpc.newBlockingStub(channel).range(ALL).getKvsCount()).isEqualTo(KEYS);
        awaitNothingHeld();
    }

    @Test
    void sortsBeyondTheBudget_takeTurns() throws Exception {
        fill();
        RangeRequest sorted =
                ALL.toBuilder().setSortTarget(RangeRequest.SortTarget.VALUE).build();

        for (var read : Stream.generate(() -> KVGrpc.newFutureStub(channel).range(sorted))
                .limit(3)
                .toList()) {
            assertThat(read.get().getKvsCount()).isEqualTo(KEYS);
        }
    }

    @Test
    void txn_deletes70000KeysAndPutsOne_forGood() throws Exception {
        for (int from = 0; from < 70_000; from += 5000) {
            server.store()
                    .commit(Transaction.of(IntStream.range(from, from + 5000)
                            .mapToObj(i -> Operation.put("k".repeat(80) + i, "v"))
                            .toArray(Operation[]::new)));
        }
        ByteString marker = ByteString.copyFrom(value(0), 0, 64 << 10);

        var done = KVGrpc.newBlockingStub(channel)
                .txn(TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                        .setKey(ALL.getKey())
                                        .setRangeEnd(ALL.getRangeEnd())
                                        .setPrevKv(true)))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(PutRequest.newBuilder()
                                        .setKey(ALL.getRangeEnd())
                                        .setValue(marker)))
                        .build());

        assertThat(done.getResponses(0).getResponseDeleteRange().getPrevKvsCount())
                .isEqualTo(70_000);
        assertThat(server.store().space().vacuum().get().state()).isNotEqualTo(VacuumStatus.State.FAILED);
        server.close();
        assertThat(StoreVerifier.verify(servers.config(Map.of()).data(), _ -> {})
                        .isSound())
                .isTrue();
        var again = KVGrpc.newBlockingStub(servers.connect(servers.start(Map.of())));
        for (int i = 0; i < 2; i++) { // The second list comes from the index of live keys.
            assertThat(again.range(ALL.toBuilder()
                                    .setRangeEnd(ByteString.copyFromUtf8("z"))
                                    .build())
                            .getKvsList())
                    .singleElement()
                    .matches(pair -> pair.getValue().equals(marker));
        }
    }

    @Test
    void deletedPairsBeyondTheBudget_areReadAgain() {
        server.store()
                .commit(Transaction.of(IntStream.range(0, 2000)
                        .mapToObj(i -> Operation.put("k".repeat(2000) + i, "v"))
                        .toArray(Operation[]::new)));

        var deleted = KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ALL.getKey())
                        .setRangeEnd(ALL.getRangeEnd())
                        .setPrevKv(true)
                        .build());

        assertThat(deleted.getDeleted()).isEqualTo(2000);
        assertThat(deleted.getPrevKvsList())
                .hasSize(2000)
                .allMatch(pair -> pair.getValue().toStringUtf8().equals("v"));
    }

    private void awaitNothingHeld() {
        await().until(() -> http("/metrics", "").contains("\nlongboat_budget_held_bytes 0.0"));
    }

    private String http(String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.etcd().orElseThrow().url() + path))
                .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
