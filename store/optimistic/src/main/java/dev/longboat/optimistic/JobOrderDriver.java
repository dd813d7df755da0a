package dev.longboat.optimistic;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// The clock and the randomness by which jobs are ordered. Safe for concurrent use.
final class JobOrderDriver {
    private static final AtomicLong LAST_MICROS = new AtomicLong();
    static final String PROCESS = HexFormat.of().toHexDigits(new SecureRandom().nextLong());

    private JobOrderDriver() {}

    /// Returns an id above all earlier ones of this process. A counter in the store would make all
    /// transactions that add jobs conflict.
    static String nextId() {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        return String.format(
                Locale.ROOT, "%016d-%s", LAST_MICROS.updateAndGet(last -> Math.max(last + 1, now)), PROCESS);
    }

    static long nowMillis() {
        return System.currentTimeMillis();
    }

    static void shuffle(List<?> jobs) {
        Collections.shuffle(jobs, ThreadLocalRandom.current());
    }
}
