package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetStreamResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Status.Code;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Collects a value that is too long for one message in memory, for a future, whose actions could
/// not wait for it. Confined to the network's thread, which calls every method but `start`.
final class LargeGet implements StreamObserver<GetStreamResponse> {
    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 8;

    private final CallDriver calls;
    private final CompletableFuture<Optional<KeyValue>> future = new CompletableFuture<>();
    private @Nullable KeyVersion version;
    private byte[] value = new byte[0];
    private int received;

    private LargeGet(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns an array for the value of a version.
    static byte[] arrayFor(KeyVersion version) {
        if (version.valueBytes() > ARRAY_BYTES_MAX) {
            throw Failures.invalid(
                    ErrorReason.VALUE_TOO_LARGE,
                    "a value of " + version.valueBytes() + " bytes does not fit an array; stream it");
        }
        return new byte[(int) version.valueBytes()];
    }

    /// Starts to read the value that `omitted` describes. It reads in the same view again and not
    /// at the revision of that version, which may be older than the oldest readable one. So if the
    /// key has changed meanwhile, a read of the newest version returns the newer value.
    static CompletableFuture<Optional<KeyValue>> start(CallDriver calls, View view, KeyVersion omitted) {
        LargeGet get = new LargeGet(calls);
        GetRequest request = WireEncoder.get(omitted.key(), view, false);
        CallOptions options = CallOptions.DEFAULT.withDeadline(calls.deadline(omitted.valueBytes()));
        ClientCall<GetRequest, GetStreamResponse> call =
                calls.channel().newCall(LongboatGrpc.getGetStreamMethod(), options);
        CallDriver.cancelWith(get.future, call);
        ClientCalls.asyncServerStreamingCall(call, request, get);
        return get.future;
    }

    @Override
    public void onNext(GetStreamResponse part) {
        if (part.hasHead()) {
            if (part.getHead().hasVersion()) {
                KeyVersion found = WireDecoder.version(part.getHead().getVersion());
                value = arrayFor(found);
                version = found;
            }
            return;
        }
        ByteString chunk = part.getChunk();
        if (received + chunk.size() > value.length) {
            throw WireDecoder.notUnderstood("more of a value than there is");
        }
        chunk.copyTo(value, received);
        received += chunk.size();
    }

    @Override
    public void onError(Throwable thrown) {
        LongboatException failure = calls.failure(thrown, Effect.READ, true);
        Delivery.run(() -> future.completeExceptionally(failure));
    }

    @Override
    public void onCompleted() {
        Delivery.run(this::complete);
    }

    private void complete() {
        KeyVersion found = version;
        if (found == null) {
            future.complete(Optional.empty());
        } else if (received != value.length) {
            future.completeExceptionally(Failures.local(
                    Code.UNAVAILABLE, "the value ended after " + received + " of " + value.length + " bytes"));
        } else {
            future.complete(Optional.of(new KeyValue(found, Value.wrap(value))));
        }
    }
}
