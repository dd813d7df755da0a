package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.Transacted;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A call of a transaction's thread joins it, stays outside, or is refused (OC4).
final class JoinedCallsTest {
    private static final Key A = Key.of("a");
    private static final Duration HOUR = Duration.ofHours(1);

    private final Store store = Store.inMemory();
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void close() {
        store.close();
    }

    private String text(String key) {
        return store.get(key).map(pair -> pair.value().text()).orElse("");
    }

    private static <T> T elsewhere(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, Thread::startVirtualThread).join();
    }

    @Test
    void readThroughTheStore_isCheckedAtTheCommit() {
        store.put("n", "1");
        store.transact(tx -> {
            tx.put("n", text("n") + "+");
            if (runs.incrementAndGet() == 1) {
                elsewhere(() -> store.put("n", "2"));
            }
        });
        assertThat(text("n")).isEqualTo("2+");
    }

    @Test
    void exception_dropsAllWritesOfItsFunction_andNoOthers() {
        store.put("old/1", "");
        Transacted<Long> outer = store.transactAndReport(_ -> {
            store.put("kept", "1");
            assertThatThrownBy(() -> store.atomically(() -> {
                        store.increment("kept", 5);
                        store.putAll(List.of(Operation.put("b", "")));
                        assertThat(store.sweep(KeyRange.prefix("old/"), new Sweep.Delete()))
                                .isOne();
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
            assertThatThrownBy(store.transactAndReport(tx -> tx.put("c", ""))::revision)
                    .isInstanceOf(IllegalStateException.class);
            return store.revision();
        });
        assertThat(outer).isEqualTo(new Transacted<>(2L, 3));
        assertThat(store.prefix("").stream().map(pair -> pair.key() + "=" + pair.value()))
                .containsExactly("c=", "kept=1", "old/1=");
    }

    @Test
    void joinedCommit_checksAllConditionsFirst_andIfRefusedWritesNothing() {
        store.atomically(() -> {
            Transaction inner = Transaction.when(Condition.on(A).isAbsent()).then(Operation.put("b", "inner"));
            Commit commit = store.commit(Transaction.of(
                    Operation.put("a", "1"), new Operation.Nested(inner), new Operation.Count(KeyRange.all())));
            assertThat(commit.results().getLast()).isEqualTo(new OperationResult.Count(2));
            assertThatThrownBy(commit::revision).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> store.putAll(List.of(Operation.put("c", ""), Operation.put("c", ""))))
                    .hasMessageContaining("twice");
            assertThat(store.commit(Transaction.when(
                                    Condition.on(A).exists(), Condition.on(A).text(Is.LESS, "10")))
                            .succeeded())
                    .isTrue();
            assertThatThrownBy(
                            () -> store.commit(Transaction.when(Condition.on(A).version(Is.EQUAL, 1))))
                    .hasMessageContaining("only its commit decides");
            assertThatThrownBy(store.put("d", "", HOUR)::lease).isInstanceOf(IllegalStateException.class);
        });
        assertThat(store.prefix("").stream().map(pair -> pair.key().text())).containsExactly("a", "b", "d");
    }

    @Test
    void joinedCursor_tellsItsRevision_andWhetherThereIsMore() {
        store.put("k/1", "");
        store.atomically(() -> {
            store.put("k/2", "");
            for (int limit = 1; limit <= 2; limit++) {
                try (RangeCursor cursor = store.range(RangeQuery.prefix("k/").limit(limit))) {
                    assertThat(cursor.revision()).isEqualTo(2);
                    assertThat(cursor.stream()).hasSize(limit);
                    assertThat(cursor.more()).isEqualTo(limit == 1);
                }
            }
        });
    }

    @Test
    void callsThatCannotJoin_areRefused_andDoNothing(@TempDir Path folder) {
        long lease = store.grant(HOUR).id();
        long before = store.put("a", "1").revision();
        Sequence sequence = store.sequence();
        StoreMap<String, String> map = store.map("m/", Codec.TEXT, Codec.TEXT);
        List<ThrowingCallable> calls = List.of(
                () -> store.putAsync(A, new byte[0]).join(),
                () -> sequence.commit(Transaction.of(Operation.delete(A))).join(),
                () -> store.putStream(A, InputStream.nullInputStream()),
                () -> store.snapshot().close(),
                map::snapshot,
                () -> store.core().tryGet(A, View.NEWEST),
                () -> store.get(A, View.NEWEST.ordinalMax(1)),
                () -> store.watch(WatchQuery.key("a")).close(),
                () -> store.grant(HOUR),
                () -> store.keepLease(HOUR).close(),
                () -> store.revoke(lease),
                () -> store.core().deleteAll(KeyRange.only(A), ""),
                () -> store.core().commitLarge(List.of(Operation.delete(A)), List.of(), before, ""),
                () -> store.commit(Transaction.of(Operation.delete(A), new Operation.Purge(KeyRange.prefix("m/")))),
                () -> store.commit(Transaction.of(Operation.delete(A)).by("ada")),
                () -> store.sweep(KeyRange.only(A), new Sweep.Purge()),
                () -> store.undo(before),
                () -> store.revert(KeyRange.all(), 1),
                () -> store.trimTo(before),
                () -> store.backup(folder));

        map.compute("key", (_, none) -> {
            assertThat(calls)
                    .allSatisfy(call -> assertThatThrownBy(call)
                            .isInstanceOf(IllegalStateException.class)
                            .hasMessageContaining("running transaction"));
            return none;
        });

        assertThat(store.revision()).isEqualTo(before);
        assertThat(store.leases(0, 9)).hasSize(1);
    }

    @Test
    void pastRenewalsAndReleases_stayOutside() throws InterruptedException {
        long first = store.put("a", "1", HOUR).revision();
        FencedLock lock = store.lock("lock");
        KeptLease kept = store.keepLease(HOUR);
        store.atomically(() -> {
            lock.close();
            kept.close();
            assertThat(elsewhere(() -> store.get("lock"))).isEmpty();
            store.put("a", "2");
            assertThat(store.get(A, View.at(first)).orElseThrow().value().text())
                    .isEqualTo("1");
            assertThat(store.history(HistoryQuery.of(A)).events()).hasSize(1);
            assertThat(store.renew(A)).contains(HOUR);
            store.put("holder", text("lock"));
        });
        assertThat(text("a")).isEqualTo("2");
        assertThat(store.lease(kept.lease().id())).isEmpty();
    }

    @Test
    void lockThatGuardsATransaction_isReleasedAtItsEnd() throws InterruptedException {
        FencedLock lock = store.lock("lock");
        store.atomically(() -> {
            try (lock) {
                lock.requireHeld();
                store.increment("n");
                if (runs.incrementAndGet() == 1) {
                    elsewhere(() -> store.put("n", "5"));
                }
            }
            assertThatThrownBy(lock::requireHeld).isInstanceOf(LockLostException.class);
        });
        assertThat(text("n")).isEqualTo("6");
        assertThat(store.get("lock")).isEmpty();
        assertThat(lock.isHeldAfter(HOUR)).isFalse();
        assertThat(store.commit(Transaction.when(lock.condition())).succeeded()).isFalse();
    }

    @Test
    void overlappingNames_areRefusedInEitherOrder() throws InterruptedException {
        store.map("user/", Codec.TEXT, Codec.TEXT);
        store.queue("mail/out", Codec.TEXT);
        try (FencedLock _ = store.lock("job/lock")) {
            assertThat(List.<ThrowingCallable>of(
                            () -> store.map("user/by-mail/", Codec.TEXT, Codec.TEXT),
                            () -> store.map("mail/", Codec.TEXT, Codec.TEXT),
                            () -> store.queue("job", Codec.TEXT),
                            () -> store.lock("user/lock").close()))
                    .allSatisfy(call -> assertThatThrownBy(call).hasMessageContaining("would overlap"));
        }
        assertThat(store.queue("job", Codec.TEXT).size()).isZero();
    }
}
