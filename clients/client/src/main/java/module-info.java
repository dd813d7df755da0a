/// The Java client. It needs Java 21 or later.
module dev.longboat.client {
    requires transitive dev.longboat.optimistic;
    requires longboat.proto;
    requires io.grpc.internal;
    requires io.grpc.netty;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires static org.jspecify;
    requires static com.google.errorprone.annotations;

    // gRPC needs these, and has no descriptor in which to say so.
    requires com.google.gson;
    requires io.netty.codec.http2;
    requires io.netty.handler.proxy;

    exports dev.longboat.client;
}
