package dev.longboat.console;

import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.CountedCall;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.RefusedException;
import dev.longboat.web.Answer;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;

/// Counts the calls of the API that write, read a key or export, like those of gRPC. What a page
/// asks again and again to stay current is left out, so that looking at the figures does not move
/// them. Safe for concurrent use.
record CallCounts(CallStatistics statistics) {
    /// The calls that `longboat_operations_total` has a counter for.
    private static final Map<String, Function<CallStatistics, LongAdder>> OPERATIONS = Map.of(
            "GET /value", CallStatistics::gets,
            "GET /value/raw", CallStatistics::gets,
            "PUT /value", CallStatistics::sets,
            "PUT /value/raw", CallStatistics::sets,
            "DELETE /value", CallStatistics::deletes,
            "DELETE /value/raw", CallStatistics::deletes,
            "DELETE /folder", CallStatistics::deletes,
            "POST /transaction", CallStatistics::transactions,
            "POST /import", CallStatistics::transactions,
            "GET /export", CallStatistics::prefixes);

    private static final Set<String> OTHERS = Set.of(
            "GET /history",
            "DELETE /log/message",
            "POST /revert",
            "POST /undo",
            "POST /etcd/revert",
            "POST /kube/restore",
            "POST /kube/undo",
            "POST /conflicts/bring-back",
            "POST /lease",
            "POST /lease/renew",
            "DELETE /lease");

    private static final int NOT_FOUND = 404;

    /// Makes an answer, which may take a wait.
    @FunctionalInterface
    interface Answering {
        Answer answer() throws InterruptedException;
    }

    /// Returns the answer to a question, and counts the call if it is one that counts.
    Answer counted(String route, Question question, Answering answering) throws InterruptedException {
        if (!OPERATIONS.containsKey(route) && !OTHERS.contains(route)) {
            return answering.answer();
        }
        CountedCall call = begin(route, question);
        try {
            return answered(call, route, question, answering.answer());
        } catch (InterruptedException e) {
            call.failed(Status.Code.CANCELLED, question.store().principal().name());
            throw e;
        } catch (RuntimeException e) {
            throw failed(call, route, question, e);
        }
    }

    /// Like [#counted], for a call that counts and waits on no thread.
    CompletableFuture<Answer.Bytes> countedAsync(
            String route, Question question, Supplier<CompletableFuture<Answer.Bytes>> answering) {
        CountedCall call = begin(route, question);
        try {
            return answering.get().handle((answer, thrown) -> {
                if (thrown != null) {
                    RuntimeException e = thrown instanceof RuntimeException it ? it : new CompletionException(thrown);
                    throw failed(call, route, question, e);
                }
                return answered(call, route, question, answer);
            });
        } catch (RuntimeException e) {
            throw failed(call, route, question, e);
        }
    }

    private CountedCall begin(String route, Question question) {
        CountedCall call = statistics.begin(route);
        call.about(question.parameters().getOrDefault("key", ""));
        return call;
    }

    private <A extends Answer> A answered(CountedCall call, String route, Question question, A answer) {
        String user = question.visitor().store().principal().name();
        if (OPERATIONS.containsKey(route)) {
            OPERATIONS.get(route).apply(statistics).increment();
        }
        // As in gRPC, a key that does not exist is no error.
        if (route.startsWith("GET ") || (answer instanceof Answer.Bytes bytes && bytes.status() == NOT_FOUND)) {
            call.read(user);
        } else {
            call.written(user);
        }
        return answer;
    }

    /// Counts a failure, and returns what is to be thrown.
    private static RuntimeException failed(CountedCall call, String route, Question question, RuntimeException e) {
        String user = question.visitor().store().principal().name();
        if (e instanceof CancellationException || e instanceof RejectedExecutionException) {
            call.failed(Status.Code.CANCELLED, user);
            return e;
        }
        Failure failure = route.startsWith("GET ") ? Failures.ofRead(e) : Failures.ofWrite(e);
        call.failed(failure.code(), user);
        // An error of the server has been logged now, and must not be logged again.
        return failure.code() == Status.Code.INTERNAL ? new RefusedException(failure) : e;
    }
}
