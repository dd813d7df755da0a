package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.View;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.manifest.ManifestState;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.Transcript;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what deleted keys cost once the horizon has passed them, in stores that drop them and in
/// others. The tests count rows, and reads of tables with small blocks.
final class DeletedKeysTest {
    private static final TrimSettings DROPPING = TrimSettings.defaults().withDropsDeletedKeys(true);
    private static final int LEFT = 10;
    private static final int BATCH = 50;

    /// The most rows that the store keeps for itself in these tests.
    private static final int OWN_ROWS_MAX = 10;

    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final SimDisk disk = new SimDisk();
    private StoreOptions options = SmallStore.OPTIONS.toBuilder()
            .frameBytesMax(32 << 10)
            .segmentBytes(1 << 20)
            .replayBytesMax(8 << 20)
            .blockBytes(1024)
            .tableBytesMax(32 << 10)
            .mergeFanIn(4)
            .memtableRowsMax(3000)
            .build();
    private Store store = open();

    @AfterEach
    void close() {
        store.close();
    }

    private Store open() {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }

    private void reopen() {
        store.close();
        store = open();
    }

    private static Key key(String folder, int number) {
        return Key.of("%s/%06d".formatted(folder, number));
    }

    /// Commits an operation for each number below `count`, in a scattered order.
    private void forEach(int count, IntFunction<Operation> operation) {
        for (int from = 0; from < count; from += BATCH) {
            store.commit(Transaction.of(IntStream.range(from, from + BATCH)
                    .mapToObj(place -> operation.apply((int) (place * 7919L % count)))
                    .toArray(Operation[]::new)));
        }
    }

    private void put(String folder, int count) {
        forEach(count, number -> new Operation.Put(key(folder, number), NewValue.of(new byte[3])));
    }

    /// Puts jobs, and deletes all but [#LEFT] of them, which are evenly spread.
    private void leaveFewJobs(int count) {
        put("job", count);
        forEach(
                count,
                number -> number % (count / LEFT) == 0
                        ? Operation.get(key("job", number))
                        : new Operation.Delete(KeyRange.only(key("job", number))));
        store.put("end", "");
        store.trimTo(store.revision());
    }

    private void rest() {
        for (int second = 0; second < 2; second++) {
            clock.advance(Duration.ofSeconds(1));
            store.parts.background().wake();
        }
    }

    private long rows() {
        return store.parts.state().active().count()
                + store.parts.manifest().state().tables().stream()
                        .mapToLong(ManifestState.TableEntry::rows)
                        .sum();
    }

    private void listJobs() {
        try (Snapshot snapshot = store.snapshot();
                KeyCursor jobs = snapshot.range(KeyRange.prefix("job/"), Order.ASCENDING)) {
            assertThat(Told.rest(jobs, Long.MAX_VALUE)).hasSize(LEFT);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 12_000})
    @Tag("ci")
    void list_readsAFewBlocksForEachKeyThatIsLeft_soonAfterATrim(int jobs) {
        leaveFewJobs(jobs);
        rest();
        assertThat(rows()).isLessThan(jobs + OWN_ROWS_MAX);

        reopen();
        Transcript transcript = Transcript.ofEverything();
        disk.record(transcript);
        listJobs();
        assertThat(transcript.take().stream().filter(line -> line.startsWith("read tables/")))
                .hasSizeBetween(1, 4 * LEFT);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_200, 10_000})
    @Tag("ci")
    void droppedKeys_leaveNoRow_soonAfterATrim(int jobs) {
        store.configureTrimming(DROPPING);
        leaveFewJobs(jobs);
        rest();
        assertThat(rows()).isLessThan(LEFT + OWN_ROWS_MAX);
    }

    @Test
    void storeThatBeginsToDrop_alsoDropsWhatItHasMergedBefore() {
        leaveFewJobs(2_000);
        rest();
        assertThat(rows()).isGreaterThan(2_000);

        store.configureTrimming(DROPPING);
        rest();
        assertThat(rows()).isLessThan(LEFT + OWN_ROWS_MAX);
    }

    @Test
    void shortLivedKeysWithLeases_leaveNothingBehind() {
        store.configureTrimming(DROPPING);
        for (int round = 0; round < 60; round++) {
            long lease = store.grant(Duration.ofMinutes(1)).id();
            String folder = "event" + round;
            forEach(BATCH, number -> new Operation.Put(key(folder, number), NewValue.of(new byte[100]), lease));
            store.revoke(lease);
            clock.advance(Duration.ofSeconds(1));
        }
        store.put("end", "");
        store.trimTo(store.revision());
        rest();
        assertThat(rows()).isLessThan(OWN_ROWS_MAX);
    }

    @Test
    void readByOrdinal_findsItsVersion_besideTheRowsOfAnEarlierLife() throws IOException {
        options = options.toBuilder().blockBytes(64).build();
        reopen();
        store.configureTrimming(DROPPING);
        Key key = Key.of("key");
        IntStream.range(0, 300).forEach(_ -> store.put(key, new byte[1]));
        store.delete(key);
        store.put("end", "");
        store.trimTo(store.revision());
        IntStream.range(0, 40).forEach(_ -> store.put(key, new byte[1]));

        for (int flushes = 0; flushes < 2; flushes++) {
            for (long ordinal = 1; ordinal <= 40; ordinal++) {
                View view = new View(0, new View.OrdinalMax(ordinal));
                assertThat(store.get(key, view).orElseThrow().version().ordinal())
                        .isEqualTo(ordinal);
            }
            store.flush();
        }
    }

    @Test
    void site_dropsNoKeys() {
        SiteStore.begin(store, "harbour");
        assertThatThrownBy(() -> store.configureTrimming(DROPPING))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("site");
    }

    @Test
    void storeThatHasDroppedKeys_becomesNoSite() {
        store.configureTrimming(DROPPING);
        store.put("a", "");
        store.trimTo(store.revision());
        store.configureTrimming(TrimSettings.defaults());
        assertThatThrownBy(() -> SiteStore.begin(store, "harbour")).hasMessageContaining("cannot be a site");
    }
}
