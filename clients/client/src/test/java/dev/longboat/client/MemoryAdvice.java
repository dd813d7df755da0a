package dev.longboat.client;

import com.google.protobuf.BytesValue;
import dev.longboat.proto.internal.AdviceGrpc;
import io.grpc.stub.StreamObserver;

/// Tells of no rule that waits. Immutable.
final class MemoryAdvice extends AdviceGrpc.AdviceImplBase {
    @Override
    public void waitingRules(BytesValue request, StreamObserver<BytesValue> answers) {
        answers.onNext(BytesValue.getDefaultInstance());
        answers.onCompleted();
    }
}
