package dev.longboat.grpc.method;

import com.google.protobuf.MessageLite;
import dev.longboat.access.Authorization;
import dev.longboat.access.Origin;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// A method that exchanges passwords for tokens. After failures, the next attempts must wait. They
/// do so on the timer and take no thread, so nobody else notices. Safe for concurrent use.
///
/// @param <Q> the request
public record LoginMethod<Q>(CallResources resources, Handler<Q> handler)
        implements ServerCallHandler<Received<Q>, Reply> {
    /// How long a caller waits at most before they are told to come back later.
    private static final long WAIT_MILLIS_MAX = 20_000;

    /// Checks the password of a request. Runs on the reader pool, and may block.
    ///
    /// @param <Q> the request
    @FunctionalInterface
    public interface Handler<Q> {
        /// Returns the response. It is called again if it throws an [UnauthenticatedException]
        /// that says to wait.
        ///
        /// @param before what the caller shows of an earlier login
        MessageLite login(Q request, Origin from, Optional<Authorization> before);
    }

    private record Attempt<Q>(Q request, Origin from, Optional<Authorization> before, Responder responder) {}

    @Override
    public ServerCall.Listener<Received<Q>> startCall(ServerCall<Received<Q>, Reply> call, Metadata headers) {
        Origin from = Origin.of(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        Optional<Authorization> before = Optional.ofNullable(Admission.shown(resources.access(), call, headers));
        return UnaryMethod.<Q>forStrangers(
                        resources, (request, responder) -> begin(new Attempt<>(request, from, before, responder), 0))
                .startCall(call, headers);
    }

    /// @param waitedMillis how long this caller has waited already
    private void begin(Attempt<Q> attempt, long waitedMillis) {
        resources.readers().write(attempt.responder(), () -> {
            try {
                attempt.responder().done(Reply.of(handler.login(attempt.request(), attempt.from(), attempt.before())));
            } catch (UnauthenticatedException e) {
                refuse(attempt, waitedMillis, e);
            }
        });
    }

    /// Tries again later if the attempt came too early. Otherwise it has failed.
    private void refuse(Attempt<Q> attempt, long waitedMillis, UnauthenticatedException refused) {
        long wait = refused.waitMillis();
        Failure failure = new Failure(ErrorReason.UNAUTHENTICATED, String.valueOf(refused.getMessage()), Map.of(), wait)
                .notApplied();
        if (wait == 0
                || waitedMillis + wait > WAIT_MILLIS_MAX
                || resources.timer().isShutdown()) {
            attempt.responder().fail(failure);
            return;
        }
        Future<?> again =
                resources.timer().schedule(() -> begin(attempt, waitedMillis + wait), wait, TimeUnit.MILLISECONDS);
        attempt.responder().whenGivenUp(() -> {
            if (again.cancel(false)) {
                attempt.responder().fail(failure);
            }
        });
    }
}
