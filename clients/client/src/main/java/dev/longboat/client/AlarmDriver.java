package dev.longboat.client;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The thread that ends multiplexed calls at their deadlines. The JDK's delay thread will not do,
/// because a program may block it in what follows any `orTimeout`. The thread ends when no alarm is
/// set. Safe for concurrent use.
final class AlarmDriver {
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform()
                    .daemon()
                    .name("longboat-deadlines")
                    .inheritInheritableThreadLocals(false)
                    .factory());

    static {
        TIMER.setKeepAliveTime(1, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private AlarmDriver() {}

    static void set(long delayMs, Runnable task) {
        var unused = TIMER.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }
}
