package dev.longboat.etcdproto.internal.copy;

import dev.longboat.etcdproto.internal.connection.Sentence;

/// Hears how a copy is going. Confined to one thread.
public interface CopyLog {
    /// Shows a state that changes often, if there is a place for that. Confined to one thread.
    interface Status extends AutoCloseable {
        default void progress(long keys, long keysTotal) {}

        default void show(Sentence state) {}

        @Override
        default void close() {}
    }

    void say(Sentence sentence);

    default void say(String english, Object... arguments) {
        say(Sentence.of(english, arguments));
    }

    default Status status() {
        return new Status() {};
    }
}
