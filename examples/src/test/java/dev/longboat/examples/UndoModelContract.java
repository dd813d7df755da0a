package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.longboat.api.Outcome;
import dev.longboat.api.StoreException;
import dev.longboat.api.Undone;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Transfers, undos, redos and other writes never change the sum of some accounts, and do what a
/// [Ledger] does. A balance has the number of its last write, because equal values count as back.
abstract class UndoModelContract extends ChangeContract {
    private static final int ACCOUNTS = 8;
    private static final long BALANCE = 100;

    @Test
    void transfersUndosAndRedos_keepTheSum_andMatchTheModel() {
        AtomicInteger refusals = new AtomicInteger();
        AtomicInteger redos = new AtomicInteger();
        Seeds.of(UndoModelContract.class).run(8, seed -> {
            Bank bank = new Bank();
            bank.run(new Random(seed), 80, true);
            List<CompletableFuture<Boolean>> writers = IntStream.rangeClosed(1, 3)
                    .mapToObj(writer -> elsewhere(() -> {
                        bank.run(new Random(seed + writer), 25, false);
                        return true;
                    }))
                    .toList();
            writers.forEach(CompletableFuture::join);
            bank.check();
            refusals.addAndGet(bank.refusals.get());
            redos.addAndGet(bank.redos.get());
        });
        assertThat(List.of(refusals.get(), redos.get()))
                .as("refusals and redos")
                .doesNotContain(0);
    }

    /// One run. Its writers note each revision, and the model replays them in their order. Safe for
    /// concurrent use.
    private final class Bank {
        private final StoreMap<String, String> map = texts(prefix());
        private final NavigableMap<Long, Consumer<Ledger>> revisions = new ConcurrentSkipListMap<>();
        private final List<Long> finished = new CopyOnWriteArrayList<>();
        private final List<Long> undos = new CopyOnWriteArrayList<>();
        private final AtomicInteger tags = new AtomicInteger();
        private final AtomicInteger refusals = new AtomicInteger();
        private final AtomicInteger redos = new AtomicInteger();

        Bank() {
            Map<String, String> accounts = new HashMap<>();
            IntStream.range(0, ACCOUNTS).forEach(n -> accounts.put("account" + n, tagged(BALANCE)));
            commit(() -> accounts);
        }

        /// @param isAlone whether nobody else writes, so that the model foresees each refusal
        void run(Random random, int steps, boolean isAlone) {
            for (int step = 0; step < steps; step++) {
                switch (random.nextInt(10)) {
                    case 0, 1 -> finished.add(commit(transfer(random)));
                    case 2 -> finished.add(commit(otherWrite(random)));
                    case 3, 4 -> change(random);
                    case 5, 6 -> undoOneOf(undos, random, isAlone);
                    default -> undoOneOf(finished, random, isAlone);
                }
            }
        }

        private Supplier<Map<String, String>> transfer(Random random) {
            int first = random.nextInt(ACCOUNTS);
            String from = "account" + first;
            String to = "account" + (first + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
            long amount = random.nextInt(1, 30);
            return () -> Map.of(from, tagged(balanceOf(from) - amount), to, tagged(balanceOf(to) + amount));
        }

        /// Writes one account again, or creates or deletes a memo.
        private Supplier<Map<String, String>> otherWrite(Random random) {
            String account = "account" + random.nextInt(ACCOUNTS);
            String memo = "memo" + random.nextInt(2);
            return random.nextBoolean()
                    ? () -> Map.of(account, tagged(balanceOf(account)))
                    : () -> Map.of(memo, map.containsKey(memo) ? Ledger.NONE : tagged(0));
        }

        /// Makes a change of several transfers, between which another thread may write.
        private void change(Random random) {
            String message = "batch " + tags.incrementAndGet();
            try (ChangeScope change = store().change(message)) {
                for (int left = random.nextInt(1, 4); left > 0; left--) {
                    commit(transfer(random), Optional.of(change), message);
                    if (random.nextInt(4) == 0) {
                        var other = random.nextBoolean() ? transfer(random) : otherWrite(random);
                        finished.add(elsewhere(() -> commit(other)).join());
                    }
                }
                finished.add(change.number());
            }
        }

        private long commit(Supplier<Map<String, String>> writing) {
            return commit(writing, Optional.empty(), "");
        }

        private long commit(Supplier<Map<String, String>> writing, Optional<ChangeScope> change, String message) {
            var done = store().transactAndReport(_ -> {
                Map<String, String> writes = writing.get();
                writes.forEach((key, value) -> {
                    if (value.equals(Ledger.NONE)) {
                        map.remove(key);
                    } else {
                        map.set(key, value);
                    }
                });
                return writes;
            });
            long number = change.map(ChangeScope::number).orElse(done.revision());
            revisions.put(done.revision(), ledger -> ledger.write(number, message, 0, done.result()));
            return number;
        }

        /// Prefers the recent changes, most of which can still be undone.
        private void undoOneOf(List<Long> changes, Random random, boolean isAlone) {
            int count = changes.size();
            if (count == 0) {
                return;
            }
            long change = changes.get(count - 1 - random.nextInt(Math.min(count, random.nextInt(5) == 0 ? 30 : 3)));
            Optional<Map<String, String>> foreseen = isAlone ? replayed().undoing(change) : Optional.empty();
            Optional<Long> keys = undo(change).map(Undone::keys);
            if (isAlone) {
                assertThat(keys)
                        .as(() -> "the undo of " + change + " after " + histories(foreseen))
                        .isEqualTo(foreseen.map(writes -> (long) writes.size()));
            }
        }

        private List<String> histories(Optional<Map<String, String>> writes) {
            return writes.orElse(Map.of()).keySet().stream()
                    .flatMap(map::history)
                    .map(event -> event.revision() + " " + event.key() + "="
                            + event.value().orElse(Ledger.NONE))
                    .toList();
        }

        private Optional<Undone> undo(long change) {
            Undone undone;
            try {
                undone = store().undo(change);
            } catch (StoreException e) {
                assertThat(List.of(e.kind(), e.outcome()))
                        .as(e.toString())
                        .containsExactly(StoreException.Kind.CONFLICT, Outcome.NOT_APPLIED);
                refusals.incrementAndGet();
                return Optional.empty();
            }
            assertThat(undone.left()).isZero();
            if (undone.change() != 0) {
                revisions.put(undone.change(), ledger -> {
                    Optional<Map<String, String>> writes = ledger.undoing(change);
                    assertThat(writes.map(Map::size))
                            .as("the undo of " + change)
                            .contains((int) undone.keys());
                    ledger.write(undone.change(), "", change, writes.orElseThrow());
                });
                redos.addAndGet(undos.contains(change) ? 1 : 0);
                undos.add(undone.change());
            }
            return Optional.of(undone);
        }

        private Ledger replayed() {
            Ledger ledger = new Ledger();
            revisions.values().forEach(revision -> revision.accept(ledger));
            return ledger;
        }

        void check() {
            Ledger ledger = new Ledger();
            revisions.forEach((revision, writes) -> {
                writes.accept(ledger);
                Map<String, String> stored = Map.copyOf(map.asOf(revision));
                assertThat(stored.values().stream().mapToLong(Bank::balance).sum())
                        .as("the sum at " + revision)
                        .isEqualTo(ACCOUNTS * BALANCE);
                assertThat(stored).as("the map at " + revision).isEqualTo(ledger.values());
            });
            assertIterableEquals(ledger.log(), map.log().map(Ledger.Line::of).toList());
        }

        private String tagged(long balance) {
            return balance + " #" + tags.incrementAndGet();
        }

        private long balanceOf(String account) {
            return balance(map.getOrDefault(account, Ledger.NONE));
        }

        private static long balance(String value) {
            return Long.parseLong(value.substring(0, value.indexOf(' ')));
        }
    }
}
