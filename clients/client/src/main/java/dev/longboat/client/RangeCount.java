package dev.longboat.client;

import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeEnd;
import dev.longboat.proto.v1.RangeRequest;
import io.grpc.CallOptions;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Iterator;

/// Asks the server how many keys a query selects. Immutable.
final class RangeCount {
    /// Whoever may read any key may count these, and so learn the store's revision.
    static final KeyRange NO_KEYS = KeyRange.between(new byte[1], new byte[1]);

    private RangeCount() {}

    /// Returns the end of the answer, which has the count and the revision.
    static RangeEnd read(CallDriver calls, KeyRange keys, View view) {
        return calls.run(() ->
                once(calls, WireEncoder.range(keys, view).setCountOnly(true).build()));
    }

    private static RangeEnd once(CallDriver calls, RangeRequest request) {
        try {
            Iterator<RangeChunk> chunks = ClientCalls.blockingServerStreamingCall(
                    calls.channel(),
                    LongboatGrpc.getRangeMethod(),
                    CallOptions.DEFAULT.withDeadline(calls.deadline()).withOption(ReadBalancer.IS_LONG, true),
                    request);
            while (chunks.hasNext()) {
                RangeChunk chunk = chunks.next();
                if (chunk.hasEnd()) {
                    return chunk.getEnd();
                }
            }
        } catch (StatusRuntimeException e) {
            throw calls.failure(e, Effect.READ, true);
        }
        throw Failures.local(Code.UNAVAILABLE, "the count ended before it was whole");
    }

    static long revision(CallDriver calls) {
        return read(calls, NO_KEYS, View.NEWEST).getRevision();
    }
}
