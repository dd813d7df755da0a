package dev.longboat.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.longboat.access.Rights;
import dev.longboat.calls.CallResources;
import dev.longboat.etcd.metrics.EtcdMetrics;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.UnaryMethod;

/// What every service of the etcd API is made from. Safe for concurrent use.
public record EtcdContext(CallResources resources, EtcdOptions options, Headers headers, EtcdMetrics metrics) {
    /// Returns what reads the requests of a method, and refuses those that are too long.
    ///
    /// @param <M> the request
    public <M extends Message> ReceivedMarshaller<M> requests(Parser<M> parser) {
        return new ReceivedMarshaller<>(ReceivedMarshaller.Decoder.of(parser), options.requestBytesMax());
    }

    /// Returns a method with one request and one response.
    ///
    /// @param <Q> the request
    public <Q> UnaryMethod<Q> unary(UnaryMethod.Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler);
    }

    /// Like [#unary], for a write whose handler gets a [WritingResponder].
    ///
    /// @param <Q> the request
    <Q> UnaryMethod<Q> write(UnaryMethod.Handler<Q> handler) {
        return this.<Q>unary((request, responder) -> {
                    RaisedAlarms.check(resources.access().alarms(), request);
                    handler.handle(
                            request,
                            responder.store().principal().rights() == Rights.ALL
                                    ? responder
                                    : new WritingResponder(responder));
                })
                .waitingForMemory();
    }
}
