package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/// Gathers puts and deletes into Txns, none of which may change a key twice. Closing it sends the
/// rest, and waits until everything is stored. Confined to one thread.
final class TxnBatches implements AutoCloseable {
    private final EtcdClient client;
    private final int operationsMax;
    private final int inFlightMax;
    private final Map<ByteString, RequestOp> batch = new LinkedHashMap<>();
    private final Queue<CompletableFuture<TxnResponse>> inFlight = new ArrayDeque<>();

    /// @param inFlightMax how many Txns may be under way; only 1 keeps their order
    TxnBatches(EtcdClient client, int operationsMax, int inFlightMax) {
        this.client = client;
        this.operationsMax = operationsMax;
        this.inFlightMax = inFlightMax;
    }

    void add(RequestOp operation) {
        ByteString key = operation.hasRequestPut()
                ? operation.getRequestPut().getKey()
                : operation.getRequestDeleteRange().getKey();
        if (batch.size() == operationsMax || batch.containsKey(key)) {
            send();
        }
        batch.put(key, operation);
    }

    private void send() {
        if (inFlight.size() == inFlightMax) {
            inFlight.remove().join();
        }
        inFlight.add(client.begin(
                TxnRequest.newBuilder().addAllSuccess(batch.values()).build()));
        batch.clear();
    }

    @Override
    public void close() {
        send();
        inFlight.forEach(CompletableFuture::join);
    }
}
