package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Checks what a link learns from a question that fails.
final class NodeLinkTest {
    /// Fails every call as it begins, so the channel never connects.
    private record Failing(StatusException failure) implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    listener.onClose(failure.getStatus(), Objects.requireNonNull(failure.getTrailers()));
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }
    }

    private static NodeHealth healthAfter(StatusException failure) {
        Endpoint unused = new Endpoint("127.0.0.1", 1);
        ManagedChannel channel = Channels.builder(unused, ClientOptions.DEFAULTS, Optional.empty())
                .intercept(new Failing(failure))
                .build();
        try {
            NodeLink link = new NodeLink(unused, () -> channel, () -> {}, Duration.ZERO);
            link.ask(0, 0);
            link.review(1);
            return link.health();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void refusalOfAReplacedCertificate_doesNotMakeTheNodeUnreachable() {
        assertThat(healthAfter(Failures.asUnavailable(Status.UNAUTHENTICATED, new Metadata())))
                .isEqualTo(NodeHealth.UNKNOWN);
        assertThat(healthAfter(Status.UNAVAILABLE.asException(new Metadata()))).isEqualTo(NodeHealth.UNREACHABLE);
    }
}
