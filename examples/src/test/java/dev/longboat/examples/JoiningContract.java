package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Revisions;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.Transacted;
import dev.longboat.concurrent.TransactionContext;
import dev.longboat.concurrent.TypedStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A transaction holds all that its thread does: each call joins it, stays outside, or is refused.
abstract class JoiningContract extends TransactionContract {
    private static final String BEFORE = "a=1 b=2";
    private static final String READ = "a=1 b=2 c=3";

    /// The calls that run a function as a transaction.
    enum Opener {
        TRANSACT,
        ATOMICALLY,
        COMPUTE
    }

    /// A call on the keys of a prefix.
    @FunctionalInterface
    private interface Call {
        Object on(String prefix) throws Exception;
    }

    private void inside(Opener opener, ThrowingCallable block) {
        Runnable run = () -> {
            switch (catchThrowable(block)) {
                case null -> {}
                case RuntimeException e -> throw e;
                case Throwable e -> throw new AssertionError(e);
            }
        };
        switch (opener) {
            case TRANSACT -> store().transact((Consumer<TransactionContext>) _ -> run.run());
            case ATOMICALLY -> store().atomically(run);
            case COMPUTE ->
                texts("opener/").compute("key", (_, _) -> {
                    run.run();
                    return "";
                });
        }
    }

    /// The call finds `a` and `b` in the store, and `c` among the writes of its transaction.
    private DynamicTest joins(String name, Call call, Object result, String after) {
        return DynamicTest.dynamicTest(name, () -> {
            for (Opener opener : Opener.values()) {
                String prefix = filled("a", "b");
                ThrowingCallable block = () -> {
                    store().put(prefix + "c", "3");
                    assertThat(call.on(prefix)).as("result in %s", opener).isEqualTo(result);
                    assertThat(contents(prefix)).as("inside %s", opener).isEqualTo(after);
                    assertThat(elsewhere(() -> contents(prefix)).join())
                            .as("beside %s", opener)
                            .isEqualTo(BEFORE);
                };

                RuntimeException rollback = new ArithmeticException();
                assertThatThrownBy(() -> inside(opener, () -> {
                            block.call();
                            throw rollback;
                        }))
                        .isSameAs(rollback);
                assertThat(contents(prefix)).as("rollback of %s", opener).isEqualTo(BEFORE);

                long before = store().revision();
                inside(opener, block);
                assertThat(contents(prefix)).as("commit of %s", opener).isEqualTo(after);
                assertThat(store().revision()).as("commit of %s", opener).isBetween(before, before + 1);
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> read_seesTheWritesOfItsTransaction() {
        return Stream.of(
                joins("get text", p -> shown(store().get(p + "c")), "c=3", READ),
                joins("get key", p -> shown(store().get(Key.of(p + "c"))), "c=3", READ),
                joins("get view", p -> shown(store().get(Key.of(p + "c"), View.NEWEST)), "c=3", READ),
                joins("getStream", p -> streamed(Key.of(p + "c"), View.NEWEST), "3", READ),
                joins("prefix", p -> shown(store().prefix(p)), READ, READ),
                joins(
                        "range",
                        p -> shown(store().range(RangeQuery.prefix(p).reversed().limit(2))),
                        "c=3 b=2",
                        READ),
                joins("keys", p -> shown(store().range(RangeQuery.prefix(p).withoutValues())), READ, READ),
                joins("count", p -> store().count(RangeQuery.prefix(p).limit(1)), 3L, READ),
                joins("map", p -> texts(p).toString(), "{a=1, b=2, c=3}", READ));
    }

    private String streamed(Key key, View view) throws IOException {
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        assertThat(store().getStream(key, view, sink)).isPresent();
        return sink.toString(UTF_8);
    }

    @TestFactory
    Stream<DynamicTest> write_isCommittedOrDroppedWithItsTransaction() {
        String put = "a=9 b=2 c=3";
        Value nine = Value.of("9");
        return Stream.of(
                joins(
                        "put",
                        p -> store().put(Operation.put(p + "a", "9")).written().isPending(),
                        true,
                        put),
                joins("put text", p -> store().put(p + "a", "9").valueBytes(), 1L, put),
                joins("put value", p -> store().put(Key.of(p + "a"), nine).isPending(), true, put),
                joins(
                        "put bytes",
                        p -> store().put(Key.of(p + "a"), nine.bytes()).isPending(),
                        true,
                        put),
                joins("put text, ttl", p -> store().put(p + "a", "9", HOUR).isPending(), true, put),
                joins(
                        "put value, ttl",
                        p -> store().put(Key.of(p + "a"), nine, HOUR).isPending(),
                        true,
                        put),
                joins(
                        "putAll",
                        p -> store().putAll(List.of(Operation.put(p + "a", "9")))
                                .changed(),
                        true,
                        put),
                joins("delete text", p -> store().delete(p + "a"), true, "b=2 c=3"),
                joins("delete own key", p -> store().delete(Key.of(p + "c")), true, BEFORE),
                joins("delete nothing", p -> store().delete(p + "z"), false, READ),
                joins("sweep", p -> store().sweep(KeyRange.prefix(p), new Sweep.Delete()), 3L, ""),
                joins(
                        "commit",
                        p -> store().commit(
                                        Transaction.when(Condition.on(p + "c").text(Is.EQUAL, "3"))
                                                .then(Operation.put(p + "a", "9")))
                                .succeeded(),
                        true,
                        put),
                joins(
                        "commit otherwise",
                        p -> store().commit(
                                        Transaction.when(Condition.on(p + "c").isAbsent())
                                                .otherwise(Operation.put(p + "a", "9")))
                                .succeeded(),
                        false,
                        put),
                joins("map", p -> texts(p).merge("c", "9", String::concat), "39", "a=1 b=2 c=39"));
    }

    @TestFactory
    Stream<DynamicTest> innerTransaction_isCommittedOrDroppedWithTheOuterOne() {
        String four = "a=1 b=2 c=4";
        String added = READ + " d=4";
        return Stream.of(
                joins("transact", p -> store().transact(tx -> tx.increment(p + "c")), 4L, four),
                joins(
                        "report",
                        p -> store().transactAndReport(tx -> tx.increment(p + "c"))
                                .result(),
                        4L,
                        four),
                joins("atomically", p -> store().atomically(() -> store().increment(p + "c")), 4L, four),
                joins("increment", p -> store().increment(p + "c"), 4L, four),
                joins("increment text", p -> store().increment(p + "c", 1), 4L, four),
                joins("increment key", p -> store().increment(Key.of(p + "c"), 1), 4L, four),
                joins(
                        "update text",
                        p -> store().update(p + "c", old -> old.orElseThrow() + "9"),
                        "39",
                        "a=1 b=2 c=39"),
                joins(
                        "update key",
                        p -> store().update(Key.of(p + "c"), Optional::orElseThrow)
                                .text(),
                        "3",
                        READ),
                joins("putIfAbsent", p -> store().putIfAbsent(Operation.put(p + "d", "4")), true, added),
                joins("putIfAbsent own key", p -> store().putIfAbsent(p + "c", "4"), false, READ),
                joins("putIfAbsent, ttl", p -> store().putIfAbsent(p + "d", "4", HOUR), true, added),
                joins("takeFirst text", p -> shown(store().takeFirst(p)), "a=1", "b=2 c=3"),
                joins("takeFirst own key", p -> shown(store().takeFirst(KeyRange.prefix(p + "c"))), "c=3", BEFORE));
    }

    @TestFactory
    Stream<DynamicTest> callThatCannotJoin_isRefused_andWritesNothing() {
        return Stream.of(
                refused("putStream", (p, _) -> store().putStream(Key.of(p + "a"), InputStream.nullInputStream())),
                refused(
                        "commitAsync",
                        (p, _) -> store().commitAsync(Transaction.of(Operation.delete(p + "a")))
                                .isDone()),
                refused("purge", (p, _) -> store().sweep(KeyRange.prefix(p), new Sweep.Purge())),
                refused("keep", (p, _) -> store().sweep(KeyRange.prefix(p), new Sweep.Keep(1))),
                refused("before", (p, a) -> store().sweep(KeyRange.prefix(p), new Sweep.Before(a.revision()))),
                refused(
                        "commit with a purge",
                        (p, _) -> store().commit(Transaction.of(
                                Operation.put(p + "z", ""), new Operation.Purge(KeyRange.prefix(p + "a"))))),
                refused("takeFirst", (p, _) -> store().takeFirst(p, Duration.ZERO)),
                refused("grant", (_, _) -> store().grant(HOUR)),
                refused("keepLease", (_, _) -> store().keepLease(HOUR)),
                refused("revoke", (_, a) -> store().revoke(a.lease())),
                refused("watch", (p, _) -> store().watch(WatchQuery.prefix(p))),
                refused("undo revision", (_, a) -> store().undo(a.revision())),
                refused("undo", (_, a) -> store().undo(Undo.of(Revisions.of(a.revision())))),
                refused("revert range", (p, a) -> store().revert(KeyRange.prefix(p), a.revision() - 1)),
                refused("revert", (p, a) -> store().revert(Revert.to(KeyRange.prefix(p), a.revision() - 1))),
                refused("lock", (p, _) -> store().lock(p + "lock")),
                refused("lock, ttl", (p, _) -> store().lock(p + "lock", HOUR)),
                refused("tryLock", (p, _) -> store().tryLock(p + "lock", Duration.ZERO)),
                refused("tryLock, ttl", (p, _) -> store().tryLock(p + "lock", Duration.ZERO, HOUR)),
                refused("tryLock bytes", (p, _) -> store().tryLock((p + "lock").getBytes(UTF_8), Duration.ZERO, HOUR)));
    }

    /// A call on a prefix whose key `a` has two versions, the newer one with a lease.
    @FunctionalInterface
    private interface Refused {
        void on(String prefix, KeyVersion newest) throws Exception;
    }

    private DynamicTest refused(String name, Refused call) {
        return DynamicTest.dynamicTest(name, () -> {
            String prefix = filled("a");
            KeyVersion newest = store().put(prefix + "a", "2", HOUR);
            for (Opener opener : Opener.values()) {
                inside(opener, () -> {
                    assertThatIllegalStateException()
                            .isThrownBy(() -> call.on(prefix, newest))
                            .withMessageContaining("transaction");
                    store().increment(prefix + "commits");
                });
            }
            assertThat(contents(prefix)).isEqualTo("a=2 commits=3");
            assertThat(store().history(HistoryQuery.of(prefix + "a")).events()).hasSize(2);
        });
    }

    @Test
    void readThroughTheStore_losesNoUpdateOfOtherThreads() {
        String key = prefix() + "n";
        Callable<Integer> count = () -> {
            for (int i = 0; i < 25; i++) {
                store().transact(tx -> {
                    long seen = store().get(key)
                            .map(found -> Long.parseLong(found.value().text()))
                            .orElse(0L);
                    tx.put(key, Long.toString(seen + 1));
                });
            }
            return 0;
        };

        Stream.generate(() -> elsewhere(count)).limit(4).toList().forEach(CompletableFuture::join);

        assertThat(shown(store().get(key))).isEqualTo("n=100");
    }

    @TestFactory
    Stream<DynamicTest> whatAJoinedCallHasRead_isCheckedAtTheCommit() {
        return Stream.of(
                conflicts(
                        "getStream",
                        p -> store().getStream(Key.of(p + "z"), View.NEWEST, OutputStream.nullOutputStream())),
                conflicts("history", p -> store().history(HistoryQuery.of(p + "z"))),
                conflicts("history of an own write", p -> {
                    store().put(p + "z", "own");
                    return store().history(HistoryQuery.of(p + "z"));
                }),
                conflicts("count", p -> store().count(RangeQuery.prefix(p))),
                conflicts("delete", p -> store().delete(p + "z")),
                conflicts("sweep", p -> store().sweep(KeyRange.prefix(p), new Sweep.Delete())),
                conflicts(
                        "condition",
                        p -> store().commit(
                                        Transaction.when(Condition.on(p + "z").exists()))),
                conflicts("commit", p -> store().commit(Transaction.of(new Operation.Count(KeyRange.prefix(p))))),
                conflicts("inner one that throws", p -> {
                    rolledBack(() ->
                            assertThat(store().count(RangeQuery.prefix(p))).isPositive());
                    return p;
                }));
    }

    private DynamicTest conflicts(String name, Call read) {
        return DynamicTest.dynamicTest(name, () -> {
            String prefix = filled("a");
            AtomicInteger runs = new AtomicInteger();
            inside(Opener.TRANSACT, () -> {
                read.on(prefix);
                store().put(prefix + "written", "");
                if (runs.incrementAndGet() == 1) {
                    elsewhere(() -> store().put(prefix + "z", "rival")).join();
                }
            });
            assertThat(runs).hasValue(2);
        });
    }

    @Test
    void innerTransactionThatThrows_dropsOnlyItsOwnWrites() {
        for (Opener outer : Opener.values()) {
            for (Opener inner : Opener.values()) {
                String prefix = filled("a", "b");
                inside(outer, () -> {
                    store().put(prefix + "c", "3");
                    assertThatThrownBy(() -> inside(inner, () -> {
                                store().delete(prefix + "a");
                                store().increment(prefix + "c", 30);
                                store().transact(tx -> tx.put(prefix + "deep", ""));
                                throw new ArithmeticException();
                            }))
                            .isInstanceOf(ArithmeticException.class);
                    assertThat(contents(prefix)).isEqualTo(READ);
                    store().increment(prefix + "c");
                });
                assertThat(contents(prefix)).as("%s in %s", inner, outer).isEqualTo("a=1 b=2 c=4");
            }
        }
    }

    @Test
    void resultOfAJoinedWrite_hasNoRevision_evenAfterTheCommit() {
        String prefix = prefix();
        List<ThrowingCallable> questions = new ArrayList<>();

        Transacted<KeyVersion> outer = store().transactAndReport(tx -> {
            KeyVersion put = store().put(prefix + "a", "1", HOUR);
            questions.addAll(
                    List.of(put::revision, put::createRevision, put::version, put::ordinal, put::stampMs, put::lease));
            questions.add(version(prefix + "a")::revision);
            questions.add(tx.get(prefix + "a").orElseThrow().version()::revision);
            questions.add(store().putAll(List.of(Operation.put(prefix + "b", "2")))::revision);
            questions.add(store().commit(Transaction.of(Operation.put(prefix + "c", "3")))::revision);
            questions.add(store().transactAndReport(inner -> inner.increment(prefix + "d"))::revision);
            assertThat(questions)
                    .allSatisfy(ask -> assertThatIllegalStateException().isThrownBy(ask));
            assertThat(List.of(put, store().putAll(List.of()), store().transactAndReport(_ -> 0)))
                    .allSatisfy(result -> assertThat(result.toString())
                            .contains("pending")
                            .doesNotContain(Long.toString(Long.MIN_VALUE)));
            return put;
        });

        assertThat(questions)
                .allSatisfy(ask -> assertThatIllegalStateException().isThrownBy(ask));
        assertThat(outer.result().key()).isEqualTo(Key.of(prefix + "a"));
        assertThat(store().prefix(prefix).stream().map(pair -> pair.version().revision()))
                .hasSize(4)
                .containsOnly(outer.revision());
    }

    @ParameterizedTest
    @EnumSource
    void readOfThePast_staysOutside_andCausesNoConflict(Opener opener) {
        String prefix = filled("a");
        Key key = Key.of(prefix + "a");
        View past = View.at(store().revision());
        store().put(key, Value.of("2"));
        AtomicInteger runs = new AtomicInteger();

        inside(opener, () -> {
            assertThat(runs.incrementAndGet()).isOne();
            long revision = store().revision();
            store().put(key, Value.of("own"));
            assertThat(shown(store().get(key, past))).isEqualTo("a=1");
            assertThat(streamed(key, past)).isEqualTo("1");
            assertThat(shown(store().range(RangeQuery.prefix(prefix).in(past)))).isEqualTo("a=1");
            assertThat(texts(prefix).asOf(past.revision())).isEqualTo(Map.of("a", "1"));
            assertThat(store().history(HistoryQuery.of(key).in(past)).events()).hasSize(1);
            assertThat(store().revisionAt(Instant.now().plus(HOUR))).isEqualTo(past.revision() + 1);
            elsewhere(() -> store().put(prefix + "b", "rival")).join();
            assertThat(store().count(RangeQuery.prefix(prefix).in(past))).isOne();
            assertThat(store().revision()).isEqualTo(revision).isEqualTo(past.revision() + 1);
        });

        assertThat(contents(prefix)).isEqualTo("a=own b=rival");
    }

    @ParameterizedTest
    @EnumSource
    void renewalsAndReleases_workAtOnce_andOutliveARollback(Opener opener) throws InterruptedException {
        String prefix = prefix();
        long lease = store().put(prefix + "session", "", HOUR).lease();
        FencedLock lock = store().lock(prefix + "lock");
        KeptLease kept = store().keepLease(HOUR);
        store().put(Operation.put(prefix + "kept", "").living(kept.lifetime()));

        assertThatThrownBy(() -> inside(opener, () -> {
                    assertThat(List.of(
                                    store().renew(lease),
                                    store().renew(prefix + "session"),
                                    store().renew(Key.of(prefix + "session")),
                                    store().lease(lease)
                                            .map(status -> status.lease().ttl())))
                            .containsOnly(Optional.of(HOUR));
                    lock.close();
                    kept.close();
                    assertThat(elsewhere(() -> contents(prefix)).join()).isEqualTo("session=");
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);

        assertThat(contents(prefix)).isEqualTo("session=");
    }

    @Test
    void lockThatGuardsATransaction_isReleasedOnlyAfterItsCommit() throws InterruptedException {
        String prefix = prefix();
        FencedLock lock = store().lock(prefix + "lock");
        Transaction guarded = Transaction.when(lock.condition()).then(Operation.put(prefix + "a", "1"));

        store().atomically(() -> {
            assertThat(store().commit(guarded).succeeded()).isTrue();
            lock.requireHeld();
            lock.close();
        });

        assertThat(contents(prefix)).isEqualTo("a=1");
        assertThat(store().commit(guarded).succeeded()).isFalse();
        assertThat(lock.isHeldAfter(HANG)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void lockAndLeaseThatAreClosedAfterAWrite_lastUntilTheTransactionEnds(Opener opener) throws InterruptedException {
        for (String end : List.of("commit", "rerun", "exception")) {
            String prefix = prefix();
            FencedLock lock = store().lock(prefix + "lock");
            KeptLease kept = store().keepLease(HOUR);
            store().put(Operation.put(prefix + "kept", "").living(kept.lifetime()));
            AtomicInteger runs = new AtomicInteger();

            Throwable thrown = catchThrowable(() -> inside(opener, () -> {
                try (lock;
                        kept) {
                    assertThat(lock.isHeld()).isTrue();
                    store().put(prefix + "guarded", shown(store().get(prefix + "guarded")));
                }
                assertThat(elsewhere(() -> contents(prefix)).join()).contains("kept=", "lock=");
                if (end.equals("exception")) {
                    throw new ArithmeticException();
                } else if (end.equals("rerun") && runs.incrementAndGet() == 1) {
                    elsewhere(() -> store().put(prefix + "guarded", "rival")).join();
                }
            }));

            assertThat(thrown instanceof ArithmeticException ? null : thrown).isNull();
            assertThat(contents(prefix))
                    .isEqualTo(Map.of("commit", "guarded=none", "rerun", "guarded=guarded=rival", "exception", "")
                            .get(end));
        }
    }

    @Test
    void history_isReadAtTheRevisionOfItsTransaction() {
        String key = filled("a") + "a";
        store().atomically(() -> {
            long revision = store().revision();
            elsewhere(() -> store().put(key, "rival")).join();
            assertThat(store().history(HistoryQuery.of(key)).events())
                    .singleElement()
                    .satisfies(event -> assertThat(event.revision()).isEqualTo(revision));
        });
    }

    @Test
    void arrayThatIsReusedAfterAJoinedWrite_doesNotChangeIt() {
        String prefix = prefix();
        byte[] buffer = {'0'};
        Value shared = Value.wrap(buffer);
        store().transact(tx -> {
            List<Consumer<Key>> ways = List.of(
                    key -> store().put(key, buffer),
                    key -> store().putAll(List.of(Operation.put(key, shared))),
                    key -> store().commit(Transaction.of(Operation.put(key, shared))),
                    key -> store().putIfAbsent(Operation.put(key, shared)),
                    key -> store().update(key, _ -> shared),
                    key -> tx.put(Operation.put(key, shared)));
            for (Consumer<Key> way : ways) {
                way.accept(Key.of(prefix + (char) buffer[0]));
                buffer[0]++;
            }
        });
        assertThat(contents(prefix)).isEqualTo("0=0 1=1 2=2 3=3 4=4 5=5");
    }

    @Test
    void countOfTooManyKeys_isRefusedWithAdviceThatWorks() {
        String prefix = prefix();
        for (int batch = 0; batch < 3; batch++) {
            store().putAll(IntStream.range(batch * 8_400, (batch + 1) * 8_400)
                    .mapToObj(i -> Operation.put(prefix + i, ""))
                    .toList());
        }
        RangeQuery all = RangeQuery.prefix(prefix);
        String total = prefix() + "total";

        assertThatThrownBy(() -> store().atomically(() -> store().increment(total, store().count(all))))
                .hasMessageContaining("count in View.at(store.revision())");
        assertThat(store().atomically(
                                () -> store().increment(total, store().count(all.in(View.at(store().revision()))))))
                .isEqualTo(25_200);
        store().sweep(KeyRange.prefix(prefix), new Sweep.Delete());
    }

    @Test
    void writeToAnotherStoreObject_isNoPartOfTheTransaction(@TempDir Path directory) throws IOException {
        String key = prefix() + "a";
        try (TypedStore other = openAnother(directory)) {
            rolledBack(() -> assertThat(other.put(key, "1").isPending()).isFalse());
            assertThat(shown(other.get(key))).isEqualTo("a=1");
        }
    }
}
