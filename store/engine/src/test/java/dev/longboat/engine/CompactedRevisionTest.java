package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.View;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the compacted revision of a store, and what the store forgets below it.
final class CompactedRevisionTest {
    private static final StoreOptions OPTIONS = StoreOptions.tiny();
    private static final Key KEY = Key.of("key");
    private static final TrimSettings HALF_A_MINUTE =
            TrimSettings.defaults().withCompactedHistory(Optional.of(Duration.ofSeconds(30)));

    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final SimDisk disk = new SimDisk();
    private final Store store = open(disk);

    @AfterEach
    void close() {
        store.close();
    }

    private Store open(Disk on) {
        return Store.open(new StorePorts(on, clock, new SimRandomness(7), false), OPTIONS);
    }

    private void putEverySecond(int seconds) {
        for (int second = 0; second < seconds; second++) {
            clock.advance(Duration.ofSeconds(1));
            store.put(KEY, new byte[1]);
            store.parts.background().wake();
        }
    }

    private void compact(long revision) {
        store.core().compactAsync(revision, new Caller()).join();
    }

    private RevisionException.Reason refusal(long revision) {
        return ((RevisionException)
                        store.core().compactAsync(revision, new Caller()).exceptionNow())
                .reason();
    }

    @Test
    void compact_takesNoRevision_andByDefaultCostsNoHistory() {
        putEverySecond(5);
        assertThat(store.core().compactedRevision()).isZero();
        compact(6);
        assertThat(store.revision()).isEqualTo(6);
        putEverySecond(100);
        assertThat(store.core().compactedRevision()).isEqualTo(6);
        assertThat(store.get(KEY, View.at(2))).isPresent();
    }

    @Test
    void compactedRevision_onlyRises_andIsNeverBelowTheHorizon() {
        putEverySecond(9);
        compact(4);
        assertThat(refusal(4)).isEqualTo(RevisionException.Reason.TRIMMED);
        assertThat(refusal(11)).isEqualTo(RevisionException.Reason.FUTURE);
        store.trimTo(7);
        assertThat(store.core().compactedRevision()).isEqualTo(7);
        assertThat(refusal(6)).isEqualTo(RevisionException.Reason.TRIMMED);
    }

    @Test
    void store_forgetsOnlyWhatIsBothCompactedAndOld() {
        store.configureTrimming(HALF_A_MINUTE);
        putEverySecond(60);
        assertThat(store.oldestRevision()).isEqualTo(1);

        compact(store.revision());
        putEverySecond(1);
        assertThat(store.oldestRevision()).isBetween(store.revision() - 32, store.revision() - 30);

        putEverySecond(100);
        assertThat(store.oldestRevision()).isEqualTo(store.core().compactedRevision() - 1);
    }

    @Test
    void retentionByAge_alsoForgetsAboveTheCompactedRevision() {
        store.configureTrimming(HALF_A_MINUTE);
        store.configure(store.settings().withRetention(new Retention.Age(Duration.ofSeconds(50))));
        putEverySecond(5);
        compact(3);
        putEverySecond(100);
        assertThat(store.core().compactedRevision()).isBetween(store.revision() - 52, store.revision() - 50);
    }

    @Test
    void compactedRevisionAndSettings_surviveACrash_inTheJournalAndInTheManifest() throws IOException {
        putEverySecond(3);
        store.configureTrimming(HALF_A_MINUTE);
        compact(3);
        requireKept(disk.crash(CrashChoice.keepAll()));
        store.parts.settle();
        assertThat(store.parts.manifest().state().applied().trimState().compacted())
                .isEqualTo(3);
        requireKept(disk.crash(CrashChoice.keepAll()));
    }

    @Test
    void compactedRevisionAndSettings_areRestoredFromABackup() throws IOException {
        putEverySecond(3);
        store.configureTrimming(HALF_A_MINUTE);
        compact(3);
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, clock);
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            directory.acceptAll(source);
        }
        SimDisk target = new SimDisk();
        StoreRestore.restore(
                FinishedBackup.on(backup),
                new StorePorts(target, clock, new SimRandomness(2), false),
                "data",
                1000,
                OPTIONS);
        requireKept(new Subtree(target, "data"));
    }

    private void requireKept(Disk copy) {
        try (Store again = open(copy)) {
            assertThat(again.core().compactedRevision()).isEqualTo(3);
            assertThat(again.trimSettings()).isEqualTo(HALF_A_MINUTE);
        }
    }
}
