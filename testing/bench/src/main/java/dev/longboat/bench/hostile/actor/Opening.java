package dev.longboat.bench.hostile.actor;

import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.WatchRequest;
import io.grpc.MethodDescriptor;
import java.util.List;

/// How a hostile client begins a call that it is not going to finish. Immutable.
///
/// @param messages the messages that it sends
/// @param halfClosed whether it ends its side of the call after these messages
/// @param taken how many messages of the answer it accepts
public record Opening<Q, A>(MethodDescriptor<Q, A> method, List<Q> messages, boolean halfClosed, int taken) {
    public Opening {
        messages = List.copyOf(messages);
    }

    /// Returns a complete request whose answer is never read.
    public static <Q, A> Opening<Q, A> unread(MethodDescriptor<Q, A> method, Q request) {
        return new Opening<>(method, List.of(request), true, 0);
    }

    /// Asks for the range of a prefix, and never reads it.
    public static Opening<?, ?> range(String prefix) {
        return unread(
                LongboatGrpc.getRangeMethod(),
                RangeRequest.newBuilder().setPrefix(Requests.bytes(prefix)).build());
    }

    /// Asks for the stream of a value, and never reads it.
    public static Opening<?, ?> value(String key) {
        return unread(LongboatGrpc.getGetStreamMethod(), Requests.get(key));
    }

    /// Watches a prefix, and never reads the changes.
    ///
    /// @param fromRevision the revision from which changes are told; 0 for new changes only
    public static Opening<?, ?> watch(String prefix, long fromRevision) {
        WatchRequest.Builder request = WatchRequest.newBuilder().setPrefix(Requests.bytes(prefix));
        return unread(
                LongboatGrpc.getWatchMethod(),
                request.setFromRevision(fromRevision).build());
    }

    /// Returns a request that is never completed.
    public static <Q, A> Opening<Q, A> endless(MethodDescriptor<Q, A> method, List<Q> messages) {
        return new Opening<>(method, messages, false, 0);
    }

    /// Returns the same opening, but with a client that accepts this many messages of the answer.
    public Opening<Q, A> taking(int messagesTaken) {
        return new Opening<>(method, messages, halfClosed, messagesTaken);
    }
}
