package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.bench.results.Row;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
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

    /// Makes all writes under a watch, checks them, and returns their times as cells of a row.
    ///
    /// @param hasList   whether a list of all Pods begins with the writes; it may outlast them
    /// @param fromNanos the moment from which the time to the end of a backlog counts
    Row play(int port, boolean hasList, long fromNanos) throws InterruptedException {
        PodList pods = new PodList(nodes * Kind.PODS_PER_NODE, 10_000);
        try (EtcdClient client = new EtcdClient(port);
                ExecutorService lister = Executors.newSingleThreadExecutor()) {
            CheckedWatch watch = new CheckedWatch();
            long revision = watch.begin(client);
            CompletableFuture<Row> list = CompletableFuture.supplyAsync(
                    () -> hasList ? Row.EMPTY.with("list_s", pods.run(port)) : Row.EMPTY, lister);
            List<Written> written = run(client::begin, revision);
            Row listed = list.join();
            watch.expect(written.stream().map(Written::change));
            CallTimes times = new CallTimes();
            written.forEach(write -> times.add(write.nanos()));
            return listed.with("p50_ms", times.millis(50))
                    .with("p99_ms", times.millis(99))
                    .with("recovered_s", secondsUntilCalm(fromNanos, written));
        }
    }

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
            ByteString value = put.getRequestPut().getValue();
            TxnRequest request = TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder()
                            .setKey(key)
                            .setTarget(Compare.CompareTarget.MOD)
                            .setResult(Compare.CompareResult.GREATER)
                            .setModRevision(0))
                    .addSuccess(put)
                    .build();
            long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(call) / perSecond;
            EtcdExperiment.sleepUntil(dueNanos);
            calls.add(server.apply(request).thenApply(response -> {
                long nanos = System.nanoTime() - dueNanos;
                if (!response.getSucceeded()) {
                    throw new IllegalStateException("a write did not find " + key.toStringUtf8());
                }
                long revision = response.getHeader().getRevision();
                return new Written(CheckedWatch.Change.of(revision, key, value), dueNanos, nanos);
            }));
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }
}
