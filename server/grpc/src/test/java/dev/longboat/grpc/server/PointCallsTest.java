package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.pattern;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.longboat.api.Retention;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.KeyVersion;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.StatResponse;
import dev.longboat.testkit.Effort;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: Set, Get, Delete and Stat behave as `longboat.proto` describes, including every refusal.
/// Method: generated stubs against a real store over a real connection.
final class PointCallsTest {
    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    /// G1.
    @Test
    void set_thenGet_bringsTheValueAndItsVersion() {
        KeyVersion written = service.set("apple", "red").getWritten();
        GetResponse found = service.get("apple");
        assertThat(found.getValue()).isEqualTo(bytes("red"));
        assertThat(found.getVersion()).isEqualTo(written);
        assertThat(found.getRevision()).isEqualTo(2);
        assertThat(written)
                .isEqualTo(KeyVersion.newBuilder()
                        .setKey(bytes("apple"))
                        .setRevision(2)
                        .setCreateRevision(2)
                        .setVersion(1)
                        .setOrdinal(1)
                        .setStampMs(written.getStampMs())
                        .setValueBytes(3)
                        .build());
    }

    @Test
    void get_ofADamagedValue_saysWhereTheDamageIs(@TempDir Path directory) throws IOException {
        byte[] value = pattern(3 << 20, 5); // It is so long that the store is flushed when it closes.
        try (OpenService before = OpenService.at(directory)) {
            before.set("rotten", value);
        }
        Path segment = directory.resolve("journal/00000001.seg");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[1 << 20] ^= 1;
        Files.write(segment, bytes);
        try (OpenService after = OpenService.at(directory)) {
            assertThat(OpenService.refused(() -> after.get("rotten")))
                    .startsWith("DATA_LOSS CORRUPTION {file=journal/00000001.seg, offset=");
        }
    }

    /// Each write makes the store forget the version before it.
    @Test
    @Tag("ci")
    void get_besideAWriter_findsTheKey_whereOnlyTheNewestVersionIsKept(@TempDir Path directory) {
        Store.open(
                        directory,
                        StoreOptions.builder().retention(Retention.newest()).build())
                .close(); // The store keeps this setting.
        AtomicBoolean done = new AtomicBoolean();
        try (OpenService newest = OpenService.at(directory)) {
            newest.set("key", "value");
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (!done.get()) {
                    newest.store.put("key", "value");
                }
            });
            ReadView onDisk =
                    ReadView.newBuilder().setStampMsMax(Long.MAX_VALUE).build();
            GetRequest get =
                    GetRequest.newBuilder().setKey(bytes("key")).setView(onDisk).build();
            try {
                for (int i = 0; i < Effort.of(500, 5000); i++) {
                    GetResponse found = newest.stub().get(get);
                    assertThat(found.getValue()).isEqualTo(bytes("value"));
                    assertThat(found.getRevision())
                            .isGreaterThanOrEqualTo(found.getVersion().getRevision());
                }
            } finally {
                done.set(true);
                writer.join();
            }
        }
    }

    @Test
    void get_ofMissingKey_hasNoVersion() {
        GetResponse missing = service.get("nothing");
        assertThat(missing.hasVersion()).isFalse();
        assertThat(missing.getRevision()).isEqualTo(1);
    }

    @Test
    void emptyValue_isAValue() {
        service.set("empty", "");
        assertThat(service.get("empty").hasVersion()).isTrue();
        assertThat(service.get("empty").getValue()).isEqualTo(ByteString.EMPTY);
    }

    @Test
    void get_atAnEarlierRevision_seesWhatWasThere() {
        long first = service.set("k", "one").getWritten().getRevision();
        service.set("k", "two");
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("k")).build());
        assertThat(service.get("k").hasVersion()).isFalse();
        assertThat(at("k", first).getValue()).isEqualTo(bytes("one"));
        assertThat(at("k", first + 1).getValue()).isEqualTo(bytes("two"));
        assertThat(at("k", first + 1).getRevision()).isEqualTo(first + 1);
    }

    @Test
    void set_answersWhatTheKeyHeldBefore_whenAsked() {
        service.set("k", "one");
        SetResponse answer = service.stub()
                .set(SetRequest.newBuilder()
                        .setKey(bytes("k"))
                        .setValue(bytes("two"))
                        .setReturnPrevious(true)
                        .build());
        assertThat(answer.getPrevious().getValue()).isEqualTo(bytes("one"));
        assertThat(answer.getPrevious().getVersion().getVersion()).isEqualTo(1);
        assertThat(answer.getWritten().getVersion()).isEqualTo(2);
        assertThat(service.set("k", "three").hasPrevious()).isFalse();
    }

    @Test
    void delete_saysWhetherThereWasSomething() {
        service.set("k", "one");
        DeleteRequest request = DeleteRequest.newBuilder()
                .setKey(bytes("k"))
                .setReturnPrevious(true)
                .build();
        DeleteResponse first = service.stub().delete(request);
        DeleteResponse second = service.stub().delete(request);
        assertThat(first.getDeleted()).isTrue();
        assertThat(first.getPrevious().getValue()).isEqualTo(bytes("one"));
        assertThat(first.getRevision()).isEqualTo(3);
        assertThat(second.getDeleted()).isFalse();
        assertThat(second.getRevision()).isEqualTo(3);
    }

    @Test
    void get_leavesOutTheValue_whenAskedOrTooLong() {
        service.set("k", pattern(1000, 1));
        GetRequest.Builder get = GetRequest.newBuilder().setKey(bytes("k"));
        GetResponse keysOnly = service.stub().get(get.setKeysOnly(true).build());
        assertThat(keysOnly.getValue()).isEqualTo(ByteString.EMPTY);
        assertThat(keysOnly.getValueOmitted()).isTrue();
        assertThat(keysOnly.getVersion().getValueBytes()).isEqualTo(1000);
        get.setKeysOnly(false);
        assertThat(service.stub().get(get.setInlineBytesMax(999).build()).getValueOmitted())
                .isTrue();
        assertThat(service.stub().get(get.setInlineBytesMax(1000).build()).getValue())
                .hasSize(1000);
    }

    /// A read of the past always takes the way by the disk.
    @Test
    void get_atAnEarlierRevision_leavesOutTheValue_whenAsked() {
        KeyVersion first = service.set("k", "one").getWritten();
        service.set("k", "two");

        GetResponse found = service.stub()
                .get(GetRequest.newBuilder()
                        .setKey(bytes("k"))
                        .setView(ReadView.newBuilder().setRevision(first.getRevision()))
                        .setKeysOnly(true)
                        .build());

        assertThat(found.getVersion()).isEqualTo(first);
        assertThat(found.getValue()).isEqualTo(ByteString.EMPTY);
        assertThat(found.getValueOmitted()).isTrue();
    }

    @Test
    @Tag("ci")
    void values_ofEverySize_comeBackAsTheyWere() {
        int[] sizes = {1, 100, 511, 512, 513, 4096, 70_000, 1 << 20, (1 << 20) + 1, 5_000_000, (8 << 20) - 100};
        for (int size : sizes) {
            service.set("k" + size, pattern(size, size));
        }
        for (int size : sizes) {
            assertThat(service.get("k" + size).getValue()).isEqualTo(ByteString.copyFrom(pattern(size, size)));
        }
        service.awaitNothingHeld();
    }

    /// G4.
    @Test
    void badRequests_areRefusedWithTheirReason() {
        assertThat(refused(() -> service.set("", "x"))).isEqualTo("INVALID_ARGUMENT KEY_EMPTY {applied=no}");
        assertThat(refused(() -> service.set("k".repeat(65_536), "x")))
                .isEqualTo("INVALID_ARGUMENT KEY_TOO_LONG {applied=no, bytes=65536, bytes_max=65535}");
        assertThat(refused(() -> service.get(""))).isEqualTo("INVALID_ARGUMENT KEY_EMPTY {}");
        assertThat(refused(() -> at("k", 99))).isEqualTo("OUT_OF_RANGE REVISION_FUTURE {newest=1, revision=99}");
        assertThat(refused(() -> at("k", -1)))
                .isEqualTo("INVALID_ARGUMENT NUMBER_OUT_OF_RANGE {field=view.revision, value=-1}");
        SetRequest leased =
                SetRequest.newBuilder().setKey(bytes("k")).setLease(7).build();
        assertThat(refused(() -> service.stub().set(leased))).isEqualTo("NOT_FOUND LEASE_NOT_FOUND {applied=no}");
        assertThat(service.set("k".repeat(65_535), "x").getWritten().getRevision())
                .isEqualTo(2);
    }

    /// G6.
    @Test
    void tooLargeAndMalformedMessages_endTheirCallAlone() {
        String tooLarge = refused(() -> service.set("k", new byte[8 << 20]));
        assertThat(tooLarge)
                .startsWith("INVALID_ARGUMENT VALUE_TOO_LARGE {")
                .contains("applied=no", "bytes_max=8388608");
        assertThat(refused(() -> service.set("k", new byte[17 << 20]))).startsWith("RESOURCE_EXHAUSTED");
        assertThat(refused(() -> raw(new byte[] {0x0a, 0x7f, 'x'}))).startsWith("INVALID_ARGUMENT MESSAGE_MALFORMED {");
        assertThat(refused(() -> raw(new byte[] {0x07}))).startsWith("INVALID_ARGUMENT MESSAGE_MALFORMED {");
        assertThat(service.set("k", "fine").getWritten().getRevision()).isEqualTo(2);
        assertThat(service.stub().stat(StatRequest.getDefaultInstance()).getErrors())
                .isEqualTo(3);
    }

    @Test
    void stat_countsWhatWasDone() {
        service.set("a", "1");
        service.set("b", "2");
        service.get("a");
        service.get("missing");
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("a")).build());
        StatResponse stat = service.stub().stat(StatRequest.getDefaultInstance());
        assertThat(stat.getSets()).isEqualTo(2);
        assertThat(stat.getGets()).isEqualTo(2);
        assertThat(stat.getDeletes()).isEqualTo(1);
        assertThat(stat.getKeys()).isEqualTo(1);
        assertThat(stat.getRevision()).isEqualTo(4);
        assertThat(stat.getOldestRevision()).isEqualTo(1);
        assertThat(stat.getServerVersion()).isEqualTo("0.1.0-test");
        assertThat(stat.getStoreId()).hasSize(32);
        assertThat(stat.getStartTimeMs()).isPositive();
    }

    private GetResponse at(String key, long revision) {
        return service.stub()
                .get(GetRequest.newBuilder()
                        .setKey(bytes(key))
                        .setView(ReadView.newBuilder().setRevision(revision))
                        .build());
    }

    /// Sends these bytes as a SetRequest.
    private void raw(byte[] message) {
        MethodDescriptor<byte[], SetResponse> method = LongboatGrpc.getSetMethod().toBuilder(
                        new RawMarshaller(), LongboatGrpc.getSetMethod().getResponseMarshaller())
                .build();
        ClientCalls.blockingUnaryCall(service.channel, method, CallOptions.DEFAULT, message);
    }

    private static String refused(Runnable call) {
        return reason(catchThrowableOfType(StatusRuntimeException.class, call::run));
    }

    private static final class RawMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            throw new UnsupportedOperationException();
        }
    }
}
