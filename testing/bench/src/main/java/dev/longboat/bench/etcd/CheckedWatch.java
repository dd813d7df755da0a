package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// A watch of all keys with their previous values, whose events must be exactly the acknowledged
/// writes. It ends with its connection. Safe for concurrent use.
final class CheckedWatch implements StreamObserver<WatchResponse> {
    private final CompletableFuture<Long> created = new CompletableFuture<>();

    /// Each event, or why there is none.
    private final BlockingQueue<CompletableFuture<Change>> events = new LinkedBlockingQueue<>();

    /// A write without its value, which the garbage collector would have to copy. Immutable.
    record Change(long revision, String key, long checksum) {
        static Change of(long revision, ByteString key, ByteString value) {
            CRC32C checksum = new CRC32C();
            checksum.update(value.toByteArray());
            return new Change(revision, key.toStringUtf8(), checksum.getValue());
        }
    }

    /// Begins to watch, and returns the revision of that moment.
    long begin(EtcdClient client) {
        ByteString all = ByteString.copyFromUtf8("\0");
        WatchGrpc.newStub(client.channel())
                .watch(this)
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(all)
                                .setRangeEnd(all)
                                .setPrevKv(true))
                        .build());
        return created.orTimeout(EtcdClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /// Waits for the events of these writes, and throws if one is missing, wrong or out of order.
    void expect(Stream<Change> written) throws InterruptedException {
        for (Change write :
                written.sorted(Comparator.comparingLong(Change::revision)).toList()) {
            CompletableFuture<Change> event = events.poll(EtcdClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (event == null || !event.join().equals(write)) {
                throw new IllegalStateException(
                        "the watch gave " + (event == null ? "nothing" : event.join()) + " instead of " + write);
            }
        }
    }

    @Override
    public void onNext(WatchResponse response) {
        if (response.getCanceled()) {
            onError(new IllegalStateException("the watch was cancelled: " + response.getCancelReason()));
        }
        created.complete(response.getHeader().getRevision());
        for (var event : response.getEventsList()) {
            KeyValue now = event.getKv();
            if (event.getPrevKv().getVersion() != now.getVersion() - 1
                    || event.getPrevKv().getValue().size() != now.getValue().size()) {
                onError(new IllegalStateException(
                        "an event lacks the previous value of " + now.getKey().toStringUtf8()));
            }
            events.add(
                    CompletableFuture.completedFuture(Change.of(now.getModRevision(), now.getKey(), now.getValue())));
        }
    }

    @Override
    public void onError(Throwable failure) {
        created.completeExceptionally(failure);
        events.add(CompletableFuture.failedFuture(failure));
    }

    @Override
    public void onCompleted() {
        onError(new IllegalStateException("the server has ended the watch"));
    }
}
