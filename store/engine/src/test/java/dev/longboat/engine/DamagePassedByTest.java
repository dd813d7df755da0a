package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.Image;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests damage that no read meets. It is reported, and merges, backups and the freeing of space go
/// on with everything else (E21).
@Tag("ci")
final class DamagePassedByTest {
    private static final Key ROTTEN = Key.of("rotten");
    private static final int KEYS = 60;

    static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(1 << 20)
            .segmentBytes(256 << 10)
            .frameBytesMax(64 << 10)
            .zeroAheadBytes(0)
            .inlineValueBytesMax(64)
            .extentBytes(32 << 10)
            .memtableRowsMax(20)
            .replayBytesMax(128 << 10)
            .mergeFanIn(3)
            .blockBytes(256)
            .tableBytesMax(8 << 10)
            .retention(Retention.newest())
            .build();

    private final SimDisk disk = new SimDisk();
    private final Samples samples = new Samples(99);
    private final Map<Key, byte[]> written = new HashMap<>();
    private Store store = open(disk);

    private static Store open(SimDisk on) {
        return open(on, OPTIONS);
    }

    private static Store open(SimDisk on, StoreOptions options) {
        return Store.open(
                new StorePorts(on, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), options);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void valueThatHasRotted_holdsUpNothing_andGoesWithItsKey() {
        rot(5000);
        overwrite();
        long bytes = store.statistics().journalBytes();
        long merges = store.statistics().compactions();
        overwrite();
        assertThat(store.statistics().compactions()).isGreaterThan(merges);
        assertThat(store.statistics().journalBytes()).isLessThan(2 * bytes);
        assertThat(store.core().scrub().status().findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.keys()).isEqualTo("\"rotten\""));
        assertThat(store.statistics().damagedFiles()).isEqualTo(1);
        assertEverythingElseIsThere(store);
        assertRefused(store);
        store.delete(ROTTEN);
        overwrite();
        assertThat(store.statistics().damagedFiles()).isZero();
    }

    /// This happens when a sector is bad, or when a file system has lost the blocks of a file.
    @Test
    void segmentThatTheDiskDoesNotGive_holdsUpNothing() {
        byte[] value = samples.bytes(5000);
        store.put(ROTTEN, value);
        overwrite();
        overwrite(); // The next start reads what no table refers to yet, and refuses damage there.
        store.close();
        store = open(disk);
        disk.plan(Fault.nth(CallKind.READ, 1, FaultEffect.inputOutput())
                .forGood()
                .under(files("journal/").getFirst()));
        overwrite();
        overwrite();
        assertThat(store.statistics().damagedFiles()).isEqualTo(1);
        assertEverythingElseIsThere(store);
        disk.clearFaults();
        assertThat(store.get(ROTTEN).orElseThrow().value().bytes()).isEqualTo(value);
    }

    /// The value is stored in pieces, which a map lists.
    @Test
    void largeValueThatHasRotted_holdsUpNothing() {
        rot(100_000);
        overwrite();
        overwrite();
        assertThat(store.statistics().damagedFiles()).isEqualTo(1);
        assertEverythingElseIsThere(store);
    }

    /// The memtable knows where the pieces of a large value are, so it needs no map to become a
    /// table.
    @Test
    void journalThatTheDiskDoesNotGive_holdsUpNoFlush() throws IOException {
        byte[] value = samples.bytes(100_000);
        store.put(ROTTEN, value);
        disk.plan(
                Fault.nth(CallKind.READ, 1, FaultEffect.inputOutput()).forGood().under("journal/"));
        store.flush();
        assertThat(store.statistics().tables()).isOne();
        assertRefused(store);
        disk.clearFaults();
        overwrite(); // Segments to which no table refers are deleted meanwhile.
        assertThat(store.get(ROTTEN).orElseThrow().value().bytes()).isEqualTo(value);
        assertEverythingElseIsThere(store);
    }

    @Test
    void newTableThatTheDiskDoesNotGive_isWrittenAgain() throws IOException {
        byte[] value = samples.bytes(100);
        store.put(ROTTEN, value);
        disk.plan(Fault.nth(CallKind.READ, 1, FaultEffect.inputOutput()).under("tables/"));
        assertThatThrownBy(store::flush).isInstanceOf(IOException.class);
        assertThat(files("tables/")).isEmpty();
        store.flush();
        assertThat(files("tables/")).hasSize(1);
        assertThat(store.get(ROTTEN).orElseThrow().value().bytes()).isEqualTo(value);
        assertThat(store.failure()).isNotDone();
    }

    @Test
    void tableThatHasRotted_isLeftAlone_andTheOthersAreMerged() {
        overwrite();
        String table = files("tables/").getFirst();
        disk.atRest().flipBit(table, 8 * 1500);
        store.close();
        store = open(disk);
        written.clear(); // Some keys cannot be put again, as their old state is unreadable.
        for (int i = 0; i < 10; i++) {
            overwrite("later");
        }
        assertThat(store.statistics().tables()).isLessThan(20);
        assertThat(store.core().scrub().status().findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.file()).isEqualTo(table));
        assertEverythingElseIsThere(store);
    }

    /// A merge of all tables fails. The purged keys lie behind those of the damaged table, and so
    /// they can be merged without it.
    @Test
    void purgedKeysBesideADamagedTable_giveTheirSpaceBack() throws IOException {
        SimDisk own = new SimDisk();
        StoreOptions options = OPTIONS.toBuilder()
                .memoryBytes(8 << 20)
                .memtableRowsMax(10_000)
                .replayBytesMax(16 << 20)
                .mergeFanIn(8)
                .build();
        try (Store purging = open(own, options)) {
            fill(purging, "a", 50);
            own.atRest().flipBit(files(own, "tables/").getFirst(), 8 * 500);
            fill(purging, "b", 600);
            long bytes = purging.statistics().journalBytes();

            for (int digit = 0; digit < 10; digit++) {
                purging.sweep(KeyRange.prefix("b" + digit), new Sweep.Purge());
            }
            purging.flush();

            assertThat(purging.statistics().damagedFiles()).isOne();
            assertThat(purging.statistics().journalBytes()).isLessThan(bytes / 2);
        }
    }

    /// Puts keys with values of 3000 bytes, and writes their rows to a table.
    private void fill(Store into, String prefix, int keys) throws IOException {
        for (int i = 0; i < keys; i++) {
            into.put(Key.of(prefix + i), samples.bytes(3000));
        }
        into.flush();
    }

    /// A checkpoint shares its tables with the store. When one of them rots, the backup of the
    /// store has the only good copy, and the next backup comes from the checkpoint.
    @Test
    void tableThatHasRottedInACheckpoint_staysWholeInTheBackup() throws IOException {
        SimDisk both = new SimDisk();
        SimDisk backup = new SimDisk();
        CopiedStore.make(both);
        try (Store original = CopiedStore.open(both)) {
            for (int i = 0; i < 5; i++) {
                original.put(Key.of("k" + i), new byte[16]);
            }
            original.put("last", "good");
            original.flush();
            backUp(original, backup);
            CopiedStore.checkpoint(original, both);
        }
        String table = files(both, "copy/tables/").getFirst();
        String rows = new String(both.atRest().bytes(table), StandardCharsets.ISO_8859_1);
        both.atRest().flipBit(table, 8L * rows.indexOf("good"));

        try (Store copy = CopiedStore.open(both, CopiedStore.COPY)) {
            assertThat(backUp(copy, backup).damaged()).isEmpty();
        }

        try (Store restored = CopiedStore.open(restored(backup))) {
            assertThat(restored.get("last").orElseThrow().value().text()).isEqualTo("good");
        }
    }

    /// The segment has grown since the checkpoint, and so the backup has more of it.
    @Test
    void valueThatHasRottedInACheckpoint_staysWholeInTheBackup() throws IOException {
        SimDisk both = new SimDisk();
        SimDisk backup = new SimDisk();
        CopiedStore.make(both);
        Pointer value;
        try (Store original = CopiedStore.open(both)) {
            original.put("old", "x".repeat(3000));
            original.flush(); // The next start would read what is in no table.
            value = StoredValue.of(original.get("old").orElseThrow())
                    .smallRead(3000)
                    .orElseThrow();
            CopiedStore.checkpoint(original, both);
            original.put("new", "y".repeat(3000));
            backUp(original, backup);
        }
        both.atRest().flipBit("copy/" + JournalFiles.nameOf(value.segment()), 8L * value.offset());

        try (Store copy = CopiedStore.open(both, CopiedStore.COPY)) {
            assertThat(backUp(copy, backup).damaged()).isEmpty();
        }

        try (Store restored = CopiedStore.open(restored(backup))) {
            assertThat(restored.get("old").orElseThrow().value().text()).isEqualTo("x".repeat(3000));
            assertThat(restored.get("new")).isEmpty();
        }
    }

    private static BackupCatalogue backUp(Store store, SimDisk backup) throws IOException {
        try (BackupDirectory directory = BackupDirectory.open(backup, new SimClock());
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            return directory.acceptAll(source);
        }
    }

    /// The segment that is being written grows from backup to backup, and each sends only its end.
    @Test
    void valueThatHasRottenSinceTheLastBackup_staysInTheNext() throws IOException {
        SimDisk backup = new SimDisk();
        byte[] value = samples.bytes(5000);
        store.put(ROTTEN, value);
        backUp(store, backup);
        flip(disk, value);
        for (int i = 0; i < 3; i++) {
            byte[] later = samples.bytes(3000);
            store.put(Key.of("later" + i), later);
            written.put(Key.of("later" + i), later);
            assertThat(backUp(store, backup).damaged()).isEmpty();
            try (Store restored = CopiedStore.open(restored(backup))) {
                assertEverythingElseIsThere(restored);
                assertThat(restored.get(ROTTEN).orElseThrow().value().bytes()).isEqualTo(value);
            }
        }
    }

    /// The first attempt has sent every file, and told of the damage, but did not end.
    @Test
    void damageToldByABackupThatBrokeOff_isToldByTheNext_alsoAfterAStart() throws IOException {
        rot(5000);
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, new SimClock());
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            for (BackupPart part = source.next().orElseThrow();
                    !(part instanceof BackupPart.End);
                    part = source.next().orElseThrow()) {
                directory.accept(part);
            }
        }
        store.close();
        store = open(disk);
        assertThat(backUp(store, backup).damaged()).hasSize(1);
        assertThat(backUp(store, backup).damaged()).hasSize(1);
    }

    /// The table is whole when it is checked, and the disk fails before it is sent.
    @Test
    void tableThatCannotBeReadWhileItIsSent_isToldAsDamaged() throws IOException {
        overwrite();
        String table = files("tables/").getLast();
        try (BackupDirectory directory = BackupDirectory.open(new SimDisk(), new SimClock());
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                directory.accept(part.get());
                if (part.get() instanceof BackupPart.FileBegin begin
                        && begin.name().equals(table)) {
                    disk.plan(Fault.nth(CallKind.READ, 1, FaultEffect.inputOutput())
                            .forGood()
                            .under(table));
                }
            }
            assertThat(directory.received().orElseThrow().damaged()).containsExactly(table);
        }
        assertThat(store.statistics().damagedFiles()).isOne();
    }

    @Test
    void storeWithARottenValue_isBackedUp_andRestoredWithTheRest() throws IOException {
        rot(5000);
        overwrite();
        SimDisk backup = new SimDisk();
        backUp(store, backup);
        try (Store restored = CopiedStore.open(restored(backup))) {
            assertEverythingElseIsThere(restored);
            assertRefused(restored);
        }
    }

    private static SimDisk restored(SimDisk backup) throws IOException {
        return restored(backup, 1000);
    }

    private static SimDisk restored(SimDisk backup, long revisionBump) throws IOException {
        SimDisk target = new SimDisk();
        StoreRestore.restore(
                FinishedBackup.on(backup),
                new StorePorts(target, new SimClock(5), new SimRandomness(5), false),
                CopiedStore.STORE,
                revisionBump,
                SmallStore.OPTIONS);
        return target;
    }

    /// While the store runs, it has in memory the rows that only the journal has on disk.
    @Test
    void newestChangeThatHasRotted_isInATable_beforeABackupNeedsIt() throws IOException {
        putAndRot(store);
        SimDisk backup = new SimDisk();
        backUp(store, backup);
        try (Store restored = CopiedStore.open(restored(backup))) {
            assertEverythingElseIsThere(restored);
            assertRefused(restored);
        }
        assertNextStartGoesOn();
    }

    @Test
    void newestChangeThatHasRotted_isInATable_beforeTheNextStartNeedsIt() {
        putAndRot(store);
        store.core().scrub().start();
        assertThat(store.statistics().damagedFiles()).isEqualTo(1);
        assertNextStartGoesOn();
    }

    /// Tests a store with threads, where the table is made while the backup waits.
    @Test
    void newestChangeThatHasRotted_holdsUpNoBackupOfARunningStore() throws IOException {
        SimDisk running = new SimDisk();
        try (Store threaded =
                Store.open(new StorePorts(running, Clock.system(), new SimRandomness(7), true), OPTIONS)) {
            byte[] value = samples.bytes(5000);
            threaded.put(ROTTEN, value);
            flip(running, value);
            try (Image image = threaded.core().image()) {
                assertThat(image.revision()).isEqualTo(threaded.revision());
            }
        }
    }

    private void putAndRot(Store into) {
        for (int i = 0; i < 3; i++) {
            byte[] value = samples.bytes(300);
            into.put(Key.of("key" + i), value);
            written.put(Key.of("key" + i), value);
        }
        byte[] value = samples.bytes(5000);
        into.put(ROTTEN, value);
        flip(disk, value);
    }

    /// Checks that the next start succeeds after a power cut at this moment.
    private void assertNextStartGoesOn() {
        try (Store next = open(disk.crash(CrashChoice.keepAll()))) {
            assertEverythingElseIsThere(next);
            assertRefused(next);
        }
    }

    /// A start reads all leases. It finds those around the damage, and the keys of a lost lease
    /// stay.
    @Test
    void leaseThatHasRotted_keepsNoStoreFromStarting() throws IOException {
        SimDisk own = new SimDisk();
        try (Store leasing = open(own, OPTIONS.toBuilder().memtableRowsMax(1000).build())) {
            for (int i = 1; i <= 60; i++) {
                leasing.commit(Transaction.of(new Operation.Grant(lease(i), 10_000)));
            }
            leasing.commit(Transaction.of(new Operation.Put(ROTTEN, NewValue.of(new byte[1]), lease(30))));
            leasing.flush();
        }
        String table = files(own, "tables/").getFirst();
        // The id comes first in the row of the key that belongs to the lease, then in the lease's
        // own row. A lease this short has no row for its deadline.
        own.atRest()
                .flipBit(
                        table,
                        8L * placesOf(own.atRest().bytes(table), lease(30)).get(1));
        try (Store leasing = open(own)) {
            assertThat(leasing.lease(lease(30))).isEmpty();
            assertThat(leasing.lease(lease(1))).isPresent();
            assertThat(leasing.lease(lease(60))).isPresent();
            assertThat(leasing.leases(0, 100)).hasSizeBetween(40, 59);
            assertThat(leasing.get(ROTTEN)).isPresent();
        }
    }

    /// A start reads the names of all authors, and finds those around the damage. The highest
    /// number is lost here, and nobody else may get it. The restored store has a high revision, and
    /// so the next number is high too.
    @Test
    void authorsWhoseNamesHaveRotted_keepNoStoreFromStarting_andNobodyGetsTheirNumbers() throws IOException {
        SimDisk backup = new SimDisk();
        try (Store named =
                open(new SimDisk(), OPTIONS.toBuilder().memtableRowsMax(1000).build())) {
            for (int i = 1; i <= 60; i++) {
                named.commit(Transaction.of(Operation.put("key" + i, "")).by("user " + i));
            }
            named.flush();
            backUp(named, backup);
        }
        SimDisk own = restored(backup, 1L << 40);
        String table = files(own, CopiedStore.STORE + "/tables/").getFirst();
        String rows = new String(own.atRest().bytes(table), StandardCharsets.ISO_8859_1);
        own.atRest().flipBit(table, 8L * rows.indexOf("user 60"));
        try (Store named = CopiedStore.open(own)) {
            named.commit(Transaction.of(Operation.put("new", "")).by("user 60"));
            named.flush();
            assertNobodyHasAnothersNumber(named);
        }
        try (Store named = CopiedStore.open(own)) {
            assertNobodyHasAnothersNumber(named);
        }
    }

    private static void assertNobodyHasAnothersNumber(Store named) {
        assertThat(author(named, "new")).isEqualTo("user 60");
        assertThat(author(named, "key60")).isEqualTo("unknown author 60");
        assertThat(author(named, "key30")).isEqualTo("user 30");
        for (int i = 30; i < 60; i++) {
            assertThat(author(named, "key" + i)).isIn("user " + i, "unknown author " + i);
        }
    }

    private static String author(Store store, String key) {
        return store.get(Key.of(key)).orElseThrow().version().author();
    }

    private static long lease(int number) {
        return number * 0x0101_0101_0101L;
    }

    /// Returns the places of those bytes in which the id of a lease differs from its neighbours'.
    private static List<Integer> placesOf(byte[] file, long lease) {
        byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(lease).array();
        return IntStream.range(0, file.length - 6)
                .filter(at -> Arrays.equals(file, at, at + 6, id, 2, 8))
                .boxed()
                .toList();
    }

    /// Puts a value, changes a byte of it on the medium, and opens the store again.
    private void rot(int bytes) {
        byte[] value = samples.bytes(bytes);
        store.put(ROTTEN, value);
        overwrite();
        overwrite(); // The next start reads what no table refers to yet, and refuses damage there.
        store.close();
        flip(disk, value);
        store = open(disk);
    }

    /// Flips a bit of a value, wherever the value lies.
    static void flip(SimDisk on, byte[] value) {
        int copies = 0;
        for (String name : files(on, "journal/")) {
            byte[] file = on.atRest().bytes(name);
            for (int at = 0; at < file.length - 100; at++) {
                if (Arrays.equals(file, at, at + 100, value, 0, 100)) {
                    on.atRest().flipBit(name, 8L * (at + 50));
                    copies++;
                }
            }
        }
        assertThat(copies).as("copies of the value in the journal").isPositive();
    }

    private void overwrite() {
        overwrite("key");
    }

    private void overwrite(String prefix) {
        for (int i = 0; i < 4 * KEYS; i++) {
            Key key = Key.of(prefix + i % KEYS);
            byte[] value = samples.bytes(3000);
            store.put(key, value);
            written.put(key, value);
        }
    }

    private static void assertRefused(Store store) {
        assertThatThrownBy(() -> store.get(ROTTEN).orElseThrow().value().bytes())
                .isInstanceOf(CorruptionException.class);
    }

    private void assertEverythingElseIsThere(Store in) {
        written.forEach((key, value) ->
                assertThat(in.get(key).orElseThrow().value().bytes()).isEqualTo(value));
        assertThat(in.failure()).isNotDone();
    }

    private List<String> files(String directory) {
        return files(disk, directory);
    }

    static List<String> files(SimDisk on, String directory) {
        return on.atRest().files().stream()
                .filter(name -> name.startsWith(directory))
                .toList();
    }

    /// Damage may leave only an older row of a lease that has ended. This row must not count as a
    /// lease.
    @Test
    void damage_bringsNoEndedLeaseBack() throws IOException {
        SimDisk own = new SimDisk();
        try (Store leasing = open(own, OPTIONS.toBuilder().memtableRowsMax(1000).build())) {
            for (int i = 1; i <= 200; i++) {
                leasing.commit(Transaction.of(new Operation.Grant(lease(i), 60_000)));
            }
            for (int i = 1; i <= 200; i++) {
                leasing.revoke(lease(i));
            }
            leasing.flush();
        }
        String table = files(own, "tables/").getFirst();
        int length = own.atRest().bytes(table).length;
        for (int at = 0; at < length; at += length / 20) {
            SimDisk copy = own.crash(CrashChoice.keepAll());
            copy.atRest().flipBit(table, 8L * at);
            try (Store leasing = open(copy)) {
                assertThat(leasing.leases(0, 10)).isEmpty();
            } catch (CorruptionException | StoreFormatException _) {
                // The head or the foot of the table is damaged, and the store cannot be opened
                // without them.
            }
        }
    }
}
