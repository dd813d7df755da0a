package dev.longboat.grpc.method;

import static dev.longboat.grpc.method.UnaryMethod.Handler.reading;
import static dev.longboat.grpc.method.UnaryMethod.Handler.writing;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Reply;
import java.util.function.BiFunction;

/// Makes the methods that read or change users, roles and tokens. They also serve callers who may
/// do nothing to the store, because the module `access` decides what each may do. Their work runs
/// on the reader pool. Immutable.
public record AccessMethods(CallResources resources) {
    /// Returns a method that changes nothing.
    public <Q> UnaryMethod<Q> read(BiFunction<Principal, Q, Reply> answer) {
        return UnaryMethod.forAnybody(resources, reading(resources.readers(), byPrincipal(answer)));
    }

    /// Returns a method that may change something.
    public <Q> UnaryMethod<Q> change(BiFunction<Principal, Q, Reply> answer) {
        return UnaryMethod.forAnybody(resources, writing(resources.readers(), byPrincipal(answer)));
    }

    private static <Q> BiFunction<Q, GuardedStore, Reply> byPrincipal(BiFunction<Principal, Q, Reply> answer) {
        return (request, store) -> answer.apply(store.principal(), request);
    }
}
