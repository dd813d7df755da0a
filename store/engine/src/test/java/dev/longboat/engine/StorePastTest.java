package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A revision never changes its meaning (E18). Whatever happens to the store, and with whatever
/// policy it is opened, a read of the past gets the same answer as before or is refused.
final class StorePastTest {
    private static final Key X = Key.of("x");
    private static final long BUMP = 1000;

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);

    private Store open(Retention retention) {
        return open(disk, retention);
    }

    private Store open(Disk on, Retention retention) {
        StoreOptions options =
                StoreOptions.tiny().toBuilder().retention(retention).build();
        return Store.open(ports(on), options);
    }

    private StorePorts ports(Disk on) {
        return new StorePorts(on, clock, new SimRandomness(7), false);
    }

    private static long put(Store store, String value) {
        return store.put(X, value.getBytes(StandardCharsets.UTF_8)).revision();
    }

    private static void putOthers(Store store, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            store.put(Key.of(prefix + i), new byte[8]);
        }
    }

    /// Returns what a read of the past answers: the value, `absent`, or the reason for a refusal.
    private static String at(Store store, long revision) {
        try {
            return store.get(X, View.at(revision))
                    .map(found -> new String(found.value().bytes(), StandardCharsets.UTF_8))
                    .orElse("absent");
        } catch (RevisionException e) {
            return e.reason().toString();
        }
    }

    private static RevisionException refusal(Runnable call) {
        return catchThrowableOfType(RevisionException.class, call::run);
    }

    @Test
    void policyThatKeepsMore_showsThePastFromThenOn_andNothingThatWasHidden() {
        long first;
        long second;
        long third;
        try (Store store = open(Retention.newest())) {
            first = put(store, "ONE");
            putOthers(store, "a", 400);
            second = put(store, "TWO");
            putOthers(store, "b", 24);
            third = put(store, "THREE");
            putOthers(store, "c", 48);
        }
        for (Retention more : new Retention[] {new Retention.Versions(3), Retention.all()}) {
            try (Store store = open(more)) {
                assertThat(at(store, first)).isEqualTo("TRIMMED");
                assertThat(at(store, second)).isEqualTo("TRIMMED");
                assertThat(at(store, third)).isEqualTo("TRIMMED");
                assertThat(at(store, store.revision())).isEqualTo("THREE");
            }
        }
        long fourth;
        try (Store store = open(Retention.all())) {
            fourth = put(store, "FOUR");
            put(store, "FIVE");
        }
        try (Store store = open(Retention.all())) {
            assertThat(at(store, fourth - 1)).isEqualTo("THREE");
            assertThat(at(store, fourth)).isEqualTo("FOUR");
        }
    }

    @Test
    void historyOfADeletedKey_doesNotComeBackWithAnotherPolicy() {
        try (Store store = open(Retention.newest())) {
            put(store, "ONE");
            store.delete(X);
        }
        try (Store store = open(Retention.all());
                Snapshot now = store.snapshot()) {
            assertThat(now.history(X, Long.MAX_VALUE, 10)).isEmpty();
        }
    }

    /// An erase does not bring back versions that the policy hides, and a later change of the
    /// policy does not either.
    @Test
    void keyOfWhichTheOnlyVersionKeptWasErased_doesNotComeBackWithAnotherPolicy() {
        try (Store store = open(Retention.newest())) {
            put(store, "ONE");
            long second = put(store, "TWO");
            store.commit(Transaction.of(new Operation.Erase(X, second)));
            assertThat(store.get(X)).isEmpty();
        }
        try (Store store = open(Retention.all())) {
            assertThat(store.get(X)).isEmpty();
            assertThat(store.statistics().keys()).isZero();
            assertThat(put(store, "THREE")).isEqualTo(store.revision());
            assertThat(store.statistics().keys()).isEqualTo(1);
        }
    }

    /// If an erase makes an older version the newest one of a key, this version is kept, although
    /// it was not the last to be put.
    @Test
    void policyThatKeepsLess_keepsTheVersionThatAnEraseLeft_whetherOrNotAMergeCame() {
        try (Store store = open(Retention.all())) {
            put(store, "ONE");
            long second = put(store, "TWO");
            putOthers(store, "a", 60);
            store.commit(Transaction.of(new Operation.Erase(X, second)));
        }
        try (Store store = open(Retention.newest())) {
            for (int merges = 0; merges < 4; merges++) {
                assertThat(at(store, store.revision())).isEqualTo("ONE");
                putOthers(store, "b" + merges, 60);
            }
            store.delete(X);
            assertThat(at(store, store.revision())).isEqualTo("absent");
        }
    }

    @Test
    void policyThatKeepsLess_hidesForGood_whetherOrNotAMergeCame() {
        long first;
        try (Store store = open(Retention.all())) {
            first = put(store, "ONE");
            put(store, "TWO");
        }
        try (Store store = open(Retention.all())) {
            store.configure(store.settings().withRetention(Retention.newest()));
        }
        try (Store store = open(Retention.all())) {
            assertThat(at(store, first)).isEqualTo("TRIMMED");
        }
    }

    // ---- What a policy forgets

    /// If only the newest version is kept, that version must tell whether the key existed before.
    @Test
    void versionThatWasForgotten_isNeverToldAsAbsent() {
        try (Store store = open(Retention.newest())) {
            long before = store.put(Key.of("other"), new byte[1]).revision();
            long first = put(store, "ONE");
            assertThat(at(store, first)).isEqualTo("ONE");
            long second = put(store, "TWO");
            for (int merges = 0; merges < 2; merges++) {
                assertThat(at(store, before)).isEqualTo("absent");
                assertThat(at(store, first)).isEqualTo("FORGOTTEN");
                assertThat(at(store, second)).isEqualTo("TWO");
                putOthers(store, "a", 60);
            }
            store.delete(X);
            long ended = store.revision();
            long again = put(store, "THREE");
            put(store, "FOUR");
            assertThat(at(store, second)).isEqualTo("FORGOTTEN");
            assertThat(at(store, again)).isEqualTo("FORGOTTEN");
            assertThat(at(store, ended)).isIn("absent", "FORGOTTEN");
            assertThat(refusal(() -> store.get(X, View.at(second))))
                    .hasMessageContaining("the key x had then has been forgotten");
        }
    }

    /// If the key were left out, the range would differ from what it was.
    @Test
    void rangeOverAForgottenVersion_isRefused_andSoIsItsCount() {
        try (Store store = open(Retention.newest())) {
            store.put(Key.of("a"), new byte[1]);
            long then = put(store, "ONE");
            put(store, "TWO");
            try (Snapshot past = store.snapshot(View.at(then));
                    KeyCursor cursor = past.keys(KeyRange.all(), Order.ASCENDING)) {
                assertThat(cursor.next()).isTrue();
                assertThat(refusal(cursor::next).reason()).isEqualTo(RevisionException.Reason.FORGOTTEN);
                assertThat(refusal(() -> past.count(KeyRange.all())).asked()).isEqualTo(then);
                assertThat(refusal(() -> past.history(X, Long.MAX_VALUE, 10)).asked())
                        .isEqualTo(then);
            }
        }
    }

    /// Merges leave only the delete of a key that has ended. So a block may contain nothing but
    /// deletes and still be needed, because it tells that the keys existed.
    @Test
    void rangeOverKeysThatHaveEndedSince_isRefused_whetherOrNotAMergeCame() {
        try (Store store = open(Retention.newest())) {
            putOthers(store, "ended", 40);
            long then = store.revision();
            store.commit(Transaction.of(new Operation.Delete(KeyRange.all())));
            long ended = store.revision();
            for (int merges = 0; merges < 3; merges++) {
                try (Snapshot past = store.snapshot(View.at(then))) {
                    assertThat(refusal(() -> past.count(KeyRange.all())).reason())
                            .isEqualTo(RevisionException.Reason.FORGOTTEN);
                }
                try (Snapshot past = store.snapshot(View.at(ended))) {
                    assertThat(past.count(KeyRange.all())).isZero();
                }
                putOthers(store, "other" + merges, 60);
            }
        }
    }

    @Test
    void versionWithAnOrdinalThatWasForgotten_isRefused_andOneThatNeverWasIsAbsent() {
        try (Store store = open(new Retention.Versions(2))) {
            for (String value : new String[] {"ONE", "TWO", "THREE"}) {
                put(store, value);
            }
            View first = View.NEWEST.ordinalMax(1);
            assertThat(refusal(() -> store.get(X, first)).reason()).isEqualTo(RevisionException.Reason.FORGOTTEN);
            assertThat(store.get(X, View.NEWEST.ordinalMax(0))).isEmpty();
            assertThat(store.get(X, View.NEWEST.ordinalMax(2))).isPresent();
        }
    }

    /// The erased version was the first one above the horizon, so nothing tells any more that there
    /// was one below it.
    @Test
    void versionThatTheHorizonHides_isNeverToldAsAbsent_behindAnErasedOne() {
        try (Store store = open(Retention.all())) {
            put(store, "ONE");
            store.delete(X);
            putOthers(store, "a", 1);
            store.trimTo(store.revision());
            long second = put(store, "TWO");
            put(store, "THREE");
            store.commit(Transaction.of(new Operation.Erase(X, second)));
            View first = View.NEWEST.ordinalMax(1);
            assertThat(refusal(() -> store.get(X, first)).reason()).isEqualTo(RevisionException.Reason.FORGOTTEN);
        }
    }

    // ---- Settings

    /// Nothing of this depends on how a store is opened: the settings are its own.
    @Test
    void settings_stayThroughRestartsFlushesAndRestores() throws IOException {
        StoreSettings settings = new StoreSettings(new Retention.Age(Duration.ofDays(3)), 7, Optional.empty());
        SimDisk killed;
        try (Store store = Store.open(ports(disk), StoreOptions.tiny())) {
            assertThat(store.settings()).isEqualTo(StoreSettings.defaults());
            put(store, "ONE");
            store.configure(settings);
            assertThat(store.revision()).isEqualTo(2);
            killed = disk.crash(CrashChoice.dropAll());
            try (Store restored = Store.open(ports(restoredDisk(backedUp(store), BUMP)), StoreOptions.tiny())) {
                assertThat(restored.settings()).isEqualTo(settings);
            }
            putOthers(store, "a", 60);
        }
        for (SimDisk left : List.of(disk, killed)) {
            try (Store store = Store.open(ports(left), StoreOptions.tiny())) {
                assertThat(store.settings()).isEqualTo(settings);
            }
        }
    }

    @Test
    void wishes_changeWhatTheyName_andNothingElse() {
        try (Store store = open(Retention.newest())) {
            store.configure(store.settings().withLeasesMax(5));
        }
        try (Store store = open(new Retention.Versions(3))) {
            assertThat(store.settings())
                    .isEqualTo(StoreSettings.defaults()
                            .withRetention(new Retention.Versions(3))
                            .withLeasesMax(5));
        }
    }

    @Test
    void retentionOfAnOpenStore_changesAtOnce_andAReadThatHasBegunSeesWhatItSaw() {
        try (Store store = open(Retention.all())) {
            long first = put(store, "ONE");
            put(store, "TWO");
            try (Snapshot before = store.snapshot(View.at(first))) {
                store.configure(store.settings().withRetention(Retention.newest()));
                assertThat(at(store, first)).isEqualTo("FORGOTTEN");
                putOthers(store, "a", 100);
                assertThat(before.get(X)).isPresent();
                store.configure(store.settings().withRetention(Retention.all()));
                assertThat(before.get(X)).isPresent();
            }
            assertThat(store.oldestRevision()).isEqualTo(store.revision());
            assertThat(at(store, first)).isEqualTo("TRIMMED");
            long third = put(store, "THREE");
            put(store, "FOUR");
            assertThat(at(store, third)).isEqualTo("THREE");
        }
    }

    /// A watch tells the versions that are kept, and this one is, although it is not among the last
    /// ones by its ordinal.
    @Test
    void versionThatAnEraseLeft_isToldToWatches_whenFewVersionsAreKept() {
        try (Store store = open(Retention.all())) {
            long first = put(store, "ONE");
            long second = put(store, "TWO");
            store.commit(Transaction.of(new Operation.Erase(X, second)));
            store.configure(store.settings().withRetention(Retention.newest()));
            try (StoreWatch watch =
                            store.core().watch(WatchQuery.of(KeyRange.all()).from(first));
                    PinnedBatch batch = watch.poll()) {
                assertThat(batch.events()).extracting(WatchEvent::revision).containsExactly(first, store.revision());
            }
        }
    }

    // ---- Restores

    private Store restored(Store source, Retention retention) throws IOException {
        return restored(backedUp(source), BUMP, retention);
    }

    private SimDisk backedUp(Store source) throws IOException {
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, clock);
                BackupSource sent = new BackupSource(source.core().image(), directory.held())) {
            directory.acceptAll(sent);
        }
        return backup;
    }

    private Store restored(SimDisk backup, long bump, Retention retention) throws IOException {
        return open(restoredDisk(backup, bump), retention);
    }

    private Disk restoredDisk(SimDisk backup, long bump) throws IOException {
        SimDisk target = new SimDisk();
        StoreRestore.restore(
                FinishedBackup.on(backup),
                new StorePorts(target, clock, new SimRandomness(5), false),
                "restored",
                bump,
                StoreOptions.tiny());
        return new Subtree(target, "restored");
    }

    /// The trim is the last thing that happens in the store, and it leaves no row.
    @Test
    void restoredStore_keepsItsHorizon() throws IOException {
        try (Store store = open(Retention.all())) {
            put(store, "ONE");
            put(store, "TWO");
            putOthers(store, "a", 22);
        }
        try (Store store = open(Retention.all())) {
            store.trimTo(store.revision());
            try (Store restored = restored(store, Retention.all())) {
                assertThat(restored.oldestRevision()).isEqualTo(store.oldestRevision());
                assertThat(at(restored, 2)).isEqualTo("TRIMMED");
            }
        }
    }

    @Test
    void restoredStore_keepsTheVersionsThatItsPolicyKept() throws IOException {
        Retention three = new Retention.Versions(3);
        try (Store store = open(three)) {
            long first = put(store, "ONE");
            put(store, "TWO");
            try (Store restored = restored(store, three)) {
                assertThat(at(restored, first)).isEqualTo("ONE");
            }
        }
    }

    @Test
    void revisionsThatWereLost_areRefusedAfterARestore() throws IOException {
        try (Store store = open(Retention.all())) {
            long backedUp = put(store, "ONE");
            Instant before = Instant.ofEpochMilli(clock.wallMillis());
            clock.advance(Duration.ofSeconds(10));
            try (Store restored = restored(store, Retention.all())) {
                long lost = put(store, "TWO");
                assertThat(at(restored, backedUp)).isEqualTo("ONE");
                assertThat(at(restored, lost)).isEqualTo("LOST");
                assertThat(at(restored, backedUp + BUMP - 1)).isEqualTo("LOST");
                assertThat(at(restored, backedUp + BUMP)).isEqualTo("ONE");
                assertThat(refusal(() -> restored.trimTo(lost)).reason()).isEqualTo(RevisionException.Reason.LOST);
                assertThat(refusal(() -> restored.trimTo(lost)))
                        .hasMessageContaining("restored on 1970-01-01T00:16:50Z from a backup of revision " + backedUp);
                // It is also unknown what the store was between the backup and the restore.
                assertThat(refusal(() -> restored.revisionAt(before.plusSeconds(5)))
                                .reason())
                        .isEqualTo(RevisionException.Reason.LOST);
                assertThat(restored.revisionAt(before.plusSeconds(10))).isEqualTo(backedUp + BUMP);
                assertThat(restored.revisionAt(before)).isEqualTo(backedUp);
                // A restore of the restored store still knows all of this.
                try (Store again = restored(restored, Retention.all())) {
                    assertThat(at(again, lost)).isEqualTo("LOST");
                    assertThat(at(again, backedUp + BUMP)).isEqualTo("ONE");
                    assertThat(at(again, backedUp + BUMP + 1)).isEqualTo("LOST");
                }
            }
        }
    }

    @Test
    void watcherThatSawWhatWasLost_isRefused_andOneThatDidNotGoesOn() throws IOException {
        try (Store store = open(Retention.all())) {
            long backedUp = put(store, "ONE");
            try (Store restored = restored(store, Retention.all())) {
                WatchQuery all = WatchQuery.of(KeyRange.all());
                long lost = put(store, "TWO");
                assertThat(refusal(() -> restored.watch(all.from(lost + 1))).reason())
                        .isEqualTo(RevisionException.Reason.LOST);
                assertThat(refusal(() -> restored.watch(all.from(backedUp + BUMP - 1)))
                                .limit())
                        .isEqualTo(backedUp + BUMP);
                long next = put(restored, "THREE");
                for (long from : new long[] {backedUp + 1, backedUp + BUMP, backedUp + BUMP + 1}) {
                    assertThat(toldUpTo(restored, all.from(from), next)).isEqualTo(1);
                }
            }
        }
    }

    /// The first restored store has also continued from the backup, with changes of its own.
    @Test
    void whoeverFollowedTheFirstRestoreOfABackup_isRefusedByTheSecond() throws IOException {
        try (Store store = open(Retention.all())) {
            put(store, "ONE");
            SimDisk backup = backedUp(store);
            long seen;
            try (Store first = restored(backup, beyondAll(backup), Retention.all())) {
                putOthers(first, "a", 200);
                seen = put(first, "TWO");
            }
            clock.advance(Duration.ofSeconds(1));
            try (Store second = restored(backup, beyondAll(backup), Retention.all())) {
                putOthers(second, "b", 300);
                assertThat(at(second, seen)).isEqualTo("LOST");
                assertThat(refusal(() -> second.watch(
                                        WatchQuery.of(KeyRange.all()).from(seen + 1)))
                                .reason())
                        .isEqualTo(RevisionException.Reason.LOST);
            }
        }
    }

    private long beyondAll(SimDisk backup) throws IOException {
        SimClock today = new SimClock(1_800_000_000_000L + clock.wallMillis());
        return StoreRestore.bumpBeyondAll(
                FinishedBackup.on(backup).catalogue().revision(), today, new SimRandomness(7));
    }

    /// JavaScript and `jq` cannot represent larger integers than 2^53 exactly.
    @Test
    void revisionsOfRestoredStores_stayNumbersThatJsonCanTell() {
        SimClock wrong = new SimClock(0);
        for (long millis : new long[] {0, ModelledStore.EPOCH_MILLIS, 1L << 42, 1L << 43, Long.MAX_VALUE}) {
            wrong.setWallMillis(millis);
            for (long revision : new long[] {1, 1L << 50, 1L << 52}) {
                assertThat(revision + StoreRestore.bumpBeyondAll(revision, wrong, new SimRandomness(millis)))
                        .isBetween(revision + 1_000_000_000, 1L << 53);
            }
        }
    }

    /// Returns the number of events that a watch reports up to a revision.
    private static int toldUpTo(Store store, WatchQuery request, long revision) {
        int events = 0;
        try (StoreWatch watch = store.core().watch(request)) {
            for (long told = 0; told < revision; ) {
                try (PinnedBatch batch = watch.poll()) {
                    events += batch.events().size();
                    told = batch.revision();
                }
            }
        }
        return events;
    }

    @Test
    void horizonBelowThatOfATable_isRefused() throws IOException {
        long trimmed;
        try (Store store = open(Retention.all())) {
            putOthers(store, "a", 30);
            trimmed = store.revision();
            store.trimTo(trimmed);
            putOthers(store, "a", 60);
        }
        Manifest manifest =
                Manifest.open(disk, DataDirectory.identityOn(disk).orElseThrow().store());
        assertThat(manifest.state().tables()).anyMatch(table -> table.horizon() == trimmed);
        Applied applied = manifest.state().applied();
        manifest.reach(new Applied(
                applied.position(), applied.index(), applied.revision(), applied.totals(), 0, applied.settings()));
        manifest.close();
        assertThatThrownBy(() -> open(Retention.all()))
                .isInstanceOf(CorruptionException.class)
                .hasCauseInstanceOf(DamagedFileException.class)
                .hasMessageContaining("the store's horizon is 0");
    }
}
