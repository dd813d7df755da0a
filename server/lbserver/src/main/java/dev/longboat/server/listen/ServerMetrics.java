package dev.longboat.server.listen;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.calls.CallResources;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.server.health.CertificateCheck;
import dev.longboat.web.CallTimer;
import dev.longboat.web.Metrics;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The metrics of a server, for every port that shows them. They are made when somebody asks for
/// them first, because they then measure every call. Safe for concurrent use.
public final class ServerMetrics implements AutoCloseable {
    private final CallResources resources;
    private final Store store;
    private final CallTimer calls;
    private final CertificateCheck certificates;

    @GuardedBy("this")
    private @Nullable Metrics metrics;

    /// @param calls measures the calls of the services once somebody asks for metrics
    public ServerMetrics(CallResources resources, Store store, CallTimer calls, CertificateCheck certificates) {
        this.resources = resources;
        this.store = store;
        this.calls = calls;
        this.certificates = certificates;
    }

    public synchronized Metrics get() {
        if (metrics == null) {
            LongSupplier freeBytes =
                    () -> Math.max(0, store.statistics().space().freeBytes());
            metrics = new Metrics(resources, store::statistics, freeBytes, calls);
            metrics.measureHistory(store.space()::historySince, Clock.system());
            for (String role : certificates.roles()) {
                metrics.measureCertificate(role, () -> certificates.secondsLeft(role));
            }
        }
        return metrics;
    }

    @Override
    public synchronized void close() {
        if (metrics != null) {
            metrics.close();
        }
    }
}
