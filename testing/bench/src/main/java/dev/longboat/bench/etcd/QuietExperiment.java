package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures fresh servers that get only a few calls a second, from their first minute. Confined to
/// the main thread.
///
/// Both servers run at once. Their calls are spread evenly over time, so each call meets a machine
/// at rest. Only this program is warmed up, at an etcd that is then thrown away: a slow client
/// would bring every ratio nearer to 1.
@Command(name = QuietExperiment.NAME, description = "Latency and memory at 30 calls a second, with no warm-up.")
public final class QuietExperiment extends EtcdExperiment {
    public static final String NAME = "quiet";

    static final AgedKeys KEYS = new AgedKeys("/quiet", 100, 600);

    private static final int SLICES = 2;
    private static final int ROUNDS_PER_SECOND = 10;

    /// What a client does ten times a second.
    enum Job {
        GET,
        /// Compares the value of a key, and writes it again.
        TXN,
        LIST;

        /// Does the job once, and returns whether every response was right.
        boolean run(EtcdClient client, long call) {
            ByteString key = KEYS.key(call % KEYS.liveCount());
            ByteString value = KEYS.value(call % KEYS.liveCount());
            Compare.Builder same = Compare.newBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.VALUE)
                    .setValue(value);
            return switch (this) {
                case GET ->
                    client.range(RangeRequest.newBuilder().setKey(key)).getKvsList().stream()
                            .anyMatch(pair -> pair.getValue().equals(value));
                case TXN ->
                    client.txn(TxnRequest.newBuilder().addCompare(same).addSuccess(EtcdClient.putOp(key, value)))
                            .getSucceeded();
                case LIST -> AgedJob.LIST.run(client, KEYS, call);
            };
        }
    }

    /// A server with its client.
    private record Quiet(String name, ServerProcess server, EtcdClient client) implements AutoCloseable {
        @Override
        public void close() {
            client.close();
            server.close();
        }
    }

    @Option(names = "--seconds", paramLabel = "S", description = "Each of two periods (default ${DEFAULT-VALUE}).")
    private double seconds = 60;

    @Option(names = "--warm-up", paramLabel = "S", description = "For this program's JIT (default ${DEFAULT-VALUE}).")
    private double warmUp = 15;

    public QuietExperiment() {
        super(NAME, Sheet.QUIET);
    }

    @Override
    String extent() {
        require(seconds > 0 && warmUp >= 0, "--seconds must be above 0, and --warm-up 0 or more");
        return SLICES + " slices of " + seconds + " s";
    }

    @Override
    List<Row> measure(Path directory, Rows known) throws IOException {
        try (Quiet other = load(ETCD, directory.resolve("warm-up"))) {
            for (long start = System.nanoTime(), call = 0; (System.nanoTime() - start) / 1e9 < warmUp; call++) {
                Job.values()[(int) (call % Job.values().length)].run(other.client(), call);
            }
        }
        List<Row> rows = new ArrayList<>();
        try (Quiet etcd = load(ETCD, directory);
                Quiet ours = load(LONGBOAT, directory)) {
            for (int slice = 1; slice <= SLICES; slice++) {
                rows.addAll(slice(
                        List.of(ours, etcd), Row.EMPTY.with("layout", "server").with("second", slice * seconds)));
            }
        }
        return rows;
    }

    /// Writes all keys in one call, which warms up next to nothing.
    private Quiet load(String system, Path directory) throws IOException {
        ServerProcess server = start(system, directory, 1);
        EtcdClient client = new EtcdClient(server.port());
        AgedScene.HOT.load(client, KEYS, 0);
        return new Quiet(system, server, client);
    }

    /// The order of the systems changes with each round, so that none is always the first.
    private List<Row> slice(List<Quiet> systems, Row cells) {
        List<Usage> before =
                systems.stream().map(system -> Usage.of(system.server())).toList();
        Map<String, CallTimes> times = new HashMap<>();
        long dueNanos = System.nanoTime();
        for (int round = 0; round < seconds * ROUNDS_PER_SECOND; round++) {
            long call = round;
            for (Job job : Job.values()) {
                for (Quiet system : round % 2 == 0 ? systems : systems.reversed()) {
                    dueNanos += TimeUnit.SECONDS.toNanos(1) / ROUNDS_PER_SECOND / Job.values().length / systems.size();
                    sleepUntil(dueNanos);
                    long nanos = system.client().nanosOf(job, () -> job.run(system.client(), call));
                    times.computeIfAbsent(system.name() + job, _ -> new CallTimes())
                            .add(nanos);
                }
            }
        }
        List<Row> rows = new ArrayList<>();
        for (Quiet system : systems) {
            Usage used = Usage.of(system.server()).since(before.get(systems.indexOf(system)));
            for (Job job : Job.values()) {
                CallTimes calls = Objects.requireNonNull(times.get(system.name() + job));
                rows.add(cells.with("system", system.name())
                        .with("job", job.name().toLowerCase(Locale.ROOT))
                        .with("p50_ms", calls.millis(50))
                        .with("p95_ms", calls.millis(95))
                        .with("server_cpu_s", used.cpuSeconds())
                        .with("server_rss_bytes", used.residentBytes()));
            }
        }
        return rows;
    }

    @Override
    int show(Rows figures) {
        table(figures).print();
        return 0;
    }

    /// Returns the summary of [Sheet#QUIET], with a column for each system and slice.
    public static Grid table(Rows figures) {
        Map<String, ToDoubleFunction<Rows>> lines = new LinkedHashMap<>();
        figures.distinct("job")
                .forEach(job -> lines.put(
                        job + ", median ms", own -> own.where("job", job).most("p50_ms")));
        lines.put("worst p95, ms", own -> own.most("p95_ms"));
        lines.put("CPU seconds", own -> own.most("server_cpu_s"));
        lines.put("resident MiB", own -> own.most("server_rss_bytes") / MIB);
        Map<String, Rows> columns = figures.by(row -> row.text("system") + ", until " + row.whole("second") + " s");
        List<List<String>> rows = new ArrayList<>();
        lines.forEach((name, figure) -> rows.add(Grid.cells(
                "server: " + name, columns.values().stream().map(own -> Tables.number(figure.applyAsDouble(own))))));
        return new Grid(Grid.cells("figure", columns.keySet().stream()), figures.isEmpty() ? List.of() : rows);
    }
}
