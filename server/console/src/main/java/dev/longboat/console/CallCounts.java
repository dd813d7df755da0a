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
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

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
        boolean isRead = route.startsWith("GET ");
        String user = question.store().principal().name();
        CountedCall call = statistics.begin(route);
        call.about(question.parameters().getOrDefault("key", ""));
        try {
            Answer answer = answering.answer();
            if (OPERATIONS.containsKey(route)) {
                OPERATIONS.get(route).apply(statistics).increment();
            }
            // As in gRPC, a key that does not exist is no error.
            if (isRead || (answer instanceof Answer.Bytes bytes && bytes.status() == NOT_FOUND)) {
                call.read(user);
            } else {
                call.written(user);
            }
            return answer;
        } catch (InterruptedException | CancellationException | RejectedExecutionException e) {
            call.failed(Status.Code.CANCELLED, user);
            throw e;
        } catch (RuntimeException e) {
            Failure failure = isRead ? Failures.ofRead(e) : Failures.ofWrite(e);
            call.failed(failure.code(), user);
            // An error of the server has been logged now, and must not be logged again.
            throw failure.code() == Status.Code.INTERNAL ? new RefusedException(failure) : e;
        }
    }
}
