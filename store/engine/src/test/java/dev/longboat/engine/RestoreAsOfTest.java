package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.BackupException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.shared.RestoredAsOf;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A restore to a moment gives the keys of that moment, or nothing.
final class RestoreAsOfTest {
    private final SimClock clock = new SimClock(1_767_225_600_000L);
    private final Store store =
            Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(1), false), StoreRestore.OPTIONS);
    private final Path data;

    RestoreAsOfTest(@TempDir Path directory) {
        this.data = directory.resolve("data");
    }

    @AfterEach
    void close() {
        store.close();
    }

    /// Returns a time that lies between the changes so far and the next ones.
    private Instant moment() {
        clock.advance(Duration.ofSeconds(2));
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        clock.advance(Duration.ofSeconds(2));
        return now;
    }

    private FinishedBackup backup() throws IOException {
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, clock);
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            directory.acceptAll(source);
        }
        return FinishedBackup.on(backup);
    }

    private RestoredAsOf restore(Instant time) throws IOException {
        return StoreRestore.restoreAsOf(backup(), data, time, OptionalLong.empty(), _ -> {});
    }

    private static Map<String, String> contents(Store of) {
        Map<String, String> pairs = new TreeMap<>();
        try (RangeCursor all = of.prefix("")) {
            all.forEachRemaining(
                    pair -> pairs.put(pair.key().text(), new String(pair.value().bytes(), StandardCharsets.UTF_8)));
        }
        return pairs;
    }

    private static Operation put(String key, String value, long lease) {
        return new Operation.Put(Key.of(key), NewValue.of(value.getBytes(StandardCharsets.UTF_8)), lease);
    }

    private void putMany(String prefix, int count, String value) {
        for (int first = 0; first < count; first += 100) {
            store.commit(Transaction.of(IntStream.range(first, first + 100)
                    .mapToObj(i -> put(prefix + i, value, 0))
                    .toArray(Operation[]::new)));
        }
    }

    @Test
    void moreKeysThanOneRevertTakes_comeBack_atNewRevisions() throws IOException {
        int count = Integer.getInteger("keys", 2500);
        putMany("changed/", count, "then");
        putMany("deleted/", count, "then");
        Map<String, String> then = contents(store);
        long revision = store.revision();
        Instant time = moment();
        putMany("changed/", count, "later");
        putMany("created/", count, "later");
        store.core().deleteAll(KeyRange.prefix("deleted/"), "");

        RestoredAsOf restored = restore(time);

        assertThat(restored.momentRevision()).isEqualTo(revision);
        try (Store back = Store.open(data, StoreRestore.OPTIONS)) {
            assertThat(contents(back)).isEqualTo(then);
            assertThat(back.revision()).isEqualTo(restored.restored().revision());
            assertThat(back.get("deleted/0").orElseThrow().version().revision()).isGreaterThan(1_000_000_000);
        }
    }

    @Test
    void purgedKey_isNamedInTheRefusal_orStaysPurged() throws IOException {
        store.put("shop/a", "1");
        Instant time = moment();
        store.delete("shop/a");
        store.put("token", "leaked");
        store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("token")))));

        assertThatThrownBy(() -> restore(time)).hasMessageContainingAll("token", "--skip-forgotten");
        StoreRestore.restoreAsOfSkippingForgotten(backup(), data, time, OptionalLong.empty(), _ -> {}, _ -> {});

        try (Store back = Store.open(data, StoreRestore.OPTIONS)) {
            assertThat(contents(back)).isEqualTo(Map.of("shop/a", "1"));
        }
    }

    @Test
    void forgottenPrefix_isRefused_orStaysAsTheBackupHasIt() throws IOException {
        store.configureTrimming(store.trimSettings().withDropsDeletedKeys(true));
        store.configureRetentionRules(List.of(RetentionRule.of("job/", Duration.ofMinutes(1))));
        List.of("a", "job/done", "job/open", "z").forEach(key -> store.put(key, "then"));
        Instant time = moment();
        store.delete("job/done");
        List.of("a", "job/open", "job/new", "new", "z").forEach(key -> store.put(key, "later"));
        store.trimTo(Key.of("job/"), store.revision());

        assertThatThrownBy(() -> restore(time)).hasMessageContaining("under the prefix job/");
        assertThat(data).doesNotExist();
        List<Key> leftOut = new ArrayList<>();
        StoreRestore.restoreAsOfSkippingForgotten(backup(), data, time, OptionalLong.empty(), _ -> {}, leftOut::add);

        assertThat(leftOut).containsExactly(Key.of("job/"));
        try (Store back = Store.open(data, StoreRestore.OPTIONS)) {
            assertThat(contents(back))
                    .isEqualTo(Map.of("a", "then", "job/new", "later", "job/open", "later", "z", "then"));
            assertThat(back.prefixHorizons().rules())
                    .isEqualTo(store.prefixHorizons().rules());
        }
    }

    @Test
    void leasedKeys_comeBackIfTheirLeaseLives_andUsersStay() throws IOException {
        long living = store.grant(Duration.ofHours(1)).id();
        long ended = store.grant(Duration.ofHours(1)).id();
        String longValue = "then".repeat(400_000);
        store.commit(Transaction.of(
                put("same", "then", living),
                put("changed", longValue, living),
                put("gone", "then", ended),
                put("taken over", "then", ended)));
        Instant time = moment();
        store.revoke(ended);
        store.commit(Transaction.of(put("changed", "later", 0), put("taken over", "later", living)));
        Key user = Key.of(Keyspace.ACCESS, "who/user/later");
        store.put(user, new byte[1]);

        assertThat(restore(time).leasedKeysLeftOut()).isEqualTo(2);

        try (Store back = Store.open(data, StoreRestore.OPTIONS)) {
            assertThat(contents(back)).isEqualTo(Map.of("same", "then", "changed", longValue));
            assertThat(back.get(user)).isPresent();
            assertThat(back.revoke(living)).isEqualTo(2);
        }
    }

    @Test
    void slowRestoreOfAnOldBackup_letsNothingAge() throws IOException {
        store.configure(store.settings().withRetention(new Retention.Age(Duration.ofHours(1))));
        store.commit(Transaction.of(
                put("key", "then", 0),
                put("leased", "then", store.grant(Duration.ofSeconds(9)).id())));
        Map<String, String> then = contents(store);
        Instant time = moment();
        store.put("key", "later");
        FinishedBackup backup = backup();
        clock.advance(Duration.ofDays(1));
        Clock racing = new Clock() {
            @Override
            public long wallMillis() {
                return clock.wallMillis();
            }

            @Override
            public long monotonicNanos() {
                clock.advance(Duration.ofMinutes(1));
                return clock.monotonicNanos();
            }
        };
        SimDisk disk = new SimDisk();
        SimRandomness randomness = new SimRandomness(2);

        new StoreRestore(backup, new StorePorts(disk, racing, randomness, false), StoreRestore.OPTIONS, _ -> {})
                .into("data", 1000, Optional.of(time), Optional.empty());

        try (Store back =
                Store.open(new StorePorts(new Subtree(disk, "data"), clock, randomness, false), StoreRestore.OPTIONS)) {
            assertThat(contents(back)).isEqualTo(then);
        }
    }

    @Test
    void momentsThatTheBackupDoesNotKnow_areRefused() throws IOException {
        Instant beforeAll = moment();
        store.put("key", "1");
        Instant trimmed = moment();
        store.put("key", "2");
        assertRefused(beforeAll, "nothing had been written");
        store.trimTo(store.revision());

        assertRefused(trimmed, "does not reach back");
        assertRefused(moment().plusSeconds(10), "knows nothing of");
    }

    @Test
    void momentWithAForgottenVersion_isRefused() {
        store.configure(store.settings().withRetention(new Retention.Versions(1)));
        store.put("key", "1");
        Instant time = moment();
        store.put("key", "2");

        assertRefused(time, "no longer has all keys");
    }

    private void assertRefused(Instant time, String reason) {
        assertThatThrownBy(() -> restore(time))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(reason);
        assertThat(data.getParent()).isEmptyDirectory();
    }
}
