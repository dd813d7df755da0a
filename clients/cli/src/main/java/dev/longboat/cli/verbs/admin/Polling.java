package dev.longboat.cli.verbs.admin;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// Waits for work that the nodes do in the background. Immutable; holds nothing.
final class Polling {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int POLLS_PER_REPORT = 25;

    private Polling() {}

    /// Returns the state of the work when it is done, or when this thread is interrupted.
    ///
    /// @param ask begins the work with an id, and tells its state whenever it gets that id again
    /// @param report is shown the state now and then
    static <T> T await(LongFunction<T> ask, Predicate<T> isDone, Consumer<T> report) {
        long id = new SecureRandom().nextLong() | 1;
        for (int poll = 1; ; poll++) {
            T state = ask.apply(id);
            if (isDone.test(state)) {
                return state;
            }
            if (poll % POLLS_PER_REPORT == 0) {
                report.accept(state);
            }
            if (isInterruptedWithin(PAUSE)) {
                return state;
            }
        }
    }

    static boolean isInterruptedWithin(Duration time) {
        try {
            Thread.sleep(time);
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
