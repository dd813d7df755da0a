package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.disk.Disk;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Lets every call to the disk fail once, in every way that its kind can fail, and continues. After
/// a full disk or a failed read, the same store continues. After any other failure the store
/// refuses all calls (E6), and a new one is opened. Then the process ends, with or without a power
/// cut. Acknowledged changes are there, refused changes are not, and a change with an unknown
/// outcome is there as a whole or not at all.
final class StoreFaultTest {
    private static final int STEPS = 50;

    /// The number of seeds, which a system property can raise.
    private static final long SEEDS = Long.getLong("longboat.count", 1);

    /// One in so many calls is tried.
    private static final int STRIDE = Effort.of(29, 1);

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void failureOfAnyCall_losesNothingAcknowledged(CallKind kind) throws IOException {
        int strikes = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            for (FaultEffect effect : effects(kind)) {
                long step = STRIDE * (kind.mutates() ? 1L : 7L);
                for (long nth = 1L + strikes % STRIDE; strike(kind, nth, effect, seed); nth += step) {
                    strikes++;
                }
            }
        }
        System.out.printf("%,d failures of %s%n", strikes, kind.verb());
    }

    @ParameterizedTest
    @EnumSource
    void failureForGood_losesNothingAcknowledged(CallKind kind) throws IOException {
        for (long nth = 1; nth <= 60; nth += Effort.of(35, 5)) {
            SimDisk disk = new SimDisk();
            disk.plan(Fault.nth(kind, nth, FaultEffect.inputOutput()).forGood());
            StorePromises promises = new StorePromises();
            StoreWorkload workload = new StoreWorkload(disk, promises, nth);
            workload.run(STEPS);
            workload.close();
            disk.clearFaults();
            recover(disk, promises, kind + " " + nth + " for good");
        }
    }

    @Test
    @Tag("ci")
    void fullDisk_atAnySize_refusesWritesAlone_andTakesThemAgainWhenThereIsRoom() throws IOException {
        int exhausted = 0;
        for (int capacity = 20_000; capacity < 240_000; capacity += 4_096 * Effort.of(11, 1)) {
            SimDisk disk = new SimDisk();
            disk.capacityBytes(capacity);
            StorePromises promises = new StorePromises();
            StoreWorkload workload = new StoreWorkload(disk, promises, capacity);
            workload.run(STEPS);
            exhausted += workload.exhausted();
            assertThat(workload.failed())
                    .describedAs("stores that failed at %d bytes", capacity)
                    .isZero();
            disk.capacityBytes(4 << 20);
            int before = workload.exhausted();
            workload.run(STEPS);
            assertThat(workload.exhausted()).isEqualTo(before);
            workload.close();
            recover(disk, promises, "a disk of " + capacity + " bytes");
        }
        assertThat(exhausted).isGreaterThan(Effort.of(1, 100));
    }

    /// Runs a workload on a disk on which one call fails, and then recovers.
    ///
    /// @return whether the workload made more calls after the one that failed
    static boolean strike(CallKind kind, long nth, FaultEffect effect, long seed) throws IOException {
        SimDisk disk = new SimDisk();
        AtomicBoolean passed = new AtomicBoolean();
        disk.plan(Fault.nth(kind, nth, effect));
        disk.plan(Fault.nth(kind, nth + 1, new FaultEffect.Delay(() -> passed.set(true))));
        StorePromises promises = new StorePromises();
        StoreWorkload workload = new StoreWorkload(disk, promises, seed);
        String story = effect + " at " + kind + " " + nth + ", seed " + seed;
        try {
            workload.run(STEPS);
            workload.close();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(story + ": " + e, e);
        }
        boolean harmless = switch (effect) {
            case FaultEffect.NoSpace _ -> kind == CallKind.WRITE || kind == CallKind.CREATE || kind == CallKind.RENAME;
            case FaultEffect.TooManyOpenFiles _ -> kind == CallKind.CREATE || kind == CallKind.OPEN;
            default -> false;
        };
        if (harmless) {
            assertThat(workload.failed())
                    .describedAs("stores that failed after " + story)
                    .isZero();
        }
        recover(disk, promises, story);
        return passed.get();
    }

    private static void recover(SimDisk disk, StorePromises promises, String story) {
        StoreCrashes crashes = new StoreCrashes(promises, StoreBug.NONE::disk, 1, Integer.MAX_VALUE);
        for (CrashChoice choice : List.of(CrashChoice.keepAll(), CrashChoice.dropAll(), CrashChoice.random(1))) {
            crashes.recover(disk.crash(choice), () -> story + ", " + choice);
        }
    }

    static List<FaultEffect> effects(CallKind kind) {
        List<FaultEffect> effects = new ArrayList<>();
        effects.add(new FaultEffect.InputOutput(false));
        if (kind != CallKind.LOCK) {
            effects.add(new FaultEffect.InputOutput(true));
        }
        switch (kind) {
            case CREATE, OPEN -> {
                effects.add(new FaultEffect.TooManyOpenFiles());
                effects.add(new FaultEffect.NoSpace());
            }
            case WRITE -> {
                effects.add(new FaultEffect.NoSpace());
                effects.add(new FaultEffect.Cut(Disk.BLOCK_BYTES));
            }
            case READ -> effects.add(new FaultEffect.Cut(100));
            case SYNC, SYNC_DIRECTORY -> {
                effects.add(new FaultEffect.NoSpace());
                effects.add(new FaultEffect.LostSync());
            }
            case RENAME, LINK, DELETE, CREATE_DIRECTORY -> effects.add(new FaultEffect.NoSpace());
            case TRUNCATE, LOCK, LIST, STAT -> {}
        }
        return effects;
    }
}
