package dev.longboat.classic;

import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.FailureReply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Begins requests without waiting for each of them, and puts their answers into the order of the
/// requests. Immutable.
final class InOrder {
    private InOrder() {}

    /// Begins requests, and returns their answers once all of them are done. Each answer is made
    /// when its turn comes.
    ///
    /// No answer can follow an error. So when a request fails at once with an error, those behind
    /// it are not begun.
    ///
    /// @param begin begins a request; what it returns fails if an error is to end the answers
    /// @param <Q> the request
    static <Q> CompletableFuture<Iterator<Reply>> replies(
            List<Q> requests, Function<Q, CompletableFuture<Supplier<Reply>>> begin) {
        List<CompletableFuture<Supplier<Reply>>> answers = new ArrayList<>();
        for (Q request : requests) {
            CompletableFuture<Supplier<Reply>> answer = begin.apply(request);
            answers.add(answer);
            if (answer.isCompletedExceptionally()) {
                break;
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .handle((_, _) ->
                        answers.stream().map(answer -> answer.join().get()).iterator());
    }

    /// Returns what stands for a failure among the answers.
    ///
    /// @throws RefusedException when the failure is reported as an error
    static Supplier<Reply> instead(Failure failure, FailureReply failures) {
        Reply reply = failures.inPlaceOf(failure).orElseThrow(() -> new RefusedException(failure));
        return () -> reply;
    }
}
