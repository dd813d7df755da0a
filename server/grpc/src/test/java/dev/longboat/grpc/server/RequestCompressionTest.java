package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.Transaction;
import io.grpc.Compressor;
import io.grpc.CompressorRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends compressed requests, as a client does whose channel is set to that.
@Tag("ci")
final class RequestCompressionTest {
    private final OpenService service;
    private final LongboatGrpc.LongboatBlockingStub gzip;

    RequestCompressionTest(@TempDir Path directory) {
        service = OpenService.at(directory);
        gzip = service.stub().withCompression("gzip");
    }

    @AfterEach
    void close() {
        service.awaitNothingHeld();
        service.close();
    }

    private static SetRequest set(byte[] value) {
        return SetRequest.newBuilder()
                .setKey(bytes("k"))
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    @Test
    void requestsInGzip_areCarriedOut() {
        for (int length : new int[] {0, 100, 65_529, 65_536, 3 << 20}) {
            SetRequest set = set(OpenService.pattern(length, 1));
            var _ = gzip.set(set);
            assertThat(service.get("k").getValue()).isEqualTo(set.getValue());

            var _ = gzip.transact(Transaction.newBuilder()
                    .addThen(Operation.newBuilder().setSet(set.toBuilder().setKey(bytes("l"))))
                    .build());
            assertThat(service.get("l").getValue()).isEqualTo(set.getValue());
        }
    }

    @Test
    void uploadInGzip_isStored() {
        OpenService.Answer answer = new OpenService.Answer(new CompletableFuture<>());
        var upload =
                LongboatGrpc.newStub(service.channel).withCompression("gzip").setStream(answer);
        upload.onNext(SetStreamRequest.newBuilder()
                .setHead(SetStreamHead.newBuilder().setKey(bytes("k")))
                .build());
        for (int i = 0; i < 20; i++) {
            upload.onNext(SetStreamRequest.newBuilder()
                    .setChunk(ByteString.copyFrom(new byte[1 << 20]))
                    .build());
        }
        upload.onCompleted();

        assertThat(answer.future().join().getWritten().getValueBytes()).isEqualTo(20 << 20);
    }

    @Test
    void requestThatInflatesBeyondTheLimit_isRefusedThere() {
        assertThat(OpenService.refused(() -> gzip.set(set(new byte[20 << 20]))))
                .isEqualTo("INVALID_ARGUMENT VALUE_TOO_LARGE {applied=no, bytes=8388609, bytes_max=8388608}");
        assertThat(service.get("k").hasVersion()).isFalse();
    }

    /// Tests invariant G3. The request would be too long, but it is not inflated so far.
    @Test
    void requestThatInflatesBeyondTheBudget_isRefusedThere() {
        var _ = service.get("k");
        ConnectionBudget connectionBudget =
                service.resources.budget().connectionBudgets().iterator().next();
        long taken = connectionBudget.room() - (1 << 20);
        connectionBudget.take(taken);

        String reason = OpenService.refused(() -> gzip.set(set(new byte[20 << 20])));
        connectionBudget.give(taken);

        assertThat(reason).startsWith("RESOURCE_EXHAUSTED OVERLOADED {applied=no");
    }

    /// Compresses by deflate, whatever it calls that.
    private record Deflate(String name) implements Compressor {
        @Override
        public String getMessageEncoding() {
            return name;
        }

        @Override
        public OutputStream compress(OutputStream out) {
            return new DeflaterOutputStream(out);
        }
    }

    /// Returns how a request in deflate fails, after a plain one has passed on its connection.
    private StatusRuntimeException failureOfDeflate(String name) {
        CompressorRegistry compressors = CompressorRegistry.newEmptyInstance();
        compressors.register(new Deflate(name));
        ManagedChannel channel = NettyChannelBuilder.forTarget(service.channel.authority())
                .usePlaintext()
                .compressorRegistry(compressors)
                .build();
        try {
            var stub = LongboatGrpc.newBlockingStub(channel);
            StatusRuntimeException failure = catchThrowableOfType(
                    StatusRuntimeException.class,
                    () -> stub.withCompression(name).set(set(new byte[9])));
            assertThat(stub.set(set(new byte[1])).getWritten().getVersion()).isOne();
            return failure;
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void otherEncoding_isRefusedWithThoseThatAreSupported() {
        StatusRuntimeException failure = failureOfDeflate("deflate");

        assertThat(failure).hasMessage("UNIMPLEMENTED: the encoding deflate is not supported; use gzip or identity");
        assertThat(Status.trailersFromThrowable(failure))
                .extracting(it -> it.get(Metadata.Key.of("grpc-accept-encoding", Metadata.ASCII_STRING_MARSHALLER)))
                .isEqualTo("identity,gzip");
    }

    /// Tests invariant G6.
    @Test
    void requestThatIsNotGzipAsItSays_endsItsCallAlone() {
        assertThat(failureOfDeflate("gzip")).hasMessageContainingAll("INVALID_ARGUMENT", "cannot be read");
    }
}
