package dev.longboat.web;

import com.sun.management.OperatingSystemMXBean;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.StoreStatistics;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConditionReport;
import dev.longboat.calls.ConditionType;
import dev.longboat.disk.Clock;
import io.grpc.Status;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/// The metrics of a server, as text that Prometheus reads. `docs/metrics.md` describes them. Safe
/// for concurrent use.
public final class Metrics implements AutoCloseable {
    private static final Duration[] BUCKETS = LongStream.of(
                    100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 500_000, 2_000_000, 10_000_000)
            .mapToObj(micros -> Duration.ofNanos(micros * 1000))
            .toArray(Duration[]::new);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Supplier<StoreStatistics> figures;
    private final CallStatistics statistics;
    private final NodeMetrics node;
    private final Optional<SiteMetrics> site;
    private final ConcurrentHashMap<Kind, Timer> timers = new ConcurrentHashMap<>();

    /// The statistics of the store for the current scrape. All metrics of a scrape read the same
    /// ones, so that they are consistent.
    private volatile StoreStatistics store;

    private volatile ConditionReport conditions = ConditionReport.EMPTY;

    private record Kind(String method, Status.Code code) {}

    /// Registers the metrics of a server that works with `resources`.
    ///
    /// @param figures reads the figures of the whole store, which no request of a caller gets
    /// @param freeBytes how many bytes are free on the disk of the data directory
    /// @param calls measures the calls of the APIs from now on
    public Metrics(
            CallResources resources, Supplier<StoreStatistics> figures, LongSupplier freeBytes, CallTimer calls) {
        this.figures = figures;
        this.statistics = resources.statistics();
        this.store = figures.get();
        this.node = new NodeMetrics(resources, registry);
        this.site = SiteMetrics.of(resources.sites(), registry);
        operations(resources.statistics());
        registerConditions();
        journal();
        storage();
        compaction();
        caches();
        resources.statistics().backups().ifPresent(_ -> backups(resources.statistics()));
        ByteBudget budget = resources.budget();
        gauge("longboat.budget.held", "bytes", "bytes of requests and answers in flight", _ -> budget.bytesHeld());
        gauge(
                "longboat.budget.limit",
                "bytes",
                "what all connections together may have in flight",
                _ -> budget.bytesMax());
        gauge("longboat.disk.free", "bytes", "what the data directory's disk still takes", _ -> freeBytes.getAsLong());
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        collections.bindTo(registry);
        standardNames();
        calls.measure(this::took);
        resources.statistics().measure(this::took);
    }

    private void took(String method, Status.Code status, long nanos) {
        timers.computeIfAbsent(new Kind(method, status), this::timer).record(nanos, TimeUnit.NANOSECONDS);
    }

    /// Micrometer's names for these figures break the conventions of Prometheus. They stay, for the
    /// dashboards that use them.
    private void standardNames() {
        counter("process.cpu", "seconds", "processor time that the process has used", _ -> cpuSeconds());
        Runtime runtime = Runtime.getRuntime();
        gauge("system.cpus", "", "processors that the process may use", _ -> runtime.availableProcessors());
    }

    private static double cpuSeconds() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime() / 1e9;
    }

    private Timer timer(Kind kind) {
        return Timer.builder("longboat.call")
                .description("calls from their headers to their status")
                .tag("method", kind.method())
                .tag("status", kind.code().name())
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    /// Adds the metric that says how far back undo reaches.
    ///
    /// @param since tells when the oldest change was made that can be undone
    public void measureHistory(Supplier<Optional<Instant>> since, Clock clock) {
        gauge(
                "longboat.history.age",
                "seconds",
                "of the oldest change that can be undone",
                _ -> since.get()
                        .map(time -> Math.max(0, clock.wallMillis() / 1000 - time.getEpochSecond()))
                        .orElse(0L));
    }

    /// Adds the metric that says when the certificates of a role end.
    public void measureCertificate(String role, Supplier<Number> secondsLeft) {
        Gauge.builder("longboat.certificate.expiry", secondsLeft)
                .description("until the first certificate of a role ends")
                .baseUnit("seconds")
                .tag("certificate", role)
                .register(registry);
    }

    private void registerConditions() {
        for (ConditionType type : ConditionType.values()) {
            Gauge.builder("longboat.condition", () -> conditions.own().contains(type) ? 1 : 0)
                    .description("1 while this server finds something that needs a person")
                    .tag("condition", type.id())
                    .tag("severity", type.severity())
                    .register(registry);
        }
    }

    /// Returns all metrics with their current values.
    public String text() {
        CompletableFuture<ConditionReport> report = statistics.conditions();
        node.refresh();
        conditions = report.join();
        site.ifPresent(SiteMetrics::refresh);
        store = figures.get();
        return registry.scrape();
    }

    private void operations(CallStatistics services) {
        Map<String, LongAdder> counts = Map.of(
                "set", services.sets(),
                "get", services.gets(),
                "prefix", services.prefixes(),
                "range", services.ranges(),
                "delete", services.deletes(),
                "transaction", services.transactions());
        counts.forEach((operation, count) -> FunctionCounter.builder("longboat.operations", count, LongAdder::sum)
                .description("operations that all APIs were asked for, those of sessions too")
                .tag("operation", operation)
                .register(registry));
        gauge("longboat.watches", "", "watches that are open", sum(services.watches()));
        counter("longboat.watch.events", "", "changes that were reported to watches", sum(services.watchEvents()));
        counter(
                "longboat.multiplexed.calls",
                "",
                "calls that came through multiplexed sessions",
                sum(services.multiplexedCalls()));
        counter("longboat.errors", "", "requests that were answered with an error", sum(services.errors()));
    }

    private static ToDoubleFunction<StoreStatistics> sum(LongAdder count) {
        return _ -> count.doubleValue();
    }

    private void journal() {
        counter("longboat.journal.syncs", "", "durable writes", StoreStatistics::syncs);
        counter("longboat.journal.batches", "", "groups of changes written together", StoreStatistics::batches);
        counter("longboat.journal.payload", "bytes", "changes and values written", StoreStatistics::payloadBytes);
        counter("longboat.journal.padding", "bytes", "written to fill blocks", StoreStatistics::paddingBytes);
    }

    private void storage() {
        gauge("longboat.revision", "", "of the newest change", s -> s.revision());
        gauge("longboat.revision.oldest", "", "the oldest that can be read", s -> s.oldestRevision());
        gauge("longboat.keys", "", "keys that exist", s -> s.keys());
        gauge("longboat.leases", "", "leases that there are", s -> s.leases());
        gauge("longboat.damaged.files", "", "files that are known to be damaged", s -> s.damagedFiles());
        gauge(
                "longboat.store.full",
                "",
                "1 while a full disk or the quota makes the store refuse new values",
                s -> s.space().alarm() == SpaceStatistics.Alarm.NONE ? 0 : 1);
        gauge("longboat.history", "bytes", "of all journal segments: values, history, padding", s -> s.journalBytes());
        gauge("longboat.tables", "", "sorted tables", s -> s.tables());
        gauge("longboat.tables.size", "bytes", "of all sorted tables", s -> s.tableBytes());
        gauge("longboat.memtables.size", "bytes", "of all memtables, on the heap", s -> s.memtableBytes());
    }

    private void compaction() {
        counter("longboat.compactions", "", "merges of tables", StoreStatistics::compactions);
        counter("longboat.compaction.read", "bytes", "of tables that merges read", s -> s.compactionReadBytes());
        counter("longboat.compaction.written", "bytes", "of tables that merges wrote", s -> s.compactionWrittenBytes());
        counter("longboat.compaction.forgotten", "rows", "that merges left out", StoreStatistics::rowsForgotten);
    }

    /// Without a backup the age is infinite, so that an alert on it fires.
    private void backups(CallStatistics server) {
        gauge("longboat.backup.age", "seconds", "since a good scheduled backup last had all changes", _ -> {
            OptionalLong millis = server.backupAgeMillis();
            return millis.isPresent() ? millis.getAsLong() / 1000.0 : Double.POSITIVE_INFINITY;
        });
        counter(
                "longboat.backup.failures",
                "",
                "failed or stalled attempts, damaged objects, and rival writers",
                _ -> server.backups().orElseThrow().failures());
    }

    private void caches() {
        gauge("longboat.cache.size", "bytes", "of both caches, in native memory", s -> s.cacheBytes());
        cache("value", StoreStatistics::valueHits, StoreStatistics::valueMisses);
        cache("block", StoreStatistics::blockHits, StoreStatistics::blockMisses);
    }

    private void cache(String name, ToDoubleFunction<StoreStatistics> hits, ToDoubleFunction<StoreStatistics> misses) {
        counter("longboat.cache.hits", "", "found in memory", hits, "cache", name);
        counter("longboat.cache.misses", "", "read from disk", misses, "cache", name);
    }

    /// @param tags names and values, in turn
    private void counter(
            String name, String unit, String description, ToDoubleFunction<StoreStatistics> value, String... tags) {
        FunctionCounter.builder(name, this, metrics -> value.applyAsDouble(metrics.store))
                .description(description)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags)
                .register(registry);
    }

    private void gauge(
            String name, String unit, String description, ToDoubleFunction<StoreStatistics> value, String... tags) {
        Gauge.builder(name, this, metrics -> value.applyAsDouble(metrics.store))
                .description(description)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags)
                .register(registry);
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
