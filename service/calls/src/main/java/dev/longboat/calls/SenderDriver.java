package dev.longboat.calls;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads `lb-sender-N` of a [PacedSender]. They wait for clients, which a reader must not do,
/// and end by themselves when they are idle. Safe for concurrent use.
final class SenderDriver implements Executor {
    private static final int IDLE_SECONDS = 5;

    private final Executor threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("lb-sender-", 1).factory());

    @Override
    public void execute(Runnable work) {
        threads.execute(work);
    }
}
