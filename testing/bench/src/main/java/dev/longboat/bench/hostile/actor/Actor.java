package dev.longboat.bench.hostile.actor;

import java.io.Closeable;

/// A client, honest or hostile, that shares a server with others. Confined to one thread at a time.
public interface Actor extends Closeable {
    /// Makes the next step. It returns within seconds. What it opens may stay open until
    /// [#close()].
    ///
    /// @throws Exception when the server refused the step, which is no fault by itself
    void act() throws Exception;

    /// Closes everything that the actor has opened.
    @Override
    default void close() {}

    /// Returns an actor that makes the steps of another one, and has something to close.
    static Actor closing(Runnable closing, Actor steps) {
        return new Actor() {
            @Override
            public void act() throws Exception {
                steps.act();
            }

            @Override
            public void close() {
                closing.run();
            }
        };
    }
}
