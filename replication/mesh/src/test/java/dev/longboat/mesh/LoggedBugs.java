package dev.longboat.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/// Fails a simulation if a store has met a broken precondition and only logged it, as a merge of
/// tables does. Confined to the test's thread; what other threads log is ignored.
final class LoggedBugs implements AutoCloseable {
    private final Logger engine = Logger.getLogger("dev.longboat.engine");
    private final Thread owner = Thread.currentThread();
    private final List<Throwable> bugs = new ArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord logged) {
            if (Thread.currentThread().equals(owner)) {
                Stream.iterate(logged.getThrown(), Objects::nonNull, Throwable::getCause)
                        .filter(cause ->
                                cause instanceof IllegalArgumentException || cause instanceof IllegalStateException)
                        .forEach(bugs::add);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    LoggedBugs() {
        engine.addHandler(handler);
    }

    @Override
    public void close() {
        engine.removeHandler(handler);
        if (!bugs.isEmpty()) {
            throw new AssertionError("a store has logged " + bugs.getFirst(), bugs.getFirst());
        }
    }
}
