package dev.longboat.grpc.server;

import dev.longboat.calls.CallStatistics;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Knows whether the caller still waits for one request of a session, and reports how long it took.
/// Nothing is scheduled: the timeout is looked at when work has waited. Safe for concurrent use.
final class RequestTimer {
    private final CallStatistics statistics;
    private final String method;
    private final long begunNanos;
    private final long timeoutNanos;
    private final AtomicBoolean owesReport;
    private volatile boolean cancelled;

    /// @param reports whether the request counts as a call in the metrics
    RequestTimer(CallStatistics statistics, SessionItem item, boolean reports) {
        this.statistics = statistics;
        this.method = item.request().method();
        this.begunNanos = statistics.clock().monotonicNanos();
        this.timeoutNanos = item.timeoutMs() > 0 ? TimeUnit.MILLISECONDS.toNanos(item.timeoutMs()) : Long.MAX_VALUE;
        this.owesReport = new AtomicBoolean(reports);
    }

    void cancel() {
        cancelled = true;
        stop(Status.Code.CANCELLED);
    }

    boolean isGivenUp() {
        return cancelled || elapsedNanos() >= timeoutNanos;
    }

    /// Reports the time of the request, unless that has been done.
    void stop(Status.Code status) {
        if (owesReport.compareAndSet(true, false)) {
            long nanos = elapsedNanos();
            statistics.multiplexedCalls().increment();
            statistics.times().took(method, nanos >= timeoutNanos ? Status.Code.CANCELLED : status, nanos);
        }
    }

    private long elapsedNanos() {
        return statistics.clock().monotonicNanos() - begunNanos;
    }
}
