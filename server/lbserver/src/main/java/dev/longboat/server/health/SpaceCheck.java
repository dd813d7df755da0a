package dev.longboat.server.health;

import dev.longboat.api.Retention;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.calls.ConditionType;
import dev.longboat.calls.Measurement;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Says when a store is short of space or full, and what would free some. Confined to the thread of
/// the [HealthMonitor].
///
/// Space is low when the store takes three quarters of what its quota and its disk allow it. What
/// others keep on the disk counts only in the last GiB, so that a small store on a well-filled disk
/// stays quiet.
public final class SpaceCheck implements HealthCheck {
    private static final int LOW_PERCENT = 75;

    /// A store that gives up compacted history begins with that at three quarters, and usually
    /// needs nobody. So below this share it gets some time.
    private static final int URGENT_PERCENT = 90;

    private static final long RELIEF_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long FREE_BYTES_MIN = 1L << 30;

    /// The condition ends this much below its threshold, so that merges do not make it flap.
    private static final int HYSTERESIS_PERCENT = 3;

    private final Store store;
    private final LongSupplier diskBytes;
    private final boolean isHistoryShared;
    private final Clock clock;

    private Measurement measurement;
    private boolean isLow;
    private long enoughNanos;

    /// @param diskBytes tells the size of the disk
    /// @param isHistoryShared whether sites or etcd's clients depend on the history. A trim is then
    ///     not advised: it takes effect at all sites, and lets watches miss changes
    public SpaceCheck(Store store, LongSupplier diskBytes, boolean isHistoryShared, Clock clock) {
        this.store = store;
        this.diskBytes = diskBytes;
        this.isHistoryShared = isHistoryShared;
        this.clock = clock;
        this.measurement = unmeasured(store, clock);
        this.enoughNanos = clock.monotonicNanos();
    }

    /// The walk over all rows is awaited for a moment, so that the first warning has its result.
    private static Measurement unmeasured(Store store, Clock clock) {
        Executor thread = Thread.ofPlatform().daemon().name("lb-measure")::start;
        Executor awaited = walk -> CompletableFuture.runAsync(walk, thread)
                .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                .join();
        return new Measurement(store::files, clock::wallMillis, awaited);
    }

    @Override
    public List<HealthFinding> check() {
        return check(store.statistics().space());
    }

    List<HealthFinding> check(SpaceStatistics space) {
        long disk = diskBytes.getAsLong();
        boolean wasLow = isLow;
        if (!isAbove(space, disk, wasLow ? LOW_PERCENT - HYSTERESIS_PERCENT : LOW_PERCENT)) {
            isLow = false;
            enoughNanos = clock.monotonicNanos();
        } else {
            isLow |= !freesSpaceItself()
                    || isAbove(space, disk, URGENT_PERCENT)
                    || clock.monotonicNanos() - enoughNanos >= RELIEF_NANOS;
        }
        if (wasLow && !isLow) {
            measurement = unmeasured(store, clock);
        }
        return switch (space.alarm()) {
            case DISK_FULL ->
                finding(ConditionType.STORE_FULL, "The disk is full, so new values are refused.", space, false);
            case OVER_QUOTA ->
                finding(ConditionType.STORE_FULL, "The quota is reached, so new values are refused.", space, true);
            case NONE -> {
                boolean isQuota = isQuotaAbove(space, LOW_PERCENT - HYSTERESIS_PERCENT);
                yield isLow ? finding(ConditionType.SPACE_LOW, "Space is running out.", space, isQuota) : List.of();
            }
        };
    }

    private boolean freesSpaceItself() {
        return store.trimSettings().compactedHistory().isPresent();
    }

    private static boolean isAbove(SpaceStatistics space, long diskBytes, int percent) {
        double capacity = Math.max(
                (double) space.usedBytes() + space.freeBytes(), (double) Math.min(diskBytes, 4 * FREE_BYTES_MIN));
        return isQuotaAbove(space, percent)
                || (space.freeBytes() >= 0 && space.freeBytes() <= capacity * (100 - percent) / 100);
    }

    private static boolean isQuotaAbove(SpaceStatistics space, int percent) {
        return space.quotaBytes() > 0 && space.usedBytes() >= space.quotaBytes() / 100.0 * percent;
    }

    private List<HealthFinding> finding(ConditionType type, String headline, SpaceStatistics space, boolean isQuota) {
        Optional<Measurement.Measured> measured = measurement.newest();
        Optional<Long> history = measured.map(it -> percent(it.historyBytes(), it));
        String message = headline + " The store takes " + size(space.usedBytes())
                + (isQuota
                        ? " of its quota of " + size(space.quotaBytes())
                        : ", and " + size(space.freeBytes()) + " are free on its disk")
                + history.map(share -> "; " + share + " % of its data is history")
                        .orElse("") + ".";
        String grow = isQuota ? "Raise --quota" : "Make room on the disk";
        String shrink;
        if (measured.filter(it -> percent(it.garbageBytes(), it) >= 25 && it.garbageBytes() > it.historyBytes())
                .isPresent()) {
            shrink = ", or free what has been removed with `lbclient vacuum`.";
        } else if (history.filter(share -> share < 10).isPresent()) {
            shrink = ", or remove keys permanently with `lbclient purge`.";
        } else if (isHistoryShared || freesSpaceItself()) {
            shrink = ", or give up the history permanently with `lbclient horizon " + store.revision()
                    + "` and `lbclient vacuum`. `lbclient retention AGE` bounds it "
                    + (freesSpaceItself() ? "if no client compacts." : "from then on.");
        } else {
            shrink =
                    ", or give up the history permanently with `lbclient trim --all` and `lbclient vacuum`. `lbclient retention AGE` bounds it from then on.";
        }
        String drop = store.trimSettings().dropsDeletedKeys()
                ? ""
                : " If deleted keys fill a store that is no site, run `lbclient retention --deleted-keys drop`, and move the horizon.";
        String rule = store.settings().retention() instanceof Retention.Versions
                ? ""
                : " If a few prefixes take most writes, `lbclient retention --retention-for PREFIX=AGE` shortens only their history, except at a site.";
        return List.of(new HealthFinding(type, message, grow + shrink + rule + drop));
    }

    private static long percent(long bytes, Measurement.Measured all) {
        return 100 * bytes / Math.max(1, all.liveBytes() + all.historyBytes() + all.garbageBytes());
    }

    private static String size(long bytes) {
        boolean isLarge = bytes >= 1L << 30;
        return String.format(
                Locale.ROOT,
                isLarge ? "%.1f GiB" : "%.1f MiB",
                Math.max(0, bytes) / (double) (1 << (isLarge ? 30 : 20)));
    }
}
