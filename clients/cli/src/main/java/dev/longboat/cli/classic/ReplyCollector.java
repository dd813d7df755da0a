package dev.longboat.cli.classic;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/// Collects the answers of a stream. Safe for concurrent use.
///
/// @param <A> the type of an answer
final class ReplyCollector<A> implements StreamObserver<A> {
    private final List<A> answers = new ArrayList<>();
    private final CompletableFuture<List<A>> end = new CompletableFuture<>();

    /// Sends all requests and waits for all answers.
    ///
    /// @throws io.grpc.StatusRuntimeException if the call fails
    static <Q, A> Iterator<A> all(Function<StreamObserver<A>, StreamObserver<Q>> call, List<Q> requests) {
        ReplyCollector<A> collector = new ReplyCollector<>();
        StreamObserver<Q> out = call.apply(collector);
        requests.forEach(out::onNext);
        out.onCompleted();
        try {
            return collector.end.get().iterator();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("interrompido").asRuntimeException();
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    @Override
    public synchronized void onNext(A answer) {
        answers.add(answer);
    }

    @Override
    public void onError(Throwable thrown) {
        end.completeExceptionally(thrown);
    }

    @Override
    public synchronized void onCompleted() {
        end.complete(List.copyOf(answers));
    }
}
