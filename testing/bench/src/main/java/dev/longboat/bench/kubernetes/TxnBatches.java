package dev.longboat.bench.kubernetes;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/// Gathers puts and deletes into the largest Txns that default settings allow, and keeps a few in
/// flight. Confined to one thread.
final class TxnBatches {
    private static final int OPERATIONS_MAX = 128;
    private static final int IN_FLIGHT_MAX = 8;

    private final Wire wire;
    private final LongConsumer progress;
    private final Map<ByteString, RequestOp> batch = new LinkedHashMap<>();
    private final Queue<CompletableFuture<TxnResponse>> inFlight = new ArrayDeque<>();
    private long valueBytes;

    /// @param progress is told the bytes of the values so far
    TxnBatches(Wire wire, LongConsumer progress) {
        this.wire = wire;
        this.progress = progress;
    }

    void add(RequestOp operation) {
        ByteString key = operation.hasRequestPut()
                ? operation.getRequestPut().getKey()
                : operation.getRequestDeleteRange().getKey();
        if (batch.size() == OPERATIONS_MAX || batch.containsKey(key)) {
            send();
        }
        batch.put(key, operation);
        valueBytes += operation.getRequestPut().getValue().size();
    }

    private void send() {
        if (inFlight.size() == IN_FLIGHT_MAX) {
            inFlight.remove().join();
        }
        inFlight.add(
                wire.txn(TxnRequest.newBuilder().addAllSuccess(batch.values()).build()));
        batch.clear();
        progress.accept(valueBytes);
    }

    /// Sends the rest, and waits until everything is stored.
    void finish() {
        send();
        inFlight.forEach(CompletableFuture::join);
    }
}
