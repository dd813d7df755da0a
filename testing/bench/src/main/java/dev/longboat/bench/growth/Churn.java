package dev.longboat.bench.growth;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.Transaction;
import dev.longboat.api.VacuumStatus;
import dev.longboat.api.View;
import dev.longboat.disk.Clock;
import dev.longboat.disk.MemoryDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Measures the space of a store that keeps a year of a setting, and ten minutes of its jobs and
/// sessions. Each second of a faked clock has ten jobs and ten sessions, and each minute a new
/// setting. A job has the seven writes that a queue makes, but those of a second share one
/// transaction, and the files are in memory: only their size counts. Confined to the main thread.
final class Churn {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration AGE = Duration.ofMinutes(10);
    private static final int SESSION_SECONDS = 300;
    private static final int PER_SECOND = 10;
    private static final Key SETTING = Key.of("config/limit");
    private static final String JOB = "j".repeat(182);
    private static final int SESSION_BYTES = 106;
    private static final int PARTS = 10;
    private static final int JOBS_MIN = 10_000;

    private final FakedClock clock = new FakedClock(System.currentTimeMillis(), new AtomicLong());

    /// The revision of each version of the setting, whose value is its number.
    private final List<Long> versions = new ArrayList<>();

    private record FakedClock(long startMillis, AtomicLong seconds) implements Clock {
        @Override
        public long wallMillis() {
            return startMillis + TimeUnit.SECONDS.toMillis(seconds.get());
        }

        @Override
        public long monotonicNanos() {
            return TimeUnit.SECONDS.toNanos(seconds.get());
        }
    }

    /// @throws IllegalStateException when a session, or a version of the setting, is lost
    void run(int jobs) {
        if (jobs < JOBS_MIN) {
            throw new IllegalArgumentException("--churn must be at least " + JOBS_MIN);
        }
        int seconds = jobs / PER_SECOND;
        StoreOptions options = StoreOptions.builder()
                .retention(new Retention.Age(YEAR))
                .retentionFor("mail/", AGE)
                .retentionFor("session/", AGE)
                .dropsDeletedKeys(true)
                .zeroAheadBytes(0)
                .ballastBytes(0)
                .build();
        try (Store store = Store.open(new StorePorts(new MemoryDisk(), clock, Randomness.system(), false), options)) {
            System.out.println("jobs and sessions   tables in MB: least    most   journal in MB: most");
            for (int part = 1; part <= PARTS; part++) {
                runUntil(store, (long) seconds * part / PARTS);
            }
            for (int i = 0; i < versions.size(); i++) {
                String found = store.get(SETTING, View.at(versions.get(i)))
                        .orElseThrow()
                        .value()
                        .text();
                require(found.equals(Integer.toString(i)), "a version of the setting is wrong");
            }
            System.out.println("all " + versions.size() + " versions of the setting are readable");
            measureTimeIndex(store, seconds);
        }
    }

    private void runUntil(Store store, long end) {
        LongSummaryStatistics tables = new LongSummaryStatistics();
        long journalBytesMax = 0;
        while (clock.seconds().get() < end) {
            long second = clock.seconds().getAndIncrement();
            store.commit(sessionsOf(second));
            store.commit(jobsOf(second));
            if (second % 60 == 0) {
                versions.add(store.put(SETTING.text(), Integer.toString(versions.size()))
                        .revision());
                StoreStatistics now = store.statistics();
                tables.accept(now.tableBytes());
                journalBytesMax = Math.max(journalBytesMax, now.journalBytes());
            }
        }
        require(
                store.count(RangeQuery.prefix("session/")) == PER_SECOND * Math.min(end, SESSION_SECONDS),
                "the number of sessions is wrong");
        System.out.printf(
                Locale.ROOT,
                "%,17d %21.1f %7.1f %21.1f%n",
                end * PER_SECOND,
                tables.getMin() / 1e6,
                tables.getMax() / 1e6,
                journalBytesMax / 1e6);
    }

    /// Begins sessions on a lease, and ends older ones with theirs.
    private static Transaction sessionsOf(long second) {
        long lease = second + 1;
        List<Operation> work = new ArrayList<>(List.of(new Operation.Grant(lease, YEAR.toMillis())));
        if (lease > SESSION_SECONDS) {
            work.add(new Operation.Revoke(lease - SESSION_SECONDS, PER_SECOND + 1));
        }
        for (long number = second * PER_SECOND; number < (second + 1) * PER_SECOND; number++) {
            Key session = Key.of("session/" + Long.toHexString(Long.reverse(number)));
            work.add(new Operation.Put(session, NewValue.of(new byte[SESSION_BYTES]), lease));
        }
        return Transaction.of(work.toArray(Operation[]::new));
    }

    /// Adds jobs, claims those of the last second, and finishes those of the one before.
    private static Transaction jobsOf(long second) {
        List<Operation> work = new ArrayList<>();
        for (long number = second * PER_SECOND; number < (second + 1) * PER_SECOND; number++) {
            work.add(Operation.put("mail/job/" + number, JOB));
            work.add(Operation.put("mail/open/" + number, "0"));
            long claimed = number - PER_SECOND;
            work.add(Operation.put("mail/open/" + claimed, "1"));
            work.add(Operation.put("mail/open/" + claimed + "/claim", "worker"));
            long finished = claimed - PER_SECOND;
            work.add(Operation.delete("mail/job/" + finished));
            work.add(Operation.delete("mail/open/" + finished));
            work.add(Operation.delete("mail/open/" + finished + "/claim"));
        }
        return Transaction.of(work.toArray(Operation[]::new));
    }

    /// Only now, after the measurement, everything but the time index and the setting is removed.
    private void measureTimeIndex(Store store, int seconds) {
        store.core().deleteAll(KeyRange.prefix("session/"), "");
        long last = store.put(SETTING.text(), "last").revision();
        store.prefixHorizons().rules().forEach(rule -> store.trimTo(rule.prefix(), last));
        require(store.space().vacuum().join().state() == VacuumStatus.State.DONE, "the vacuum has failed");
        double bytes = store.statistics().tableBytes();
        System.out.printf(
                Locale.ROOT,
                "the time index takes %.1f MB: %.1f bytes a busy second, or %.0f MB a year%n",
                bytes / 1e6,
                bytes / seconds,
                bytes / seconds * YEAR.toSeconds() / 1e6);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
