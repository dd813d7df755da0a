package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.calls.Failure;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.project.PutReply;
import dev.longboat.proto.v1.ErrorReason;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Goal: what a classic interface cannot express is passed over or refused as its clients expect
/// (C2, C5). Method: fields, keys, versions and failures on both sides of each limit.
final class WireLimitsTest {
    @Test
    void unknownFieldOfASet_isPassedOver() throws IOException {
        BasicSet set = BasicSet.decode(CodedInputStream.newInstance(Shown.bytes("\\x0a\\x01k\\x78\\x07\\x12\\x01v")));
        assertThat(set.key()).isEqualTo("k");
        assertThat(set.value()).containsExactly('v');
    }

    @Test
    void strayEndOfAGroupInASet_isRefused() {
        assertThatThrownBy(() -> BasicSet.decode(CodedInputStream.newInstance(Shown.bytes("\\x0a\\x01k\\x7c"))))
                .isInstanceOf(IOException.class);
    }

    @Test
    void textBeyondTheLongestKey_isNoKey() {
        assertThat(Texts.key(ByteString.copyFromUtf8("k".repeat(Key.BYTES_MAX))))
                .isPresent();
        assertThat(Texts.key(ByteString.copyFromUtf8("k".repeat(Key.BYTES_MAX + 1))))
                .isEmpty();
    }

    @Test
    void putOfAKeyThatIsTooLong_isAnsweredWithThatKeyAlone() {
        try (ClassicServer server = new ClassicServer()) {
            String key = "k".repeat(Key.BYTES_MAX + 1);
            assertThat(KeyValueStoreGrpc.newBlockingStub(server.channel)
                            .put(KeyValueRequest.newBuilder().setKey(key).build()))
                    .isEqualTo(PutReply.newBuilder().setKey(key).build());
        }
    }

    @Test
    void onlyFailuresThatWaitingMayCure_areToldAsUnreachable() {
        Failure noLeader = Failure.of(ErrorReason.NO_LEADER, "");
        assertThat(List.of(
                        noLeader.notApplied(),
                        Failure.of(ErrorReason.STORE_FAILED, "").perhapsApplied(),
                        Failure.of(ErrorReason.OVERLOADED, ""),
                        Failure.of(ErrorReason.CONFLICT, "")))
                .allMatch(TimestampReplies::isUnreachable);
        assertThat(List.of(noLeader.perhapsApplied(), noLeader.applied(), Failure.of(ErrorReason.ANSWER_TOO_LARGE, "")))
                .noneMatch(TimestampReplies::isUnreachable);
    }

    @Test
    void insertBeyondTheLastVersion_isRefused() {
        try (ClassicServer server = new ClassicServer()) {
            CounterInserts inserts =
                    new CounterInserts(server.resources.access().withoutCredentials(), new Caller());
            Commit failed = new Commit(1, false, false, List.of());
            assertThat(inserts.answer(failed).join().get().bytes())
                    .isEqualTo(CounterReplies.version(CounterReplies.REFUSED).bytes());
        }
    }

    /// To ask again would not help, so the caller must not hear that the server has no room.
    @Test
    void valueBeyondTheLongestText_isToldAsTooLarge_evenWithoutRoom() {
        try (ClassicServer server = new ClassicServer(0, 1 << 20)) {
            server.store.put(Key.of("key"), new byte[BasicService.COMMON_ANSWER_BYTES_MAX + 1]);
            CompletableFuture<byte[]> text = new CompletableFuture<>();
            new TextOperations(
                            server.resources,
                            server.resources.budget().open(),
                            server.resources.access()::withoutCredentials)
                    .start(new TextCommand.Get("key".getBytes(UTF_8)), true, text::complete);
            assertThat(text.join()).asString(UTF_8).startsWith("ERROR ANSWER_TOO_LARGE");
            assertThatThrownBy(() -> KeyValueStoreGrpc.newBlockingStub(server.channel)
                            .put(KeyValueRequest.newBuilder().setKey("key").build()))
                    .hasMessageContainingAll("the put is done", "at most 16777216 are allowed");
        }
    }
}
