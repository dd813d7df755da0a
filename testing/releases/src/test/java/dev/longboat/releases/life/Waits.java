package dev.longboat.releases.life;

import static org.awaitility.Awaitility.await;

import dev.longboat.client.LongboatException;
import dev.longboat.rig.Answer;
import dev.longboat.testkit.HangTimeout;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;

/// Waits that only a hang ends. `-Dlongboat.patience=SECONDS` shortens them, to see a failure
/// sooner. Holds no state.
final class Waits {
    static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("longboat.patience", HangTimeout.SECONDS));

    private Waits() {}

    /// Repeats an assertion until it holds.
    static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsInstanceOf(LongboatException.class)
                .untilAsserted(assertion);
    }

    /// Makes a call that may be repeated, until it is answered. On a busy machine, a cluster also
    /// has elections that no event has caused.
    static <T> T answered(Callable<T> call) {
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsMatching(failure -> failure instanceof LongboatException e
                        ? Answer.isMissing(e)
                        : Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE)
                .until(call, _ -> true);
    }

    /// Makes a call that could block for ever.
    static <T> T bounded(Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        Thread.ofPlatform().daemon().start(task);
        try {
            return task.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } finally {
            task.cancel(true);
        }
    }
}
