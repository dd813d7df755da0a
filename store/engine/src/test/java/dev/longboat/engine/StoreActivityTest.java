package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what a store tells about how much has changed, and when, and about changes of many keys at
/// once.
final class StoreActivityTest {
    private static final KeyRange FOLDER = KeyRange.prefix("config/checkout/");

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock();
    private final long began = clock.wallMillis();

    @Test
    void parts_countWhatWasDoneInEachMinute_alsoAfterMergesAndARestart() throws IOException {
        List<Activity.Part> done = new ArrayList<>();
        try (Store store = open(Retention.all())) {
            for (int minute = 0; minute < 20; minute++) {
                for (int i = 0; i < minute; i++) {
                    store.put("key" + i, "value " + minute);
                }
                boolean deleted = store.delete("key" + minute / 2);
                done.add(new Activity.Part(minute, deleted ? 1 : 0));
                clock.advance(Duration.ofMinutes(1));
            }
            assertThat(activity(store, 20).parts()).isEqualTo(done);
            store.flush();
            assertThat(store.statistics().compactions()).isPositive();
            assertThat(activity(store, 20).parts()).isEqualTo(done);
        }
        try (Store store = open(Retention.all())) {
            assertThat(activity(store, 20).parts()).isEqualTo(done);
            store.put("key", "now");
            clock.advance(Duration.ofMillis(1));
            assertThat(activity(store, 1).parts()).containsExactly(new Activity.Part(191, 19));
        }
    }

    /// A revert is worked out beforehand, and reaches the store by another way than other changes.
    @Test
    void deletedFolder_isALargeChange_andSoIsItsRevert_alsoAfterARestart() {
        LargeChange deleted;
        LargeChange reverted;
        try (Store store = open(Retention.all())) {
            for (char name = 'a'; name <= 'z'; name++) {
                store.put("config/checkout/" + name, "1");
            }
            store.put("config/other", "1");
            clock.advance(Duration.ofMinutes(1));
            Commit commit =
                    store.commit(Transaction.of(new Operation.Delete(FOLDER)).by("ada"));
            deleted = new LargeChange(commit.revision(), clock.wallMillis(), "ada", FOLDER, 0, 26);
            assertThat(large(store)).containsExactly(deleted);

            clock.advance(Duration.ofMinutes(1));
            Reverted back = store.revert(Revert.to(KeyRange.prefix("config/"), commit.revision() - 1), "bob");
            reverted = new LargeChange(back.revision(), clock.wallMillis(), "bob", FOLDER, 26, 0);
            clock.advance(Duration.ofMinutes(1));
            assertThat(large(store)).containsExactly(reverted, deleted);
        }
        try (Store store = open(Retention.all())) {
            assertThat(large(store)).containsExactly(reverted, deleted);
            assertThat(activity(store, 3).large()).containsExactly(deleted, reverted);
            store.trimTo(deleted.revision());
            assertThat(large(store)).containsExactly(reverted);
        }
    }

    /// Merges leave out what is too old for an answer, so an answer must never use it (E8).
    @Test
    @Tag("ci")
    void storeThatMerges_tellsTheSameAsOneThatDoesNot_whateverBothForget() {
        Seeds.of(StoreActivityTest.class).run(4, seed -> {
            compare(seed, Retention.all());
            compare(seed, Retention.newest());
        });
    }

    private static void compare(long seed, Retention retention) {
        Samples samples = new Samples(seed);
        SimClock time = new SimClock();
        long start = time.wallMillis();
        StoreOptions tiny = StoreOptions.tiny().toBuilder().retention(retention).build();
        StoreOptions large = tiny.toBuilder()
                .memtableRowsMax(1_000_000)
                .segmentBytes(8 << 20)
                .replayBytesMax(4 << 20)
                .build();
        try (Store merging = Store.open(new StorePorts(new SimDisk(), time, new SimRandomness(7), false), tiny);
                Store other = Store.open(new StorePorts(new SimDisk(), time, new SimRandomness(7), false), large)) {
            for (int step = 0; step < 400; step++) {
                time.advance(Duration.ofSeconds(samples.below(samples.oneIn(5) ? 200_000 : 40)));
                Transaction transaction = transaction(samples);
                merging.commit(transaction);
                other.commit(transaction);
                long revision = merging.revision() - samples.below(30);
                if (samples.oneIn(40) && revision > merging.oldestRevision()) {
                    merging.trimTo(revision);
                    other.trimTo(revision);
                }
                int age = (int) ((time.wallMillis() - start) / 1000) + 1;
                long from = start + samples.below(age) * 1000L;
                long to = from + samples.below(age) * 1000L + samples.below(1000);
                int parts = 1 + samples.below(20);
                assertThat(told(merging, from, to, parts))
                        .describedAs("step %d, %s: %d to %d in %d parts", step, retention, from, to, parts)
                        .isEqualTo(told(other, from, to, parts));
            }
            // No option keeps a store from ever merging.
            assertThat(merging.statistics().compactions())
                    .isGreaterThan(10 * other.statistics().compactions());
        }
    }

    /// Returns a transaction that changes up to ten keys.
    private static Transaction transaction(Samples samples) {
        int first = samples.below(20);
        Operation[] operations = new Operation[1 + samples.below(10)];
        for (int i = 0; i < operations.length; i++) {
            String key = "key" + (first + i);
            operations[i] =
                    samples.oneIn(3) ? new Operation.Delete(KeyRange.prefix(key + "/")) : Operation.put(key + "/", "");
        }
        return Transaction.of(operations);
    }

    private static String told(Store store, long from, long to, int parts) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.activity(from, to, parts) + " " + snapshot.largeChanges(1000);
        }
    }

    /// Returns what was done since the test began.
    private Activity activity(Store store, int parts) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.activity(began, clock.wallMillis(), parts);
        }
    }

    private static List<LargeChange> large(Store store) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.largeChanges(10);
        }
    }

    private Store open(Retention retention) {
        return Store.open(
                new StorePorts(disk, clock, new SimRandomness(7), false),
                StoreOptions.tiny().toBuilder().retention(retention).build());
    }
}
