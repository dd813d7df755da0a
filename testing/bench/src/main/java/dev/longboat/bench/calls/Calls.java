package dev.longboat.bench.calls;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// The calls of one interface. Safe for concurrent use by callers with different numbers.
interface Calls {
    /// One step of a job. Confined to its caller's thread.
    interface Call {
        /// Returns how many keys or jobs it has dealt with; 0 if there is nothing left to do.
        int run() throws Exception;
    }

    /// A step whose reply is of no interest. Confined to its caller's thread.
    interface Action {
        void run() throws Exception;
    }

    /// Returns the step that a caller repeats; null if the interface has no call for this job.
    @Nullable
    Call call(Job job, Input in) throws Exception;

    static Call once(Action action) {
        return () -> {
            action.run();
            return 1;
        };
    }

    /// Returns a step that counts once, and fails unless the reply has the expected number.
    static Call giving(long expected, Callable<? extends Number> reply) {
        return once(() -> expect(expected, reply.call()));
    }

    /// Like [#giving], for a step that deals with a whole folder.
    static Call folder(Callable<? extends Number> keys) {
        return () -> {
            expect(Input.FOLDER, keys.call());
            return Input.FOLDER;
        };
    }

    private static void expect(long expected, Number found) {
        if (found.longValue() != expected) {
            throw new IllegalStateException("a reply has " + found + " in place of " + expected);
        }
    }

    static void check(boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException("a reply is wrong");
        }
    }
}
