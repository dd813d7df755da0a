package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.Lifetime;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.StoreException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.UnfinishedChangeException;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A change of any size is taken back whole, and an undo steps back as in an editor (E23).
final class ChangesTest {
    private static final KeyRange FOLDER = KeyRange.prefix("f/");

    /// With the memory of the store, these keys take several revisions to come back.
    private static final int MANY = 2500;

    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(1 << 20).ballastBytes(0).build();

    private final SimClock clock = new SimClock();
    private final StorePorts ports = new StorePorts(new SimDisk(), clock, new SimRandomness(7), true);
    private Store store = Store.open(ports, OPTIONS);

    @AfterEach
    void close() {
        store.close();
    }

    private void restart() {
        store.close();
        store = Store.open(ports, OPTIONS);
    }

    private static String key(int number) {
        return "f/%05d".formatted(number);
    }

    private long put(String key, String value) {
        return store.put(key, value).revision();
    }

    private Optional<String> value(String key) {
        return store.get(key).map(pair -> pair.value().text());
    }

    private long count() {
        return store.count(RangeQuery.of(FOLDER));
    }

    private List<LogEntry> log() {
        return store.log(LogQuery.of(FOLDER)).entries();
    }

    /// Fills the folder and deletes it, and returns the number of the delete.
    private long deleteMany() {
        store.putAll(IntStream.range(0, MANY)
                .mapToObj(i -> Operation.put(key(i), "v" + i))
                .toList());
        long first = store.revision() + 1;
        store.sweep(FOLDER, new Sweep.Delete());
        assertThat(store.revision()).isGreaterThan(first + 1);
        return first;
    }

    @Test
    void deleteOfSeveralRevisions_returnsByAnyOfThem_alsoAfterARestart() {
        long deleted = deleteMany();
        restart();
        List<Undone> told = new ArrayList<>();

        Undone done = store.undo(Undo.of(deleted + 1), told::add);

        assertThat(count()).isEqualTo(MANY).isEqualTo(done.keys());
        assertThat(value(key(MANY - 1))).contains("v" + (MANY - 1));
        assertThat(told).hasSize((int) (done.revision() - done.change())).isNotEmpty();
        assertThat(log())
                .extracting(LogEntry::change, LogEntry::undoes, LogEntry::added, LogEntry::deleted)
                .startsWith(
                        tuple(done.change(), Optional.of(Revisions.of(deleted)), (long) MANY, 0L),
                        tuple(deleted, Optional.empty(), 0L, (long) MANY));
        assertThat(store.undo(done.change()).keys()).isEqualTo(MANY);
        assertThat(count()).isZero();
    }

    @Test
    void conflictInTheLastBatch_refusesTheFirst() {
        long deleted = deleteMany();
        long later = put(key(MANY - 1), "new");

        assertThatThrownBy(() -> store.undo(deleted)).hasMessageEndingWith("was changed at revision " + later);
        assertThatThrownBy(() -> store.revert(Revert.to(FOLDER, deleted - 1).ifUnchangedSince(later - 1)))
                .isInstanceOf(InvalidRequestException.class);
        assertThat(store.revision()).isEqualTo(later);
    }

    @Test
    void lateConflict_leavesOneChange_whichTheSameUndoContinues() {
        long deleted = deleteMany();
        UnfinishedChangeException stopped = catchThrowableOfType(
                UnfinishedChangeException.class, () -> store.undo(Undo.of(deleted), _ -> put(key(MANY - 1), "late")));
        assertThat(stopped.kind()).isEqualTo(StoreException.Kind.CONFLICT);
        assertThat(count()).isEqualTo(stopped.keys() + 1);
        restart();

        Undone rest = store.undo(Undo.of(deleted).skippingConflicts());

        assertThat(rest.change()).isEqualTo(stopped.change());
        assertThat(rest.keys() + stopped.keys()).isEqualTo(MANY - 1);
        assertThat(store.undo(stopped.change()).keys()).isEqualTo(MANY - 1);
        assertThat(count()).isOne();
    }

    @Test
    void revertThatHasStopped_isContinued_butOneThatHasEndedIsNot() {
        Revert revert = Revert.to(FOLDER, deleteMany() - 1);
        Revert asSeen = revert.ifUnchangedSince(store.revision());
        UnfinishedChangeException stopped = catchThrowableOfType(
                UnfinishedChangeException.class,
                () -> store.revert(asSeen, _ -> {
                    throw new IllegalStateException("given up");
                }));

        assertThat(store.revert(asSeen).change()).isEqualTo(stopped.change());
        assertThat(count()).isEqualTo(MANY);
        long spoilt = put(key(7), "spoilt");
        Reverted again = store.revert(revert);

        assertThat(again).isEqualTo(new Reverted(spoilt + 1, spoilt + 1, 0, 1, 0, MANY - 1, LeftAlone.NONE));
        assertThat(log().getFirst().revertsTo()).isEqualTo(revert.revision());
    }

    @Test
    void undoThatHasStopped_isTakenBack_andIsThenNotContinued() {
        long deleted = deleteMany();
        UnfinishedChangeException stopped = catchThrowableOfType(
                UnfinishedChangeException.class,
                () -> store.undo(Undo.of(deleted), _ -> {
                    throw new IllegalStateException("given up");
                }));

        long takenBack = store.undo(stopped.change()).revision();

        assertThat(count()).isZero();
        assertThat(store.undo(deleted).change()).isEqualTo(takenBack + 1);
        assertThat(count()).isEqualTo(MANY);
    }

    @Test
    void changeWhoseBeginningIsTrimmed_isNotUndoneInPart() {
        long deleted = deleteMany();
        store.trimTo(deleted);

        assertThatThrownBy(() -> store.undo(deleted + 2)).isInstanceOf(RevisionException.class);
        assertThat(count()).isZero();
    }

    @Test
    void undo_stepsBack_overUndoneChanges_andOverEqualValues() {
        long[] imports = IntStream.of(1, 2, 3)
                .mapToLong(i -> store.putAll(List.of(Operation.put("a", "" + i), Operation.put("b", "same")))
                        .revision())
                .toArray();

        store.undo(imports[2]);
        long second = store.undo(imports[1]).change();
        assertThat(value("a")).contains("1");
        store.undo(store.undo(second).change());
        store.undo(imports[0]);

        assertThat(store.statistics().keys()).isZero();
    }

    @Test
    void valueThatOthersHaveWrittenBackByThemselves_isAConflict_unlessItIsTheWantedOne() {
        put("a", "idle");
        long started = put("a", "running");
        put("a", "failed");
        long again = put("a", "running");
        assertThatThrownBy(() -> store.undo(started)).hasMessageEndingWith("a was changed at revision " + again);

        put("a", "idle");
        assertThat(store.undo(started)).isEqualTo(new Undone(0, 0, 0, 1, LeftAlone.NONE));
    }

    @Test
    void trimThatHasKeptTheVersions_isNoConflict() {
        long[] puts = IntStream.range(0, 5).mapToLong(i -> put("f/a", "" + i)).toArray();
        store.sweep(FOLDER, new Sweep.Keep(3));

        store.undo(puts[4]);
        store.undo(puts[3]);

        assertThat(value("f/a")).contains("2");
        assertThatThrownBy(() -> store.undo(puts[2])).isInstanceOf(RevisionException.class);
    }

    private long transfer(String from, String to, long amount) {
        return store.transactAndReport(tx -> tx.increment(from, -amount) + tx.increment(to, amount))
                .revision();
    }

    @Test
    void balanceThatAnotherTransferHasRestored_isAConflict_butOneThatWasPutBackIsNot() {
        List.of("a", "b", "c").forEach(account -> put(account, "100"));
        long first = transfer("a", "b", 30);
        long second = transfer("c", "a", 30);
        assertThatThrownBy(() -> store.undo(first)).hasMessageEndingWith("a was changed at revision " + second);

        put("c", "100");
        assertThat(store.undo(second))
                .extracting(Undone::keys, Undone::unchanged)
                .containsExactly(1L, 1L);
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 12, 33})
    void smallTransfersWithUndosAndRedos_neverChangeTheSum(long seed) {
        Random random = new Random(seed);
        List<String> accounts = List.of("a", "b", "c", "d", "e");
        accounts.forEach(account -> put(account, "100"));
        List<Long> changes = new ArrayList<>(List.of(transfer("a", "b", 1)));
        int undone = 0;
        for (int step = 0; step < 300; step++) {
            int from = random.nextInt(5);
            try {
                long change = random.nextBoolean()
                        ? transfer(
                                accounts.get(from),
                                accounts.get((from + 1 + random.nextInt(4)) % 5),
                                1 + random.nextInt(2))
                        : store.undo(changes.reversed().get(random.nextInt(Math.min(6, changes.size()))))
                                .change();
                undone += store.log(LogQuery.of(KeyRange.all()).limit(1))
                                .entries()
                                .getFirst()
                                .undoes()
                                .isPresent()
                        ? 1
                        : 0;
                if (change != 0) {
                    changes.add(change);
                }
            } catch (InvalidRequestException e) {
                assertThat(e.kind()).isEqualTo(StoreException.Kind.CONFLICT);
            }
            assertThat(accounts.stream()
                            .mapToLong(it -> Long.parseLong(value(it).orElseThrow()))
                            .sum())
                    .as("step %d", step)
                    .isEqualTo(500);
        }
        assertThat(undone).isGreaterThan(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"versions", "trim", "prefix"})
    void transferWhoseOneSideIsForgotten_isNotUndoneByHalf(String forgetting) {
        Key prefix = Key.of("tmp/");
        if (forgetting.equals("versions")) {
            store.configure(store.settings().withRetention(new Retention.Versions(3)));
        } else {
            store.configureRetentionRules(List.of(new RetentionRule(prefix, Duration.ofDays(1))));
        }
        put("tmp/a", "100");
        long transfer = transfer("tmp/a", "b", 30);
        IntStream.range(0, 5).forEach(_ -> store.increment("tmp/a"));
        switch (forgetting) {
            case "trim" -> store.sweep(KeyRange.prefix("tmp/"), new Sweep.Keep(1));
            case "prefix" -> store.trimTo(prefix, store.revision());
            default -> {}
        }

        assertThatThrownBy(() -> store.undo(transfer)).isInstanceOf(RevisionException.class);
        assertThat(store.undo(Undo.of(transfer).within(KeyRange.prefix("b"))).keys())
                .isOne();
    }

    @Test
    void keysWithATimeToLive_returnWithTheirDeadline_andOthersAreCounted() {
        store.put("f/code", "1", Duration.ofMinutes(1));
        store.put("f/session", "2", Duration.ofHours(1));
        store.put(Operation.put("f/lock", "3")
                .living(Lifetime.ofLease(store.grant(Duration.ofDays(1)).id())));
        long deleted =
                store.commit(Transaction.of(new Operation.Delete(FOLDER))).revision();
        clock.advance(Duration.ofMinutes(20));
        put("f/code", "another");

        Undone done = store.undo(deleted);
        store.undo(store.undo(done.change()).change());
        restart();

        assertThat(done.keys()).isOne();
        assertThat(done.leftAlone())
                .extracting(LeftAlone::conflicts, LeftAlone::leased, LeftAlone::expired)
                .containsExactly(0L, 1L, 1L);
        long lease = store.get("f/session").orElseThrow().version().lease();
        assertThat(store.lease(lease).orElseThrow().remaining()).isEqualTo(Duration.ofMinutes(40));
        clock.advance(Duration.ofMinutes(41));
        restart();
        assertThat(value("f/session")).isEmpty();
        assertThat(store.revert(FOLDER, deleted - 1).leftAlone().expired()).isEqualTo(2);
    }

    @Test
    void keyWhoseTimeHasRunOut_isNoConflict() {
        put("a", "lasting");
        long changed = store.put("a", "brief", Duration.ofSeconds(5)).revision();
        clock.advance(Duration.ofSeconds(6));
        restart();
        assertThat(value("a")).isEmpty();

        store.undo(changed);

        assertThat(value("a")).contains("lasting");
    }

    @Test
    void change_isContinuedOnlyByItsAuthor_andOnlyIfItWasOpened() {
        Transaction put = Transaction.of(Operation.put("a", "1"));
        long closed = store.commit(put.noting(Note.of("alone")).by("ann")).revision();
        long open = store.commit(put.noting(Note.NONE.opening()).by("ann")).revision();

        assertThatThrownBy(() ->
                        store.commit(put.noting(Note.NONE.continuing(open)).by("bob")))
                .hasMessageContaining("has opened no change " + open);
        assertThatThrownBy(() ->
                        store.commit(put.noting(Note.NONE.continuing(closed)).by("ann")))
                .hasMessageContaining("has opened no change " + closed);
        assertThat(store.revision()).isEqualTo(open);
    }

    @Test
    void openChange_leavesLocksOut_andRefusesFutures() throws InterruptedException {
        long number;
        try (ChangeScope change = store.change("tidies up")) {
            store.lock("lock/f").close();
            assertThat(change.number()).isZero();
            put("f/a", "1");
            store.increment("f/b");
            assertThatThrownBy(() -> store.commitAsync(Transaction.of(Operation.put("f/c", ""))))
                    .isInstanceOf(IllegalStateException.class);
            number = change.number();
        }
        put("f/later", "stays");

        assertThat(store.undo(number).keys()).isEqualTo(2);
        assertThat(count()).isOne();
    }

    @Test
    void undoLaterInAChange_isNamed_andTheChangeKeepsOneMessage() {
        long mistake = put("f/a", "1");
        try (ChangeScope change = store.change("why")) {
            put("f/b", "1");
            store.undo(mistake);
            Transaction other = Transaction.of(Operation.put("f/c", ""))
                    .noting(Note.of("else").continuing(change.number()));
            assertThatThrownBy(() -> store.commit(other)).hasMessageContaining("another message");
        }
        assertThat(log().getFirst().undoes()).contains(Revisions.of(mistake));
    }
}
