package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.keyvalue.SetRequest;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.Grant;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.PutRoleRequest;
import dev.longboat.proto.v1.Role;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: what takes far more memory in the server than bytes on the wire does not end it (G3).
/// Method: a server with a small heap in a process of its own, which ends when the heap is full.
@Tag("ci")
final class GreedyCallersTest {
    private static final int MIB = 1 << 20;

    private ServerChild server;
    private ManagedChannel channel;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = ServerChild.start(
                ServerChild.Machine.of("128m", "256m", "unlimited"),
                directory.resolve("data"),
                "--readers=1",
                "--ballast=0");
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .maxInboundMessageSize(64 * MIB)
                .build();
    }

    @AfterEach
    void stop() throws IOException {
        channel.shutdownNow();
        server.close();
    }

    /// Sends a request as it is, and returns how the call ends.
    private Status.Code call(MethodDescriptor<?, ?> method, Message request) {
        MethodDescriptor.Marshaller<Message> any = ProtoUtils.marshaller(Empty.getDefaultInstance());
        try {
            ClientCalls.blockingUnaryCall(channel, method.toBuilder(any, any).build(), CallOptions.DEFAULT, request);
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    /// Returns a message of 6 MB with three million empty groups that no interface knows.
    private static Empty unknownFields() {
        UnknownFieldSet groups = UnknownFieldSet.getDefaultInstance();
        for (int count : List.of(1, 1, 1, 1, 1, 500, 1000)) {
            UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
            Collections.nCopies(count, groups).forEach(field::addGroup);
            groups = UnknownFieldSet.newBuilder().addField(15, field.build()).build();
        }
        return Empty.newBuilder().setUnknownFields(groups).build();
    }

    /// Everybody may call this method, also without credentials.
    @Test
    void millionsOfUnknownFields_arePassedOver() {
        assertThat(call(AccessGrpc.getWhoAmIMethod(), unknownFields())).isEqualTo(Status.Code.OK);
    }

    /// This request is read before anybody asks who sends it.
    @Test
    @Tag("long")
    void listWithMillionsOfItems_isRefusedUnread() {
        Role.Builder role = Role.newBuilder().addAllGrants(Collections.nCopies(4_000_000, Grant.getDefaultInstance()));
        assertThat(call(
                        AccessGrpc.getPutRoleMethod(),
                        PutRoleRequest.newBuilder().setRole(role).build()))
                .isEqualTo(Status.Code.INVALID_ARGUMENT);
    }

    @Test
    @Tag("long")
    void longRequestOfAForeignService_isRefusedUnread() {
        assertThat(call(HealthGrpc.getCheckMethod(), unknownFields())).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(call(HealthGrpc.getCheckMethod(), Empty.getDefaultInstance()))
                .isEqualTo(Status.Code.OK);
    }

    /// C4. Only the first of these answers is sent, and the others wait for it.
    @Test
    void largeAnswersThatWait_holdNoValues() throws IOException {
        KeyValueGrpc.KeyValueBlockingStub basic = KeyValueGrpc.newBlockingStub(channel);
        ByteString value = ByteString.copyFromUtf8("v".repeat(100_000));
        for (int i = 0; i < 200; i++) {
            basic.set(SetRequest.newBuilder().setKey("k" + i).setValue(value).build());
        }
        GetPrefixRequest most = GetPrefixRequest.newBuilder().setMaxResults(190).build();
        try (SlowReader silent = new SlowReader(server.port(), 0)) {
            for (int i = 0; i < 12; i++) {
                silent.ask(2 * i + 1, KeyValueGrpc.getGetPrefixMethod(), most.toByteArray());
                // There is one reader, and the two connections take turns at it.
                assertThat(call(KeyValueGrpc.getStatMethod(), Empty.getDefaultInstance()))
                        .isEqualTo(Status.Code.OK);
            }
            assertThat(basic.getPrefix(most).getPairsList())
                    .hasSize(190)
                    .allMatch(pair -> pair.getValue().equals(value));
        }
    }

    /// The first event fills a part, so each watch keeps its keys and has nothing to send yet. The
    /// revision is too large for the feed, so the watches do not share these keys.
    @Test
    @Tag("long")
    void watchesWithNothingToSendYet_holdNoUncountedKeys() throws IOException {
        Transaction.Builder puts = Transaction.newBuilder();
        for (int i = 0; i < 20; i++) {
            puts.addThenBuilder()
                    .getSetBuilder()
                    .setKey(ByteString.copyFromUtf8((i < 2 ? "w" : "x").repeat(65_000) + i))
                    .setValue(ByteString.copyFrom(new byte[i == 0 ? MIB : 0]));
        }
        WatchRequest two = WatchRequest.newBuilder()
                .setPrefix(ByteString.copyFromUtf8("w"))
                .setKeysOnly(true)
                .setProgressMs(3_600_000)
                .build();
        List<SlowReader> callers = new ArrayList<>();
        try {
            while (callers.size() < 30) {
                SlowReader silent = new SlowReader(server.port(), 100);
                callers.add(silent);
                for (int i = 0; i < 70; i++) {
                    silent.ask(2 * i + 1, LongboatGrpc.getWatchMethod(), two.toByteArray());
                    silent.read(1); // The watch has begun.
                }
            }
            assertThat(call(LongboatGrpc.getTransactMethod(), puts.build())).isEqualTo(Status.Code.OK);
            for (int turn = 0; turn < 140; turn++) { // The connections take turns at the reader.
                assertThat(call(KeyValueGrpc.getStatMethod(), Empty.getDefaultInstance()))
                        .isEqualTo(Status.Code.OK);
            }
        } finally {
            for (SlowReader caller : callers) {
                caller.close();
            }
        }
    }

    /// Each byte comes in a buffer that is full of other things. This needs no credentials.
    @Test
    void hoardOfSingleBytes_keepsNoBuffers() throws IOException {
        try (SlowReader greedy = new SlowReader(server.port(), 0)) {
            for (int stream = 1; stream < 40; stream += 2) {
                greedy.begin(stream, AccessGrpc.getWhoAmIMethod());
                greedy.sendPart(stream, new byte[] {0, 0, 0, 4, 0}); // A request of 1 KiB follows.
                for (int i = 0; i < 900; i++) {
                    greedy.sendPart(stream, new byte[1]);
                    greedy.sendFiller(16_000);
                }
                assertThat(call(KeyValueGrpc.getSetMethod(), longSet())).isEqualTo(Status.Code.OK);
            }
            assertThat(greedy.catchUp()).isZero();
        }
    }

    private static SetRequest longSet() {
        return SetRequest.newBuilder()
                .setKey("k")
                .setValue(ByteString.copyFrom(new byte[MIB]))
                .build();
    }

    /// Each frame is some objects on the heap. This needs no credentials.
    @Test
    @Tag("long")
    void hoardOfShortFrames_isLimited() throws IOException {
        try (SlowReader one = new SlowReader(server.port(), 0);
                SlowReader other = new SlowReader(server.port(), 0)) {
            for (SlowReader greedy : List.of(one, other)) {
                for (int stream = 1; stream < 2000; stream += 2) {
                    greedy.begin(stream, AccessGrpc.getWhoAmIMethod());
                    greedy.sendPart(stream, new byte[] {0, 0, 0, 4, 0}); // A request of 1 KiB follows.
                    greedy.sendParts(stream, new byte[1], 990);
                }
                greedy.catchUp();
            }
            assertThat(call(KeyValueGrpc.getSetMethod(), longSet())).isEqualTo(Status.Code.OK);
        }
    }

    /// Each refusal repeats the name of the method, and no window holds it back. The caller gives
    /// up its older calls, so that it may begin more. This needs no credentials.
    @Test
    @Tag("long")
    void unreadRefusals_areLimited() throws IOException {
        try (SlowReader deaf = new SlowReader(server.port(), 0)) {
            try {
                for (int stream = 1; stream < 40_000; stream += 2) {
                    askForNonsense(deaf, stream);
                    if (stream > 400) {
                        deaf.cancel(stream - 400);
                    }
                    if (stream % 200 == 1) {
                        assertOthersAreServed();
                    }
                }
            } catch (SocketException _) {
                // The server has had enough of this caller.
            }
            assertOthersAreServed();
        }
    }

    /// Sends a long request, for which the server needs buffers of the network.
    private void assertOthersAreServed() {
        SetRequest unknown = SetRequest.newBuilder()
                .setValue(ByteString.copyFrom(new byte[7 * MIB]))
                .build();
        assertThat(call(AccessGrpc.getWhoAmIMethod(), unknown)).isEqualTo(Status.Code.OK);
    }

    private static void askForNonsense(SlowReader caller, int stream) throws IOException {
        caller.begin(stream, "%".repeat(15_000));
        caller.finish(stream);
    }

    /// A refused call never takes its request, and lasts until the refusal has left. Each request
    /// comes in a buffer that is full of other things. This needs no credentials.
    @Test
    @Tag("long")
    void unreadRefusals_keepNoBuffersOfRequests() throws IOException {
        List<SlowReader> callers = new ArrayList<>();
        try {
            while (callers.size() < 5) {
                SlowReader deaf = new SlowReader(server.port(), 0);
                callers.add(deaf);
                for (int stream = 1; stream < 300; stream += 2) {
                    askForNonsense(deaf, stream); // The refusals fill the socket.
                }
                for (int stream = 301; stream < 2000; stream += 2) {
                    deaf.begin(stream, "no/method");
                    deaf.send(stream, List.of(Empty.getDefaultInstance()));
                    for (int i = 0; i < 3; i++) {
                        deaf.sendFiller(16_000);
                    }
                    if (stream % 200 == 1) {
                        assertOthersAreServed();
                    }
                }
            }
        } finally {
            for (SlowReader caller : callers) {
                caller.close();
            }
        }
    }

    /// A short refusal keeps its whole call until it has left, even if the caller has given that
    /// up. This needs no credentials.
    @Test
    @Tag("long")
    void shortUnreadRefusals_countWithTheirCalls() throws IOException {
        try (SlowReader deaf = new SlowReader(server.port(), 0)) {
            try {
                for (int stream = 1; stream < 300; stream += 2) {
                    askForNonsense(deaf, stream); // The refusals fill the socket.
                }
                for (int stream = 301; stream < 180_000; stream += 2) {
                    deaf.begin(stream, AccessGrpc.getWhoAmIMethod());
                    deaf.finish(stream);
                    deaf.sendFiller(2000); // So the call is refused before it is given up.
                    if (stream > 1800) {
                        deaf.cancel(stream - 1800);
                    }
                }
            } catch (SocketException _) {
                // The server has had enough of this caller.
            }
            assertOthersAreServed();
        }
    }
}
