package dev.longboat.bench.kubernetes;

import dev.longboat.bench.etcd.CallTimes;
import dev.longboat.bench.results.Row;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// The calls of one scene. The list begins with the writes, and may outlast them. Immutable.
///
/// @param killNanos when the server's last process was killed; empty if that is long ago
record Traffic(SteadyWrites writes, boolean hasList, OptionalLong killNanos) {
    private static final int PAGE_KEYS = 10_000;

    Traffic(SteadyWrites writes, boolean hasList) {
        this(writes, hasList, OptionalLong.empty());
    }

    /// Makes and checks all calls, and returns their times as cells of a row.
    Row run(int port) throws InterruptedException {
        PodList pods = new PodList(writes.nodes() * Kind.PODS_PER_NODE, PAGE_KEYS);
        try (Wire wire = new Wire(port);
                ExecutorService lister = Executors.newSingleThreadExecutor()) {
            CheckedWatch watch = new CheckedWatch();
            long revision = watch.begin(wire);
            CompletableFuture<Row> list = CompletableFuture.supplyAsync(
                    () -> hasList ? Row.EMPTY.with("list_s", pods.run(port)) : Row.EMPTY, lister);
            List<SteadyWrites.Written> written = writes.run(wire::txn, revision);
            Row listed = list.join();
            watch.expect(written.stream().map(SteadyWrites.Written::change));
            CallTimes times = new CallTimes();
            written.forEach(write -> times.add(write.nanos()));
            if (killNanos.isPresent()) {
                listed = listed.with("recovered_s", writes.secondsUntilCalm(killNanos.getAsLong(), written));
            }
            return listed.with("p50_ms", times.millis(50))
                    .with("p99_ms", times.millis(99))
                    .with("longest_ms_by_second", longestBySecond(written));
        }
    }

    private String longestBySecond(List<SteadyWrites.Written> written) {
        return written.stream()
                .map(SteadyWrites.Written::nanos)
                .gather(Gatherers.windowFixed(writes.perSecond()))
                .map(second -> Long.toString(TimeUnit.NANOSECONDS.toMillis(Collections.max(second))))
                .collect(Collectors.joining(" "));
    }
}
