package dev.longboat.bench.kubernetes;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/// Txns that are due at a fixed rate, whether or not earlier ones have been answered (B2). One in
/// 16 writes a Pod, and the others a Lease. Immutable.
///
/// Each compares the revision of its key, as Kubernetes does, but only asks that it be above 0. To
/// know the exact one, the client would have to read a restarted server, and so warm it up.
record SteadyWrites(int nodes, int perSecond, double seconds) {
    private static final int POD_EVERY = 16;

    /// A disk that is busy with a list may hold a single write for half of this time.
    private static final long PROMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// An acknowledged write. Immutable.
    ///
    /// @param dueNanos when it was due, by the monotonic clock
    /// @param nanos the time from then
    record Written(CheckedWatch.Change change, long dueNanos, long nanos) {}

    /// Returns the seconds from a moment until no write waits for earlier ones any more: until the
    /// first second in which each is answered promptly. Infinite if there is no such second.
    double secondsUntilCalm(long fromNanos, List<Written> written) {
        int enough = Math.min(perSecond, written.size());
        int prompt = 0;
        for (int i = 0; i < written.size(); i++) {
            prompt = written.get(i).nanos() <= PROMPT_NANOS ? prompt + 1 : 0;
            if (prompt == enough) {
                Written first = written.get(i + 1 - enough);
                return (first.dueNanos() + first.nanos() - fromNanos) / 1e9;
            }
        }
        return Double.POSITIVE_INFINITY;
    }

    /// Makes all writes, and throws if one has failed.
    ///
    /// @param first the number of the first write, so that each scene can take other Pods
    List<Written> run(Function<TxnRequest, CompletableFuture<TxnResponse>> server, long first) {
        List<CompletableFuture<Written>> calls = new ArrayList<>();
        long startNanos = System.nanoTime();
        for (long call = 0; call < perSecond * seconds; call++) {
            RequestOp put = (call % POD_EVERY == 0 ? Kind.POD : Kind.LEASE).put(nodes, first + call);
            ByteString key = put.getRequestPut().getKey();
            TxnRequest request = TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder()
                            .setKey(key)
                            .setTarget(Compare.CompareTarget.MOD)
                            .setResult(Compare.CompareResult.GREATER)
                            .setModRevision(0))
                    .addSuccess(put)
                    .build();
            long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(call) / perSecond;
            while (dueNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            calls.add(server.apply(request).thenApply(response -> {
                long nanos = System.nanoTime() - dueNanos;
                if (!response.getSucceeded()) {
                    throw new IllegalStateException("a write did not find " + key.toStringUtf8());
                }
                return new Written(
                        CheckedWatch.Change.of(
                                response.getHeader().getRevision(),
                                key,
                                put.getRequestPut().getValue()),
                        dueNanos,
                        nanos);
            }));
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }
}
