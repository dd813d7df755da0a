package dev.longboat.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Failure;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.proto.v1.ErrorReason;
import io.etcd.jetcd.support.Errors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

/// What clients are told when a handler fails.
final class EtcdCallsTest {
    private static final Failure CUT_OFF = Failure.of(ErrorReason.NO_LEADER, "this node has lost touch");

    @Test
    void watchWithoutALeader_endsSoThatTheClientResumes() {
        Status told = told(WatchGrpc.getWatchMethod(), new Metadata());

        assertThat(told.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(Errors.isHaltError(told) || Errors.isNoLeaderError(told))
                .as("jetcd gives up after %s", told)
                .isFalse();
    }

    @Test
    void noLeader_isToldToRequests_andToStreamsThatRequireOne() {
        Metadata requiring = new Metadata();
        requiring.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");

        assertThat(told(WatchGrpc.getWatchMethod(), requiring)).matches(Errors::isNoLeaderError);
        assertThat(told(KVGrpc.getRangeMethod(), new Metadata())).matches(Errors::isNoLeaderError);
    }

    private static <Q, R> Status told(MethodDescriptor<Q, R> method, Metadata headers) {
        RecordedCall<Q, R> client = new RecordedCall<>(method);
        var _ = new EtcdCalls((_, _) -> {}).interceptCall(client, headers, (call, _) -> {
            call.close(CUT_OFF.status(), CUT_OFF.trailers());
            return new ServerCall.Listener<>() {};
        });
        return client.closedWith;
    }

    /// A call that only notes its status. Confined to the test's thread.
    private static final class RecordedCall<Q, R> extends ServerCall<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private Status closedWith = Status.OK;

        RecordedCall(MethodDescriptor<Q, R> method) {
            this.method = method;
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(R message) {}

        @Override
        public void close(Status status, Metadata trailers) {
            closedWith = status;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method;
        }
    }
}
