package dev.longboat.classic;

import dev.longboat.testkit.HangTimeout;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Collects everything that arrives on a stream. Safe for concurrent use.
final class Gathered<A> implements StreamObserver<A> {
    private final List<A> messages = new ArrayList<>();
    private final CompletableFuture<Optional<Throwable>> end = new CompletableFuture<>();

    @Override
    public synchronized void onNext(A message) {
        messages.add(message);
        notifyAll();
    }

    @Override
    public void onError(Throwable thrown) {
        end.complete(Optional.of(thrown));
    }

    @Override
    public void onCompleted() {
        end.complete(Optional.empty());
    }

    /// Waits for the end of the stream and returns its messages.
    List<A> await() {
        var _ = failure();
        return messages();
    }

    synchronized List<A> messages() {
        return List.copyOf(messages);
    }

    /// Returns how the stream ended.
    Optional<Throwable> failure() {
        try {
            return end.get(HangTimeout.SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | java.util.concurrent.ExecutionException e) {
            throw new AssertionError(e);
        } catch (java.util.concurrent.TimeoutException e) {
            throw new AssertionError("the stream does not end; so far " + messages(), e);
        }
    }
}
