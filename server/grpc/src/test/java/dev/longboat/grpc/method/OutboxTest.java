package dev.longboat.grpc.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

/// Goal: short messages that nobody reads are counted with their objects. Method: a transport that
/// is ready by its bytes alone, as that of gRPC is.
final class OutboxTest {
    private static final Reply SHORT =
            Reply.of(WatchResponse.newBuilder().setRevision(1).build());

    /// The heap that such a message was measured to take in the transport.
    private static final int MEASURED_BYTES = 200;

    private final ConnectionBudget budget = new ByteBudget(100 << 20).open();
    private final Transport transport = new Transport();
    private final Outbox outbox = new Outbox(transport, budget, Limits.CHUNK_BYTES);

    @Test
    void shortMessagesThatNobodyReads_areFew_andCountWithTheirObjects() {
        int sent = 0;
        for (; outbox.isReady(); sent++) {
            send();
        }
        assertThat((long) sent * MEASURED_BYTES).isLessThanOrEqualTo(Limits.CHUNK_BYTES);
        assertThat(budget.bytesHeld()).isGreaterThan((long) sent * MEASURED_BYTES);

        transport.bytes = 0;
        assertThat(outbox.isReady()).isTrue();
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void shortMessagesThatHaveLeft_soonCountNoMore() {
        for (int i = 0; i < 100; i++) {
            assertThat(outbox.isReady()).isTrue();
            send();
            transport.bytes = 0;
            assertThat(budget.bytesHeld()).isLessThan(3_000);
        }
        outbox.end();
        assertThat(budget.bytesHeld()).isZero();
    }

    private void send() {
        budget.take(SHORT.bytes());
        outbox.send(SHORT);
    }

    private static final class Transport extends ServerCall<Object, Reply> {
        private int bytes;
        private int threshold;

        @Override
        public void setOnReadyThreshold(int bytesMax) {
            threshold = bytesMax;
        }

        @Override
        public boolean isReady() {
            return bytes < threshold;
        }

        @Override
        public void sendMessage(Reply reply) {
            bytes += reply.bytes();
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Object, Reply> getMethodDescriptor() {
            throw new UnsupportedOperationException();
        }
    }
}
