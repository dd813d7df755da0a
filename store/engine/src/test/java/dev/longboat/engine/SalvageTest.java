package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.check.EndMarker;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What each kind of damage costs. [SalvageModelTest] shows that no loss goes unnamed; these show
/// that little is lost and little is named. With all seeds, the large store has a million keys.
final class SalvageTest {
    private static final int KEYS = Effort.of(40_000, 1_000_000);
    private static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(64 << 20)
            .ballastBytes(0)
            .zeroAheadBytes(0)
            .build();
    private static final byte[] NOISE = {0x55, 0x56, 0x57, 0x58};
    private static final String FIRST_SEGMENT = JournalFiles.nameOf(1);

    private final List<SalvageLoss> losses = new ArrayList<>();

    @Test
    @Tag("ci")
    void largeStoreWithoutItsOldJournal_losesAtMostOneBlock() throws IOException {
        SimDisk sound = filled(KEYS);
        try (Store store = open(sound)) {
            store.put(key(0), value(0));
            store.parts.settle();
        }
        sound.atRest().files().stream().filter(FIRST_SEGMENT::equals).forEach(sound.atRest()::remove);
        String table = largest(sound, "tables/");
        ByteBuffer bytes = ByteBuffer.wrap(sound.atRest().bytes(table)).order(ByteOrder.LITTLE_ENDIAN);
        int footer = bytes.limit() - Disk.BLOCK_BYTES;
        long root = bytes.getLong(footer + 72);
        // The last partition's index ends where the facts begin.
        long index = bytes.getLong(footer + 88);
        int rowsEnd = (int) index - Integer.BYTES * (bytes.getInt((int) index - Integer.BYTES) + 1);
        int value = new String(bytes.array(), StandardCharsets.ISO_8859_1).indexOf("vvvv", footer / 3);
        String manifest = largest(sound, "manifest/");

        assertThat(cost("manifest", sound, files -> files.overwrite(manifest, 80, NOISE)))
                .isEqualTo(new Cost(0, 0));
        assertThat(cost("no manifest", sound, files -> files.remove(manifest)).wrong())
                .isZero();
        assertThat(cost("footer", sound, files -> files.overwrite(table, footer + 72, NOISE)))
                .isEqualTo(new Cost(0, 0));
        assertThat(cost("root", sound, files -> files.overwrite(table, root + 20, NOISE)))
                .isEqualTo(new Cost(0, 0));
        for (Cost cost : List.of(
                cost("data block", sound, files -> files.overwrite(table, value, NOISE)),
                cost("index row", sound, files -> files.overwrite(table, rowsEnd - 14, NOISE)))) {
            assertThat(cost.wrong()).isBetween(1, 40);
            assertThat(cost.named()).isLessThanOrEqualTo(cost.wrong() + 2);
        }
        assertThat(cost("4 KiB with an index", sound, files -> files.overwrite(table, index - 4096, new byte[4096]))
                        .named())
                .isBetween(1, 5000);
    }

    private record Cost(int wrong, int named) {}

    private Cost cost(String what, SimDisk sound, Consumer<AtRest> harm) throws IOException {
        SimDisk disk = sound.crash(CrashChoice.keepAll());
        harm.accept(disk.atRest());
        int wrong = 0;
        int named = 0;
        try (Store store = salvaged(disk)) {
            for (int i = 0; i < KEYS; i++) {
                boolean isNamed = isNamed(key(i));
                named += isNamed ? 1 : 0;
                if (!has(store, i)) {
                    assertThat(isNamed).as("%s after %s", key(i), what).isTrue();
                    wrong++;
                }
            }
        }
        System.out.println(what + ": of " + KEYS + " keys, " + wrong + " are wrong and " + named + " are named");
        return new Cost(wrong, named);
    }

    @Test
    void wholeJournal_replacesTablesManifestIdentityAndItsOwnHeader() throws IOException {
        SimDisk disk = filled(2000);
        AtRest files = disk.atRest();
        files.remove(largest(disk, "tables/"));
        files.remove(largest(disk, "manifest/"));
        files.flipBit(DataDirectory.IDENTITY, 400);
        assertNothingLost(disk, 2000);

        disk = filled(2000);
        disk.atRest().overwrite(largest(disk, "tables/"), 50_000, NOISE);
        disk.atRest().overwrite(FIRST_SEGMENT, 0, new byte[Disk.BLOCK_BYTES]);
        assertNothingLost(disk, 2000);
    }

    @Test
    void tableThatTheDeviceCannotRead_comesFromTheJournal() throws IOException {
        SimDisk disk = filled(2000);
        disk.plan(Fault.nth(CallKind.READ, 1, FaultEffect.inputOutput())
                .under("tables/")
                .forGood());
        assertNothingLost(disk, 2000);
    }

    @Test
    void tableOfAnotherCopyOfTheStore_isNotTakenForTheListedOne() throws IOException {
        SimDisk disk = filled(2000);
        String table = largest(disk, "tables/");
        disk.atRest().remove(table);
        disk.atRest().put(table, filled(1500).atRest().bytes(table));
        assertNothingLost(disk, 2000);
    }

    @Test
    void tableThatCannotBeOpened_comesFromTheJournal() throws IOException {
        SimDisk disk = filled(2000);
        String table = largest(disk, "tables/");
        disk.atRest().remove(table);
        disk.atRest().putDirectory(table);
        assertNothingLost(disk, 2000);
    }

    @Test
    void damagedManifestOfAStoreWithoutEndMarker_losesNothing() throws IOException {
        SimDisk disk = filled(50);
        disk.atRest().remove(EndMarker.NAME);
        disk.atRest().overwrite(largest(disk, "manifest/"), 80, NOISE);
        assertNothingLost(disk, 50);
    }

    @Test
    void lostBeginningOfASegment_costsOnlyItsEntries_whichMayHaveMadeUsers() throws IOException {
        SimDisk disk = filled(300);
        disk.atRest().overwrite(FIRST_SEGMENT, 0, new byte[2 * Disk.BLOCK_BYTES]);
        try (Store store = salvaged(disk)) {
            assertThat(IntStream.range(100, 300)).allMatch(i -> has(store, i));
            assertThat(losses).extracting(SalvageLoss::kind).contains(SalvageLoss.Kind.USERS);
        }
    }

    @Test
    void retentionThatALostEntryMayHaveReplaced_deletesNoHistory() throws IOException {
        SimDisk disk = new SimDisk();
        try (Store store = open(disk)) {
            store.configure(store.settings().withRetention(Retention.newest()));
            int second = store.parts.journal().durable().offset();
            store.configure(store.settings().withRetention(Retention.all()));
            IntStream.range(0, 20).forEach(i -> store.put(key(0), value(i)));
            disk = disk.crash(CrashChoice.keepAll());
            disk.atRest().overwrite(FIRST_SEGMENT, second, NOISE);
        }
        try (Store store = salvaged(disk)) {
            assertThat(StoreWithPast.history(store, key(0))).hasSize(20);
            assertThat(losses).extracting(SalvageLoss::kind).containsExactly(SalvageLoss.Kind.SETTINGS);
        }
    }

    private void assertNothingLost(SimDisk disk, int keys) throws IOException {
        try (Store store = salvaged(disk)) {
            assertThat(losses).isEmpty();
            assertThat(IntStream.range(0, keys)).allMatch(i -> has(store, i));
        }
    }

    @Test
    void damagedEntry_costsItsOwnKey_andAnOpenStoreStaysOpen() throws IOException {
        SimDisk disk = new SimDisk();
        try (Store store = open(disk)) {
            IntStream.range(0, 100).forEach(i -> store.put(key(i), value(i)));
            disk = disk.crash(CrashChoice.keepAll());
        }
        damage(disk, "#90v");

        try (Store store = salvaged(disk)) {
            assertThat(IntStream.range(0, 100).filter(i -> !has(store, i))).containsExactly(90);
            assertThat(losses.getFirst().keys()).contains(KeyRange.only(key(90)));
            assertThat(losses).extracting(SalvageLoss::kind).doesNotContain(SalvageLoss.Kind.USERS);
        }
    }

    @Test
    void damagedValues_areNamedKeyByKey() throws IOException {
        SimDisk disk = new SimDisk();
        try (Store store = Store.open(
                ports(disk), OPTIONS.toBuilder().closingFlushBytesMin(1).build())) {
            for (String version : List.of("a1", "b1", "b2", "c1", "c2", "d1")) {
                store.put(version.substring(0, 1), version.repeat(500));
            }
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("d")))));
        }
        Stream.of("a1", "b2", "c1", "d1").forEach(version -> damage(disk, version.repeat(9)));

        try (Store store = salvaged(disk)) {
            assertThat(losses)
                    .extracting(SalvageLoss::toString)
                    .containsExactly(
                            "LOST      \"a\": the value of revision 2 is lost",
                            "OUTDATED  \"b\": the value of revision 4 is lost, and it has that of revision 3",
                            "HISTORY   \"c\": the value of revision 5 is lost");
            assertThat(store.get("a")).isEmpty();
            assertThat(store.get("b").orElseThrow().value().text()).startsWith("b1");
        }
    }

    @Test
    void entryThatWasTakenBack_doesNotCount() throws IOException {
        SimDisk disk = new SimDisk();
        try (Store store = open(disk)) {
            store.put(key(0), value(0));
            store.put(key(1), value(1));
            Journal journal = store.parts.journal();
            journal.begin(0);
            journal.end(new FrameHead(FrameType.TRUNCATION, 0, 2, 1));
            journal.sync();
            disk = disk.crash(CrashChoice.keepAll());
        }
        try (Store store = salvaged(disk)) {
            assertThat(SmallStore.contents(store)).containsOnlyKeys(key(0));
        }
    }

    @Test
    void powerCutAtAnyMoment_leavesTheWholeStoreOrNone_andTheNextAttemptWorks() throws IOException {
        SimDisk damaged = filled(10);
        damaged.atRest().remove(largest(damaged, "manifest/"));
        damaged.atRest().remove(EndMarker.NAME);
        SimDisk uncut = new SimDisk();
        salvage(damaged, uncut);
        for (long call = 1; call < uncut.calls(); call += Effort.of(13, 1)) {
            SimDisk target = new SimDisk();
            target.crashAtCall(call, CrashMoment.BEFORE);
            Throwable failure = catchThrowable(() -> salvage(damaged.crash(CrashChoice.keepAll()), target));
            SimDisk after = target.crash(CrashChoice.randomSubset(call));
            if (failure != null && !after.exists("new")) {
                salvage(damaged, after);
            }
            assertThat(after.atRest().bytes("new/LOSSES")).asString().contains("any revisions after 2");
            try (Store store = open(new Subtree(after, "new"))) {
                assertThat(IntStream.range(0, 10)).allMatch(i -> has(store, i));
            }
        }
    }

    @Test
    void fullDisk_leavesNothing() {
        SimDisk target = new SimDisk();
        target.capacityBytes(100_000);
        assertThatThrownBy(() -> salvage(filled(2000), target)).isInstanceOf(DiskFullException.class);
        assertThat(target.atRest().files()).isEmpty();
    }

    private static SimDisk filled(int keys) {
        SimDisk disk = new SimDisk();
        try (Store store = open(disk)) {
            IntStream.range(0, keys)
                    .mapToObj(i -> new Operation.Put(key(i), NewValue.of(value(i))))
                    .gather(Gatherers.windowFixed(100))
                    .forEach(store::putAll);
        }
        return disk.crash(CrashChoice.keepAll());
    }

    private static void damage(SimDisk disk, String text) {
        int at = new String(disk.atRest().bytes(FIRST_SEGMENT), StandardCharsets.ISO_8859_1).indexOf(text);
        disk.atRest().overwrite(FIRST_SEGMENT, at, NOISE);
    }

    private static String largest(SimDisk disk, String folder) {
        return disk.atRest().files().stream()
                .filter(name -> name.startsWith(folder))
                .max(Comparator.comparingInt(name -> disk.atRest().bytes(name).length))
                .orElseThrow();
    }

    private Store salvaged(SimDisk disk) throws IOException {
        SimDisk target = new SimDisk();
        salvage(disk, target);
        return open(new Subtree(target, "new"));
    }

    private void salvage(SimDisk disk, SimDisk target) throws IOException {
        losses.clear();
        SalvageReport report = new StoreSalvage(disk, ports(target), OPTIONS, RecoveryOptions.defaults(), _ -> {})
                .into("new", losses::add);
        assertThat(report.losses()).isEqualTo(losses.size());
    }

    private boolean isNamed(Key key) {
        return losses.stream().flatMap(loss -> loss.keys().stream()).anyMatch(keys -> keys.contains(key));
    }

    private static boolean has(Store store, int number) {
        return store.get(key(number))
                .filter(pair -> Arrays.equals(pair.value().bytes(), value(number)))
                .isPresent();
    }

    private static Key key(int number) {
        return Key.of("key/" + (10_000_000 + number));
    }

    private static byte[] value(int number) {
        return ("#" + number + "v".repeat(94)).getBytes(StandardCharsets.UTF_8);
    }

    private static Store open(Disk disk) {
        return Store.open(ports(disk), OPTIONS);
    }

    private static StorePorts ports(Disk disk) {
        return new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(1), false);
    }
}
