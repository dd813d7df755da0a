package dev.longboat.grpc.method;

import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;

/// A call whose answers are sent by a [ReplyPump]. The listener's methods run on its event loop,
/// and the pump runs on the reader pool. Safe for concurrent use.
///
/// @param <Q> the request
abstract class PumpedCall<Q> extends ServerCall.Listener<Received<Q>> implements ActiveCall {
    final ServerCall<Received<Q>, Reply> call;
    final ConnectionBudget budget;
    final ReplyPump pump;
    private final CallStatistics statistics;

    PumpedCall(ServerCall<Received<Q>, Reply> call, CallResources resources) {
        this.call = call;
        this.budget = CallMeter.connectionBudget(call);
        this.statistics = resources.statistics();
        this.pump = new ReplyPump(this, resources);
    }

    /// Runs when a source has been sent and closed, even if the call has ended. Another source may
    /// be started then.
    abstract void sourceSent();

    /// Runs instead if a source has failed.
    abstract void sourceFailed(Failure why);

    /// Asks a source for its next message, on behalf of the pump.
    Optional<Reply> next(ReplySource source) {
        return source.next();
    }

    void closeSource(ReplySource source) {
        source.close();
    }

    @Override
    public final void onReady() {
        pump.signal();
    }

    @Override
    public final void onCancel() {
        onComplete();
    }

    @Override
    public final boolean isInTheWay() {
        return pump.isInTheWay();
    }

    /// Closes the call with a failure, or with the message that stands for it. No source may be
    /// open.
    final void refuse(Failure why, FailureReply failures) {
        statistics.errors().increment();
        Optional<Reply> instead = failures.inPlaceOf(why);
        if (instead.isPresent()) {
            pump.send(instead.get());
            call.close(Status.OK, new Metadata());
        } else {
            call.close(why.status(), why.trailers());
        }
    }
}
