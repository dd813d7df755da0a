package dev.longboat.grpc.method;

import com.google.protobuf.MessageLite;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Reply;
import java.util.function.BiFunction;

/// Makes the methods that read or change users, roles and tokens. They also serve callers who may
/// do nothing to the store, because the module `access` decides what each may do. Their work runs
/// on the reader pool. Immutable.
public record AccessMethods(CallResources resources) {
    /// Returns a method that changes nothing.
    ///
    /// @param <Q> the request
    public <Q> UnaryMethod<Q> read(BiFunction<Principal, Q, MessageLite> answer) {
        return UnaryMethod.forAnybody(
                resources,
                (request, responder) -> resources
                        .readers()
                        .read(
                                responder,
                                () -> responder.answer(
                                        Reply.of(answer.apply(responder.store().principal(), request)))));
    }

    /// Returns a method that may change something.
    ///
    /// @param <Q> the request
    public <Q> UnaryMethod<Q> change(BiFunction<Principal, Q, MessageLite> answer) {
        return UnaryMethod.forAnybody(
                resources,
                (request, responder) -> resources
                        .readers()
                        .write(
                                responder,
                                () -> responder.done(
                                        Reply.of(answer.apply(responder.store().principal(), request)))));
    }
}
