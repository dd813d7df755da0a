package dev.longboat.interop;

import java.util.ArrayList;
import java.util.List;

/// What has gone wrong in a run that goes on to its end regardless. Safe for concurrent use.
final class Violations {
    private static final int KEPT_MAX = 100;
    private static final int END_CHARACTERS = 1000;

    /// A part of the run.
    interface Step {
        void run() throws Exception;
    }

    private final List<String> kept = new ArrayList<>();

    synchronized void add(String what) {
        if (kept.size() < KEPT_MAX) {
            kept.add(shortened(what));
            System.out.println("VIOLATION: " + kept.getLast());
        }
    }

    /// Keeps both ends, because the cause often comes last, as in a log.
    private static String shortened(String text) {
        return text.length() <= 2 * END_CHARACTERS
                ? text
                : text.substring(0, END_CHARACTERS) + " ... " + text.substring(text.length() - END_CHARACTERS);
    }

    /// Runs a step, and records its failure.
    void attempt(String what, Step step) {
        try {
            step.run();
        } catch (Exception | AssertionError e) {
            add(what + ": " + e);
        }
    }

    synchronized List<String> all() {
        return List.copyOf(kept);
    }
}
