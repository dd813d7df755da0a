package dev.longboat.engine.internal.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.Ballast;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.WriteMode;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which changes are still accepted when the disk is full.
final class SpaceGuardTest {
    private static final long BALLAST_BYTES = 64 << 10;

    private long mergeBytes;

    /// When the ballast has been given up, 64 KiB are free. Deletes leave a quarter and a sixteenth
    /// of this.
    @Test
    void deletes_leaveAMergeUnderWayTheRoomItWasPromised() throws IOException {
        SpaceGuard guard = fullDisk(new SimDisk());
        assertThat(guard.refusalOfDeletes(0)).isEmpty();

        try (SpaceGuard.Promise _ = guard.promise(44 << 10)) {
            assertThat(guard.refusalOfDeletes(0)).isEmpty();
            assertThat(guard.refusalOfRemovals(0)).isEmpty();
        }
        try (SpaceGuard.Promise _ = guard.promise(45 << 10)) {
            assertThat(guard.refusalOfDeletes(0)).isPresent();
            assertThat(guard.refusalOfRemovals(0)).isEmpty();
        }
        try (SpaceGuard.Promise _ = guard.promise(49 << 10)) {
            assertThat(guard.refusalOfRemovals(0)).isPresent();
        }
        assertThat(guard.refusalOfDeletes(0)).isEmpty();
        assertThat(guard.refusalOfRemovals(0)).isEmpty();
    }

    /// What the merge has written is no longer free, and need not be kept free either.
    @Test
    void deletes_areAccepted_whileAMergeUsesTheRoomItWasPromised() throws IOException {
        SimDisk disk = new SimDisk();
        SpaceGuard guard = fullDisk(disk);
        try (SpaceGuard.Promise promise = guard.promise(44 << 10);
                DiskFile table = disk.create("table", WriteMode.BUFFERED)) {
            for (int i = 0; i < 4; i++) {
                table.writeFully(ByteBuffer.allocate(10 << 10), i * (10L << 10));
                promise.written(10 << 10);
                assertThat(guard.refusalOfDeletes(0)).isEmpty();
            }
        }
    }

    /// A replica gives up its ballast when less than 32 KiB are free.
    @ParameterizedTest
    @CsvSource({
        "64, 2, 0, true",
        "64, 3, 0, false",
        "33, 1, 0, false",
        "64, 2, 1, false",
        "96, 2, 0, false",
    })
    void earlyRemovals_needTightSpace_smallTables_andNoReaderThatKeepsOldOnes(
            long freeKib, long tablesKib, long keptKib, boolean areAllowed) throws IOException {
        SimDisk disk = new SimDisk();
        SpaceGuard guard = withBallast(disk);
        disk.capacityBytes(BALLAST_BYTES + (freeKib << 10));
        mergeBytes = tablesKib << 10;
        guard.noteKept(keptKib << 10, 0);

        assertThat(guard.allowsEarlyRemovals()).isEqualTo(areAllowed);
    }

    /// The journal has written too little to be a reason for a look at the disk.
    @ParameterizedTest
    @CsvSource({"60, false", "90, true"})
    void replica_givesUpItsBallast_beforeAMergeFillsTheDisk(int mergeKib, boolean isGivenUp) throws IOException {
        SimDisk disk = new SimDisk();
        SpaceGuard guard = withBallast(disk);
        disk.capacityBytes(BALLAST_BYTES + (100 << 10));

        try (SpaceGuard.Promise _ = guard.promise(mergeKib << 10)) {
            guard.makeRoomFor(0, 1);
        }

        assertThat(guard.isPressed()).isEqualTo(isGivenUp);
    }

    @Test
    void replica_takesNoEntry_inTheRoomOfABallastThatIsBeingMade() throws IOException {
        SimDisk disk = new SimDisk();
        SpaceGuard guard = fullDisk(disk);
        disk.capacityBytes(BALLAST_BYTES / 2 * 3);
        List<Boolean> admitted = new ArrayList<>();
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> admitted.add(guard.admits(40 << 10)))));

        guard.restore();

        assertThat(admitted).containsExactly(false);
    }

    @Test
    void ballast_leavesAMergeUnderWayItsRoom() throws IOException {
        SimDisk disk = new SimDisk();
        SpaceGuard guard = fullDisk(disk);
        disk.capacityBytes(2 * BALLAST_BYTES);
        try (SpaceGuard.Promise _ = guard.promise(BALLAST_BYTES)) {
            guard.restore();
            assertThat(guard.isPressed()).isTrue();
        }
        guard.restore();
        assertThat(guard.isPressed()).isFalse();
    }

    /// Returns the guard of a full disk that has just given up its ballast.
    /// A flush that gave up here would have deletes refused although there is room for it.
    @Test
    void chore_isTriedAgain_ifAnotherThreadHasGivenUpTheBallastMeanwhile() throws IOException {
        SimDisk disk = new SimDisk();
        SpaceGuard guard = withBallast(disk);
        disk.capacityBytes(BALLAST_BYTES);
        SpaceGuard.Chore overtaken = () -> {
            guard.full(new DiskFullException("the merge has no room"));
            throw new DiskFullException("the flush has no room");
        };

        assertThat(guard.tried(overtaken)).isTrue();
        assertThatThrownBy(() -> guard.tried(overtaken)).isInstanceOf(DiskFullException.class);
    }

    private SpaceGuard fullDisk(SimDisk disk) throws IOException {
        SpaceGuard guard = withBallast(disk);
        disk.capacityBytes(BALLAST_BYTES);
        assertThat(guard.full(new DiskFullException("no room"))).isTrue();
        return guard;
    }

    private SpaceGuard withBallast(SimDisk disk) throws IOException {
        Ballast ballast = new Ballast(disk, BALLAST_BYTES);
        ballast.hold();
        return SpaceGuard.open(
                disk, new SimClock(), ballast, new Quota(0, () -> 0, new SimClock()), () -> mergeBytes, true);
    }
}
