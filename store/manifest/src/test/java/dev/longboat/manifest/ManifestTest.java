package dev.longboat.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longboat.journal.ChainedSegment;
import dev.longboat.manifest.ManifestState.TableEntry;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimulatedCrash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests the manifest alone, on a simulated disk.
final class ManifestTest {
    private static final UUID STORE = new UUID(1, 2);

    private final SimDisk disk = new SimDisk();

    @Test
    void edits_areReadBack_alsoFromALaterFile() throws IOException {
        try (Manifest manifest = written()) {
            assertThat(read(disk)).isEqualTo(manifest.state());
            assertThat(read(disk).tables()).containsExactly(table(20));
            assertThat(disk.list("manifest")).containsExactly("00000002.man");
        }
    }

    @Test
    void powerCut_duringAnyCall_leavesTheStateBeforeOrAfterTheEdit() throws IOException {
        written().close();
        int cuts = 0;
        for (long call = 3; call < disk.calls(); call++) {
            SimDisk doomed = new SimDisk();
            Manifest manifest = Manifest.open(doomed, STORE);
            doomed.crashAtCall(call, CrashMoment.DURING);
            for (ManifestEdit edit : edits()) {
                ManifestState before = manifest.state();
                try {
                    manifest.append(edit);
                } catch (SimulatedCrash _) {
                    for (CrashChoice choice :
                            List.of(CrashChoice.dropAll(), CrashChoice.keepAll(), CrashChoice.random(call))) {
                        assertThat(read(doomed.crash(choice)))
                                .as("call %d, %s", call, choice)
                                .isIn(before, before.after(edit));
                    }
                    cuts++;
                    break;
                }
            }
        }
        assertThat(cuts).isGreaterThan(2 * edits().size());
    }

    @Test
    void damage_inAnyByte_isFound_andRenewingRepairsIt() throws IOException {
        try (Manifest manifest = written()) {
            long bits = 8L * disk.atRest().bytes(manifest.file()).length;
            for (long bit = 0; bit < bits; bit += 8) {
                disk.atRest().flipBit(manifest.file(), bit);
                assertThatIOException().as("bit %d", bit).isThrownBy(manifest::verify);
                disk.atRest().flipBit(manifest.file(), bit);
            }
            disk.atRest().flipBit(manifest.file(), bits / 2);

            manifest.renew();

            assertThat(read(disk)).isEqualTo(manifest.state());
        }
    }

    @Test
    void editThatDoesNotFollowFromTheState_changesNothing() throws IOException {
        try (Manifest manifest = written()) {
            ManifestState before = manifest.state();
            for (ManifestEdit edit :
                    List.of(edits().getFirst(), edits().getLast(), new ManifestEdit.Retired(List.of(1)))) {
                assertThatIllegalArgumentException().isThrownBy(() -> manifest.append(edit));
            }
            assertThat(read(disk)).isEqualTo(before);
        }
    }

    @Test
    void feature_isNeverLost_andAnUnknownOneIsRefused() throws IOException {
        try (Manifest manifest = written()) {
            ManifestState plain = manifest.state();
            manifest.require(ManifestState.COMPRESSED_VALUES);
            manifest.append(new ManifestEdit.Whole(plain));
            assertThat(read(disk).features()).isEqualTo(ManifestState.COMPRESSED_VALUES);

            manifest.require(1L << 30);
            assertThatIOException().isThrownBy(() -> read(disk)).withMessageContaining("feature");
        }
    }

    @Test
    void manifestOfAnotherStore_isRefused() throws IOException {
        written().close();
        assertThatIOException().isThrownBy(() -> Manifest.open(disk, new UUID(3, 4)));
    }

    private Manifest written() throws IOException {
        Manifest manifest = Manifest.open(disk, STORE);
        for (ManifestEdit edit : edits()) {
            manifest.append(edit);
        }
        return manifest;
    }

    /// Returns more edits than one file takes.
    private static List<ManifestEdit> edits() {
        List<ManifestEdit> edits = new ArrayList<>();
        edits.add(new ManifestEdit.Chained(ChainedSegment.OPEN, new ChainedSegment(1, 1, ChainedSegment.OPEN)));
        edits.add(
                new ManifestEdit.Flushed(table(1), ManifestState.EMPTY.applied().at(9)));
        for (long id = 1; id < 20; id++) {
            edits.add(new ManifestEdit.Merged(List.of(id), List.of(table(id + 1))));
        }
        return edits;
    }

    private static TableEntry table(long id) {
        return new TableEntry(id, 8192, 3, 2, 9, 77, id, 0, new ManifestState.History(2, 1));
    }

    private static ManifestState read(SimDisk from) throws IOException {
        try (Manifest manifest = Manifest.open(from, STORE)) {
            return manifest.state();
        }
    }
}
