package dev.longboat.interop;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;

/// Ends blocking calls without leaking their buffers. Safe for concurrent use.
final class BlockingCalls {
    private BlockingCalls() {}

    /// Cancels a call and drains it, because gRPC frees a response only when it is read.
    static void cancel(BlockingClientCall<?, ?> call, String why) throws InterruptedException {
        call.cancel(why, null);
        try {
            while (call.read() != null) {
                // It arrived before the cancellation.
            }
        } catch (StatusException _) {
            // The status follows the last response.
        }
    }
}
