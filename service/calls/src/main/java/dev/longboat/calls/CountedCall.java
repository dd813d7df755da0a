package dev.longboat.calls;

import com.google.protobuf.ByteString;
import io.grpc.Status;

/// A call that does not come by gRPC, and is counted like one that does: in the [Pulse], the
/// [SlowCalls], the errors and the times of calls. Confined to one thread.
public final class CountedCall {
    private final CallStatistics statistics;

    private final String method;
    private final SlowCalls.Course course;
    private final long begunNanos;

    /// Is told the time of each call. Safe for concurrent use.
    @FunctionalInterface
    public interface Times {
        void took(String method, Status.Code status, long nanos);
    }

    CountedCall(CallStatistics statistics, String method) {
        this.statistics = statistics;

        this.method = method;
        this.course = statistics.slowCalls().course();
        this.begunNanos = statistics.clock().monotonicNanos();
        course.begin(1);
        course.taken();
    }

    /// Notes which key the call names.
    public void about(String key) {
        course.about(ByteString.copyFromUtf8(key));
    }

    /// Ends a call that has been answered and has changed nothing.
    public void read(String user) {
        end(SlowCalls.Outcome.READ, Status.Code.OK, user);
    }

    /// Ends a call whose change is done.
    public void written(String user) {
        end(SlowCalls.Outcome.WRITTEN, Status.Code.OK, user);
    }

    /// Ends a call that has failed or was given up.
    public void failed(Status.Code status, String user) {
        if (status != Status.Code.CANCELLED) {
            statistics.errors().increment();
        }
        end(SlowCalls.Outcome.FAILED, status, user);
    }

    private void end(SlowCalls.Outcome outcome, Status.Code status, String user) {
        course.told(outcome);
        if (course.end()) {
            course.list(method, user);
        }
        statistics.times().took(method, status, statistics.clock().monotonicNanos() - begunNanos);
    }
}
