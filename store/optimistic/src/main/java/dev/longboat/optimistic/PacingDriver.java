package dev.longboat.optimistic;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// Paces by the machine's own clock. Immutable.
final class PacingDriver implements Pacing {
    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void pause(long nanosMax) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(1 + ThreadLocalRandom.current().nextLong(nanosMax));
    }
}
