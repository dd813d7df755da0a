package dev.longboat.optimistic;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// The clock and the randomness by which jobs are ordered. Safe for concurrent use.
final class JobOrderDriver {
    private static final int MICROS_DIGITS = 16;
    private static final AtomicLong LAST_MICROS = new AtomicLong();
    static final String PROCESS = HexFormat.of().toHexDigits(new SecureRandom().nextLong());

    private JobOrderDriver() {}

    /// Returns an id above all earlier ones of this process. A counter in the store would make all
    /// transactions that add jobs conflict.
    static String nextId() {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        String micros = Long.toString(LAST_MICROS.updateAndGet(last -> Math.max(last + 1, now)));
        return "0".repeat(Math.max(0, MICROS_DIGITS - micros.length())) + micros + "-" + PROCESS;
    }

    static long nowMillis() {
        return System.currentTimeMillis();
    }

    /// Returns a random number from 0.
    static int below(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
