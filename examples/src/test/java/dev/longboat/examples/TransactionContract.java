package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.concurrent.Transacted;
import dev.longboat.concurrent.TransactionFunction;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What `commit`, `transact` and the calls that are small transactions do.
abstract class TransactionContract extends ReadWriteContract {
    @Test
    void commit_takesTheSideThatItsConditionsChoose() {
        String prefix = filled("a", "b");
        Transaction rename = Transaction.when(
                        Condition.on(prefix + "a")
                                .revision(Is.EQUAL, version(prefix + "a").revision()),
                        Condition.on(prefix + "b").text(Is.GREATER, "1"),
                        Condition.on(prefix + "c").isAbsent())
                .then(Operation.delete(prefix + "a"), Operation.put(prefix + "c", "1"))
                .otherwise(Operation.get(prefix + "c"));

        Commit first = store().commit(rename);
        Commit second = store().commitAsync(rename).join();

        long revision = version(prefix + "c").revision();
        assertThat(List.of(first, second))
                .extracting(Commit::storeRevision, Commit::succeeded, Commit::changed)
                .containsExactly(tuple(revision, true, true), tuple(revision, false, false));
        assertThat(((OperationResult.Delete) first.results().getFirst()).keys()).isOne();
        assertThat(((OperationResult.Put) first.results().getLast()).written()).isEqualTo(version(prefix + "c"));
        assertThat(second.results()).containsExactly(new OperationResult.Get(store().get(prefix + "c")));
        assertThat(contents(prefix)).isEqualTo("b=2 c=1");
    }

    @Test
    void secondThenOrOtherwise_appends() {
        String prefix = prefix();
        Transaction transfer = Transaction.when(Condition.on(prefix + "debit").isAbsent())
                .then(Operation.put(prefix + "debit", "1"))
                .otherwise(Operation.put(prefix + "late", "3"))
                .then(Operation.put(prefix + "credit", "2"))
                .otherwise(Operation.put(prefix + "later", "4"));

        store().commit(transfer);
        assertThat(contents(prefix)).isEqualTo("credit=2 debit=1");
        store().commit(transfer);
        assertThat(contents(prefix)).isEqualTo("credit=2 debit=1 late=3 later=4");
    }

    /// Runs a check of `commit` by itself, and as a part of a running transaction.
    private void aloneAndJoined(Runnable check) {
        check.run();
        store().atomically(check);
    }

    @Test
    void rangesAndCountsOfACommit_seeTheOperationsBeforeThem() {
        aloneAndJoined(() -> {
            String prefix = prefix();
            Stream.of("a", "b", "c", "d").forEach(name -> store().put(prefix + name, name));
            KeyRange all = KeyRange.prefix(prefix);

            List<OperationResult> results = store().commit(Transaction.of(
                            new Operation.Count(all),
                            new Operation.Delete(KeyRange.between(prefix + "a", prefix + "c")),
                            Operation.put(prefix + "e", "e"),
                            new Operation.Range(all, Order.DESCENDING, 2),
                            new Operation.Range(all, 3),
                            new Operation.Nested(
                                    Transaction.when(Condition.on(prefix + "e").exists())
                                            .otherwise(new Operation.Count(all)))))
                    .results();

            assertThat(results.get(0)).isEqualTo(new OperationResult.Count(4));
            assertThat(((OperationResult.Delete) results.get(1)).keys()).isEqualTo(2);
            assertThat(results.subList(3, 5).stream().map(OperationResult.Range.class::cast))
                    .extracting(range -> shown(range.pairs().stream()), OperationResult.Range::more)
                    .containsExactly(tuple("e=e d=d", true), tuple("c=c d=d e=e", false));
            assertThat(results.get(5))
                    .isEqualTo(new OperationResult.Nested(false, List.of(new OperationResult.Count(3))));
        });
    }

    @Test
    void conditionOnARange_mustHoldForEachOfItsKeys() {
        aloneAndJoined(() -> {
            String prefix = filled("a", "b");
            assertThat(Stream.of(prefix, prefix + "a", prefix + "none")
                            .map(keys -> new Condition.Content(KeyRange.prefix(keys), Is.EQUAL, new byte[] {'1'}))
                            .map(condition ->
                                    store().commit(Transaction.when(condition)).succeeded()))
                    .containsExactly(false, true, true);
        });
    }

    @Test
    void previousValues_areReturnedIfAskedFor() {
        aloneAndJoined(() -> {
            String prefix = filled("a", "b", "c");

            List<OperationResult> results = store().commit(Transaction.of(
                                    Operation.put(prefix + "a", "new"),
                                    Operation.put(prefix + "z", "new"),
                                    new Operation.Delete(KeyRange.between(prefix + "b", prefix + "z")))
                            .keepingPrevious())
                    .results();

            assertThat(shown(((OperationResult.Put) results.get(0)).previous())).isEqualTo("a=1");
            assertThat(((OperationResult.Put) results.get(1)).previous()).isEmpty();
            assertThat(shown(((OperationResult.Delete) results.get(2)).previous().stream()))
                    .isEqualTo("b=2 c=3");
        });
    }

    @Test
    void previousValueThatWasNotAskedFor_isRightOrRefused_butNeverAbsent() {
        aloneAndJoined(() -> {
            String prefix = filled("a");
            OperationResult.Put put = store().put(Operation.put(prefix + "a", "new"));
            if (put.hasPrevious()) {
                assertThat(shown(put.previous())).isEqualTo("a=1");
            } else {
                assertThatIllegalStateException().isThrownBy(put::previous);
            }
        });
    }

    @Test
    void invalidCommit_writesNothing() {
        aloneAndJoined(() -> {
            String prefix = prefix();
            Operation put = Operation.put(prefix + "a", "");
            assertFails(Kind.INVALID, () -> store().commit(Transaction.of(put, Operation.delete(prefix + "a"))));
            assertThat(contents(prefix)).isEmpty();
        });
        Operation put = Operation.put(prefix() + "a", "");
        assertThatThrownBy(() -> store().commitAsync(Transaction.of(put, put)).join())
                .isInstanceOfSatisfying(
                        CompletionException.class,
                        e -> assertFails(Kind.INVALID, () -> {
                            throw Objects.requireNonNull(e.getCause());
                        }));
    }

    @Test
    void transact_reportsItsResultAndItsOneRevision() {
        String prefix = filled("a", "b");

        Transacted<Long> cleared = store().transactAndReport(tx -> {
            tx.prefix(prefix).forEach(pair -> tx.delete(pair.key()));
            tx.put(prefix + "c", "first").put(prefix + "c", "last");
            return tx.prefix(prefix).count();
        });

        assertThat(cleared).isEqualTo(new Transacted<>(1L, version(prefix + "c").revision()));
        assertThat(contents(prefix)).isEqualTo("c=last");
        assertThat(store().count(RangeQuery.prefix(prefix).in(View.at(cleared.revision() - 1))))
                .isEqualTo(2);
        assertThat(store().transactAndReport(tx -> tx.delete(prefix + "none")).revision())
                .isZero();
    }

    /// Each run meets the next rival: an insert, an overwrite, a delete, a key that was absent, and
    /// a key that it has not read (OC1, OC2).
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void function_runsAgain_onlyIfWhatItHasReadHasChanged(boolean readsThroughTheStore) {
        String prefix = prefix();
        String range = prefix + "q/";
        List<Operation> rivals = List.of(
                Operation.put(range + "a", "1"),
                Operation.put(range + "a", "2"),
                Operation.delete(range + "a"),
                Operation.put(prefix + "absent", ""),
                Operation.put(prefix + "unread", ""));
        AtomicInteger runs = new AtomicInteger();

        store().transact(tx -> {
            Supplier<String> read = readsThroughTheStore
                    ? () -> contents(range) + shown(store().get(prefix + "absent"))
                    : () -> shown(tx.prefix(range)) + shown(tx.get(prefix + "absent"));
            String seen = read.get();
            elsewhere(() -> store().commit(Transaction.of(rivals.get(runs.getAndIncrement()))))
                    .join();
            assertThat(read.get()).isEqualTo(seen);
            tx.increment(prefix + "once");
        });

        assertThat(runs).hasValue(5);
        assertThat(contents(prefix)).isEqualTo("absent= once=1 unread=");
    }

    @Test
    void counter_refusesTextAndOverflow_andItsTransactionWritesNothing() {
        String prefix = prefix();
        store().put(prefix + "word", "one");

        assertThat(List.of(
                        store().increment(prefix + "n"),
                        store().increment(prefix + "n", -3),
                        store().increment(Key.of(prefix + "n"), 4)))
                .containsExactly(1L, -2L, 2L);
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> store().transact(tx -> tx.put(prefix + "lost", "").increment(prefix + "word")))
                .withMessage("the value of " + prefix + "word is not a decimal integer of 64 bits");
        assertThatThrownBy(() -> store().increment(prefix + "n", Long.MAX_VALUE))
                .isInstanceOf(ArithmeticException.class);

        assertThat(contents(prefix)).isEqualTo("n=2 word=one");
    }

    @Test
    void incrementsOfACommit_happenTogetherOrNotAtAll_alsoInsideATransaction() {
        String prefix = prefix();
        store().put(prefix + "word", "one");
        Transaction moving =
                Transaction.of(Operation.increment(prefix + "a", -3), Operation.increment(prefix + "b", 3));
        Transaction failing = moving.then(Operation.increment(prefix + "word", 1));

        assertThat(store().commit(moving).results())
                .extracting(result -> ((OperationResult.Increment) result).sum())
                .containsExactly(-3L, 3L);
        assertThat(store().atomically(() -> store().commit(moving).changed())).isTrue();
        assertFails(StoreException.Kind.INVALID, () -> store().commit(failing));
        assertFails(StoreException.Kind.INVALID, () -> store().atomically(() -> store().commit(failing)));
        assertThatThrownBy(() -> store().increment(prefix + "word")).isInstanceOf(NumberFormatException.class);

        assertThat(contents(prefix)).isEqualTo("a=-6 b=6 word=one");
    }

    @Test
    void busyCounter_givesEachSumOnce_alsoBesideTransactions() {
        String key = prefix() + "n";
        List<CompletableFuture<Long>> sums = LongStream.range(0, 40)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> i % 4 == 0
                                ? store().transact((TransactionFunction<Long>) tx -> tx.increment(key))
                                : store().increment(key),
                        Thread::startVirtualThread))
                .toList();

        assertThat(sums.stream().map(CompletableFuture::join).sorted())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, 40).boxed().toList());
    }

    @Test
    void updateAndPutIfAbsent_seeWhetherTheKeyExists() {
        String prefix = filled("a");

        assertThat(store().update(prefix + "a", old -> old.orElse("none") + "!"))
                .isEqualTo("1!");
        assertThat(store().update(Key.of(prefix + "b"), old -> old.orElse(Value.of("none"))))
                .isEqualTo(Value.of("none"));
        assertThat(List.of(
                        store().putIfAbsent(prefix + "a", "2"),
                        store().putIfAbsent(prefix + "c", "3"),
                        store().putIfAbsent(Operation.put(prefix + "c", "4"))))
                .containsExactly(false, true, false);

        assertThat(contents(prefix)).isEqualTo("a=1! b=none c=3");
    }

    @Test
    void takeFirst_takesEachKeyOnce_andWaitsForTheNext() throws Exception {
        String prefix = filled("b", "a");

        assertThat(shown(store().takeFirst(prefix))).isEqualTo("a=2");
        assertThat(shown(store().takeFirst(KeyRange.prefix(prefix)))).isEqualTo("b=1");
        assertThat(store().takeFirst(prefix)).isEmpty();
        assertThat(store().takeFirst(prefix, Duration.ofMillis(20))).isEmpty();
        var taking = new FutureTask<>(() -> store().takeFirst(prefix, HANG));
        startAndAwaitItsWait(taking);
        store().put(prefix + "c", "3");

        assertThat(shown(taking.get())).isEqualTo("c=3");
        assertThat(contents(prefix)).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> store().takeFirst(""));
        assertThatIllegalArgumentException().isThrownBy(() -> store().takeFirst("", Duration.ZERO));
    }
}
