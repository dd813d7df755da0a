package dev.longboat.bench.etcd;

import dev.longboat.bench.load.Usage;
import dev.longboat.bench.results.Row;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The calls of one client at one [QuietSystem]. Confined to the main thread.
final class QuietSeries implements AutoCloseable {
    private final QuietSystem system;
    private final EtcdKvClient client;
    private final Map<QuietJob, CallTimes> times = new EnumMap<>(QuietJob.class);
    private Usage before;
    private long calls;

    QuietSeries(QuietSystem system) {
        this.system = system;
        client = new EtcdKvClient(system.port());
        before = Usage.of(system.target());
    }

    /// Does a job once. A refusal or a wrong response ends the experiment.
    void call(QuietJob job) {
        long nanosBefore = client.callNanosTotal();
        if (!job.run(client, calls++)) {
            throw new IllegalStateException(system.name() + " gave a wrong response in the job '" + job + "'");
        }
        times.computeIfAbsent(job, _ -> new CallTimes()).add(client.callNanosTotal() - nanosBefore);
    }

    /// Returns the rows of `Sheet.QUIET` for the calls since the last time.
    ///
    /// @param slice the cells that all these rows have
    List<Row> endSlice(Row slice) {
        Usage now = Usage.of(system.target());
        Row common = slice.with("system", system.name())
                .with("server_cpu_s", now.since(before).cpuSeconds())
                .with("server_rss_bytes", now.residentBytes());
        List<Row> rows = times.entrySet().stream()
                .map(job -> common.with("job", job.getKey())
                        .with("p50_ms", job.getValue().millis(50))
                        .with("p95_ms", job.getValue().millis(95)))
                .toList();
        before = now;
        times.clear();
        return rows;
    }

    @Override
    public void close() {
        client.close();
    }
}
