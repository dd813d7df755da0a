package dev.longboat.client;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/// Records whether a call was given to a connection. If a call failed before that, certainly no
/// server has received it. Safe for concurrent use: one flag.
final class SendTracer extends ClientStreamTracer.Factory {
    private volatile boolean sent;

    boolean sent() {
        return sent;
    }

    /// Records it for a call that has no stream of its own.
    void sent(boolean now) {
        sent = now;
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        if (info.isTransparentRetry()) {
            sent = false; // gRPC begins anew only if the server has certainly not taken the call.
        }
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sending) {
                sent = true;
            }
        };
    }
}
