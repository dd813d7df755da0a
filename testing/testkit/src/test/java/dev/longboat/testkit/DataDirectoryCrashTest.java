package dev.longboat.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Identity;
import dev.longboat.disk.Randomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// If a power cut interrupts the creation of a data directory, the next opening completes it,
/// whatever is left. An identity that an opening has returned stays for good (D1, D2).
///
/// The power is cut at every call of the creation, with many random outcomes for each, and again
/// during every recovery.
final class DataDirectoryCrashTest {
    private static final int DRAWS = 12;

    private static final Clock CLOCK = new Clock() {
        @Override
        public long wallMillis() {
            return 1_795_228_305_123L;
        }

        @Override
        public long monotonicNanos() {
            return 0;
        }
    };

    private int recoveries;

    private static Identity open(Disk disk, long seed) throws IOException {
        Randomness randomness = new Random(seed)::nextLong;
        try (DataDirectory directory = DataDirectory.open(disk, CLOCK, randomness)) {
            return directory.identity();
        }
    }

    private static List<CrashChoice> choices() {
        return Stream.concat(
                        Stream.of(CrashChoice.dropAll(), CrashChoice.keepAll()),
                        LongStream.range(0, DRAWS).mapToObj(CrashChoice::random))
                .toList();
    }

    @Test
    @Tag("ci")
    void making_cutAnywhere_isCompletedByTheNextOpening() throws Exception {
        SimDisk disk = new SimDisk();
        List<String> points = new ArrayList<>();
        disk.onEveryCall(point -> {
            points.add(point.toString());
            for (CrashChoice choice : choices()) {
                recover(point.disk().crash(choice), point + ", " + choice, 2);
            }
        });
        open(disk, 1);
        disk.rethrowListenerFailure();
        assertThat(points).hasSizeGreaterThan(5);
        assertThat(recoveries).isGreaterThan(1000);
    }

    private void recover(SimDisk left, String story, int depth) throws Exception {
        recoveries++;
        if (depth > 1) {
            left.onEveryCall(point -> {
                for (CrashChoice choice :
                        List.of(CrashChoice.dropAll(), CrashChoice.keepAll(), CrashChoice.random(7))) {
                    recover(point.disk().crash(choice), story + "; then " + point + ", " + choice, depth - 1);
                }
            });
        }
        Identity returned = open(left, 2);
        left.rethrowListenerFailure();
        left.onEveryCall(_ -> {});
        for (CrashChoice choice : List.of(CrashChoice.dropAll(), CrashChoice.random(11))) {
            assertThat(open(left.crash(choice), 3)).as(story).isEqualTo(returned);
        }
    }

    /// The first opening fails in any of its calls, with or without the effect of that call. The
    /// machine crashes only after the next opening.
    @Test
    void identity_ofAnOpeningAfterAFailedOne_isDurable() throws IOException {
        int failures = 0;
        for (CallKind kind : CallKind.values()) {
            for (int nth = 1; nth <= 4; nth++) {
                for (boolean afterwards : List.of(true, false)) {
                    if (kind == CallKind.LOCK && afterwards) {
                        continue; // the living process would hold a lock without knowing it
                    }
                    SimDisk disk = new SimDisk();
                    disk.plan(Fault.nth(kind, nth, new FaultEffect.InputOutput(afterwards)));
                    try {
                        open(disk, 1);
                    } catch (IOException _) {
                        failures++;
                    }
                    disk.clearFaults();
                    Identity returned = open(disk, 2);
                    assertThat(open(disk.crash(CrashChoice.dropAll()), 3))
                            .as("%s number %d failed, its effect happened: %s", kind, nth, afterwards)
                            .isEqualTo(returned);
                }
            }
        }
        assertThat(failures).isGreaterThan(15);
    }

    /// A failed sync is not repeated on the same file, because its bytes may be lost and still look
    /// clean.
    @Test
    void identity_whoseSyncFailed_isWrittenAfresh() throws IOException {
        SimDisk disk = new SimDisk();
        disk.plan(Fault.nth(CallKind.SYNC, 1, new FaultEffect.LostSync()));
        assertThatThrownBy(() -> open(disk, 1)).isInstanceOf(IOException.class);
        Identity returned = open(disk, 2);
        assertThat(open(disk.crash(CrashChoice.dropAll()), 3)).isEqualTo(returned);
    }
}
