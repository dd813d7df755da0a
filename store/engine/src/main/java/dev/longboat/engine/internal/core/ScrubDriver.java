package dev.longboat.engine.internal.core;

import dev.longboat.engine.internal.base.Threads;

/// Runs a [Scrub] on the store-scrub thread, which is started for the first pass. Safe for
/// concurrent use.
final class ScrubDriver {
    private final Scrub scrub;
    private final Thread thread;

    ScrubDriver(Scrub scrub) {
        this.scrub = scrub;
        this.thread = new Thread(this::run, "store-scrub");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (scrub.await()) {
                scrub.step();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // Not done by our code. Only the scrub would end.
        }
    }

    void join() {
        Threads.join(thread);
    }
}
