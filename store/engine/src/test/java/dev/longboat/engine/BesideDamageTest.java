package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.backup.internal.Image;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.JournalFiles;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that what is whole goes on working, although it lies beside something damaged (E21).
final class BesideDamageTest {
    private static final Key LOCK = Key.of("lock");
    private static final Duration TTL = Duration.ofSeconds(10);

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock();
    private Store store = open();

    private Store open() {
        StoreOptions fewMerges = StoreOptions.tiny().toBuilder().mergeFanIn(4).build();
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), fewMerges);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /// Flips a bit of a text in the files of a directory, and opens the store again.
    private void rot(String directory, String text) throws IOException {
        store.flush();
        store.close();
        for (String file : disk.atRest().files()) {
            int at = new String(disk.atRest().bytes(file), StandardCharsets.ISO_8859_1).indexOf(text);
            if (file.startsWith(directory) && at >= 0) {
                disk.atRest().flipBit(file, 8L * at);
            }
        }
        store = open();
    }

    private Lease lock() {
        Lease lease = store.grant(TTL);
        store.commit(Transaction.of(new Operation.Put(LOCK, NewValue.of(new byte[1]), lease.id())));
        return lease;
    }

    /// The damaged block is the first of its table. It has no lease, but that is where one would
    /// be.
    @Test
    void leaseThatIsNewerThanADamagedTable_endsInTime() throws IOException {
        store.put("a", "rotten");
        rot("tables/", "rotten");
        Lease lease = lock();

        clock.advance(TTL);
        store.parts.lessor().step();

        assertThat(store.get(LOCK)).isEmpty();
        assertThat(store.core().heldKeys(lease, new byte[0], 10).keys()).isEmpty();
    }

    @Test
    void leaseThatIsNewerThanADamagedTable_outlivesARestart() throws IOException {
        store.commit(Transaction.of(Operation.put("a", "rotten")).by("ann"));
        rot("tables/", "rotten");
        Lease ended = store.grant(TTL);
        Lease lease = lock();
        store.flush();
        store.revoke(ended.id());
        store.flush();

        store.close();
        store = open();

        assertThat(store.renew(lease.id())).contains(TTL);
        assertThat(store.renew(ended.id())).isEmpty();
    }

    /// The damaged block has the renewal, and the older table the deadline of the grant.
    @Test
    void longLeaseWhoseRenewalIsDamaged_hasItsWholeTime() throws IOException {
        Duration ttl = Duration.ofMinutes(1);
        Lease lease = store.grant(ttl);
        store.flush();
        clock.advance(Duration.ofSeconds(50));
        store.renew(lease.id());
        store.commit(Transaction.of(Operation.put("a", "rotten")).by("ann"));
        store.flush();
        clock.advance(Duration.ofSeconds(20));
        store.parts.lessor().step();

        rot("tables/", "rotten");

        assertThat(store.lease(lease.id()).orElseThrow().remaining()).isEqualTo(ttl);
    }

    @Test
    void keysThatHaveMetDamage_neverLookWhole() throws IOException {
        rotAmongManyKeys();
        try (Snapshot now = store.snapshot();
                KeyCursor keys = now.keys(KeyRange.all(), Order.ASCENDING)) {
            assertFailsAndFailsAgain(keys::next);
        }
    }

    @Test
    void eventsThatHaveMetDamage_neverLookWhole() throws IOException {
        rotAmongManyKeys();
        try (Snapshot now = store.snapshot();
                EventCursor events = now.events(KeyRange.all(), 0)) {
            assertFailsAndFailsAgain(events::next);
        }
    }

    private void rotAmongManyKeys() throws IOException {
        for (int i = 100; i < 200; i++) {
            store.put("key" + i, i == 150 ? "rotten" : "whole");
        }
        rot("tables/", "rotten");
    }

    private static void assertFailsAndFailsAgain(BooleanSupplier next) {
        assertThat(next.getAsBoolean()).isTrue();
        assertThatThrownBy(() -> Stream.generate(next::getAsBoolean).allMatch(isOnRow -> isOnRow))
                .isInstanceOf(CorruptionException.class);
        assertThatThrownBy(next::getAsBoolean).isInstanceOf(CorruptionException.class);
    }

    @Test
    void rangeWithARottenValue_givesAllOtherValues() throws IOException {
        store.put("a", "first".repeat(20));
        store.put("b", "rotten".repeat(20));
        store.put("c", "last".repeat(20));
        rot("journal/", "rotten");

        try (RangeCursor pairs = store.prefix("")) {
            assertThat(pairs.next().value().text()).startsWith("first");
            assertThatThrownBy(pairs.next().value()::text).isInstanceOf(CorruptionException.class);
            assertThat(pairs.next().value().text()).startsWith("last");
        }
    }

    @Test
    void rangeOfATransaction_whoseLimitEndsBeforeARottenBlock_isAnswered() throws IOException {
        for (String key : List.of("a", "b", "c", "d")) {
            store.put(key.repeat(300), key.equals("d") ? "rotten" : "whole");
        }
        rot("tables/", "rotten");
        AtomicInteger whole = new AtomicInteger();
        try (RangeCursor pairs = store.prefix("")) {
            assertThatThrownBy(() -> pairs.forEachRemaining(_ -> whole.incrementAndGet()))
                    .isInstanceOf(CorruptionException.class);
        }

        assertThat(firstKeys(whole.get()).pairs()).hasSize(whole.get());
        assertThat(firstKeys(whole.get()).more()).isTrue();
        assertThatThrownBy(() -> firstKeys(whole.get() + 1)).isInstanceOf(CorruptionException.class);
    }

    private OperationResult.Range firstKeys(int limit) {
        Transaction read = Transaction.of(new Operation.Range(KeyRange.all(), Order.ASCENDING, limit));
        return (OperationResult.Range) store.commit(read).results().getFirst();
    }

    @Test
    void rangeOverARottenBlock_givesTheKeysBeforeIt_andNeverSeemsComplete() throws IOException {
        for (String key : List.of("a", "b", "c", "d")) {
            store.put(key.repeat(300), key.equals("d") ? "rotten" : "whole");
        }
        rot("tables/", "rotten");

        try (RangeCursor pairs = store.prefix("")) {
            assertThat(pairs.next().value().text()).isEqualTo("whole");
            assertThatThrownBy(() -> pairs.forEachRemaining(_ -> {})).isInstanceOf(CorruptionException.class);
            assertThatThrownBy(pairs::hasNext).isInstanceOf(CorruptionException.class);
        }
    }

    /// Damages the segment that a start begins. It stays empty while the store is only read.
    private void rotEmptySegment() {
        store.put("a", "whole");
        store.close();
        store = open();
        int segment = store.parts.journal().durable().segment();
        disk.atRest().flipBit(JournalFiles.nameOf(segment), 0);
    }

    @Test
    void rottenHeaderOfAnEmptySegment_isFound_beforeTheNextStartNeedsIt() {
        rotEmptySegment();

        store.core().scrub().start();

        store.close();
        store = open();
        assertThat(store.get(Key.of("a"))).isPresent();
    }

    @Test
    void rottenHeaderOfAnEmptySegment_holdsUpNoBackup() {
        rotEmptySegment();

        try (Image image = store.core().image()) {
            assertThat(image.revision()).isEqualTo(store.revision());
        }
    }

    @Test
    void valuesBehindARottenHeader_areRead() throws IOException {
        store.put("a", "whole".repeat(20));
        store.flush();
        store.close();
        store = open();
        for (String segment : disk.list("journal")) {
            disk.atRest().flipBit("journal/" + segment, 0);
        }

        assertThat(store.get(Key.of("a")).orElseThrow().value().text()).startsWith("whole");

        store.core().scrub().start();
        store.close();
        store = open();
        assertThat(store.get(Key.of("a")).orElseThrow().value().text()).startsWith("whole");
    }

    @Test
    void unreadableKey_holdsUpNoOtherKeyOfItsLease() throws IOException {
        Lease lease = lock();
        for (String key : List.of("a", "b", "c", "d", "e")) {
            byte[] value = (key.equals("c") ? "rotten" : "whole").getBytes(StandardCharsets.UTF_8);
            store.commit(Transaction.of(new Operation.Put(Key.of(key.repeat(300)), NewValue.of(value), lease.id())));
        }
        rot("tables/", "rotten");

        assertThatThrownBy(() -> store.revoke(lease.id())).isInstanceOf(CorruptionException.class);

        assertThat(store.get(LOCK)).isEmpty();
        assertThat(store.lease(lease.id())).isPresent();
    }

    /// The damaged block is where the newer table would tell of the lease and its keys.
    @Test
    void leaseThatIsOlderThanADamagedTable_outlivesARestart_andItsKeysEndInTime() throws IOException {
        Lease lease = lock();
        store.flush();
        store.commit(Transaction.of(Operation.put("a", "rotten")).by("ann"));
        rot("tables/", "rotten");
        assertThat(store.get(LOCK)).isPresent();

        assertThat(store.renew(lease.id())).contains(TTL);
        clock.advance(TTL);
        store.parts.lessor().step();

        assertThat(store.get(LOCK)).isEmpty();
    }
}
