package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.revert.RevertAttempt;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What one revision did is taken back in one revision, whole or not at all (E23).
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StoreUndoTest {
    private static final Key A = Key.of("a");
    private static final Key B = Key.of("b");
    private static final Key C = Key.of("c");

    private final Store store = open(false);

    private static Store open(boolean threads) {
        return Store.open(
                new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), threads), StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static Operation put(Key key, int value) {
        return new Operation.Put(key, NewValue.of(new byte[] {(byte) value}));
    }

    private static Operation delete(Key key) {
        return new Operation.Delete(KeyRange.only(key));
    }

    private int value(Key key) {
        return store.get(key).orElseThrow().value().bytes()[0];
    }

    @Test
    void undo_isRefusedForWhatHasChangedSince_unlessItSkipsThat() {
        store.commit(Transaction.of(put(A, 1), put(B, 1)));
        long undone =
                store.commit(Transaction.of(put(A, 2), delete(B), put(C, 2))).revision();
        long later = store.commit(Transaction.of(put(A, 3)).by("bob")).revision();

        assertThatThrownBy(() -> store.undo(undone))
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.CONFLICT))
                .hasMessageContainingAll("a was changed by bob at revision " + later, "--skip-conflicts");
        assertThat(store.revision()).isEqualTo(later);
        Undone done = store.undo(Undo.of(undone).skippingConflicts(), "ann");

        LeftAlone left = LeftAlone.of(List.of(new LeftKey(A, LeftKey.Reason.CHANGED, later, "bob")));
        assertThat(done).isEqualTo(new Undone(later + 1, later + 1, 2, 0, left));
        assertThat(value(A)).isEqualTo(3);
        assertThat(value(B)).isEqualTo(1);
        assertThat(store.get(C)).isEmpty();
        try (Snapshot now = store.snapshot()) {
            assertThat(now.history(C, Long.MAX_VALUE, 1).getFirst())
                    .isInstanceOfSatisfying(
                            KeyEvent.Deleted.class,
                            ended -> assertThat(ended.author()).isEqualTo("ann"));
        }
    }

    @Test
    void undoOfAnUndo_doesItAgain() {
        store.commit(Transaction.of(put(A, 1)));
        long changed = store.commit(Transaction.of(put(A, 2), put(B, 2))).revision();

        long undone = store.undo(changed).revision();
        assertThat(store.undo(undone).keys()).isEqualTo(2);

        assertThat(value(A)).isEqualTo(2);
        assertThat(value(B)).isEqualTo(2);
    }

    /// The revision has put a value that was there already, and somebody else has written since.
    /// Whoever undoes the undo must not take that back.
    @Test
    void undoThatChangesNothing_namesNoRevision() {
        store.commit(Transaction.of(put(A, 1)));
        long same = store.commit(Transaction.of(put(A, 1))).revision();
        store.commit(Transaction.of(put(B, 2)));

        Undone done = store.undo(same);

        assertThat(done).isEqualTo(new Undone(0, 0, 0, 1, LeftAlone.NONE));
        assertThatThrownBy(() -> store.undo(done.revision())).isInstanceOf(InvalidRequestException.class);
        assertThat(value(B)).isEqualTo(2);
    }

    @Test
    void folderThatWasReverted_comesBackInOneRevision() {
        KeyRange folder = KeyRange.prefix("folder/");
        for (int i = 0; i < 20; i++) {
            List<Operation> puts = new ArrayList<>();
            for (int j = 0; j < 100; j++) {
                puts.add(put(Key.of("folder/%04d".formatted(100 * i + j)), i));
            }
            store.commit(Transaction.of(puts.toArray(Operation[]::new)));
        }
        long reverted = store.revert(folder, 1).revision();
        assertThat(store.statistics().keys()).isZero();

        Undone done = store.undo(reverted);

        assertThat(done).isEqualTo(new Undone(reverted + 1, reverted + 1, 2000, 0, LeftAlone.NONE));
        assertThat(store.statistics().keys()).isEqualTo(2000);
    }

    /// Whoever may write little must not make the store read everything.
    @Test
    void undoThatWouldHaveToReadTooMuch_isRefused() {
        long changed = store.commit(Transaction.of(put(A, 1))).revision();
        store.commit(Transaction.of(put(B, 1)));
        assertThatThrownBy(() -> store.core().past().forEachKey(Undo.of(changed), 1, _ -> {}))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("revert its keys instead");
        List<Key> heard = new ArrayList<>();
        store.core().past().forEachKey(Undo.of(changed), 100, heard::add);
        assertThat(heard).containsExactly(A);
    }

    /// An answer of 4 MiB does not reach every client.
    @Test
    @Tag("ci")
    void longKeysThatAreLeftAlone_areNotAllNamed() {
        List<Key> keys = IntStream.range(0, 40)
                .mapToObj(i -> Key.of("x".repeat(30_000) + i))
                .toList();
        keys.forEach(key -> store.commit(Transaction.of(put(key, 1))));
        long then = store.revision();
        keys.forEach(key -> store.commit(Transaction.of(put(key, 2))));
        long changed = store.revert(KeyRange.all(), then).revision();
        keys.forEach(key -> store.commit(Transaction.of(put(key, 3))));
        Undone done = store.undo(Undo.of(changed).skippingConflicts());
        assertThat(done.left()).isEqualTo(40);
        assertThat(done.leftKeys()).hasSizeBetween(30, 39);
    }

    /// Keys that do not belong to programs are never changed.
    @Test
    void keysOfAnotherKeyspace_areLeftAlone() {
        Key user = Key.of(Keyspace.ACCESS, "user");
        long changed = store.commit(Transaction.of(put(A, 1), put(user, 1))).revision();

        assertThat(store.undo(changed).keys()).isEqualTo(1);

        assertThat(value(user)).isEqualTo(1);
    }

    @Test
    void revisionWhosePastIsGone_cannotBeUndone() {
        long changed = store.commit(Transaction.of(put(A, 1))).revision();
        store.commit(Transaction.of(put(B, 1)));
        store.trimTo(changed);
        for (long revision : List.of(changed, store.revision() + 1)) {
            assertThatThrownBy(() -> store.undo(revision)).isInstanceOf(RevisionException.class);
        }
        assertThat(store.undo(changed + 1).keys()).isEqualTo(1);
    }

    /// What was purged cannot come back, and the keys are named.
    @Test
    void purge_cannotBeUndone() {
        store.commit(Transaction.of(put(A, 1), put(B, 1)));
        long purged = store.commit(Transaction.of(new Operation.Purge(KeyRange.all())))
                .revision();

        assertThatThrownBy(() -> store.undo(purged))
                .hasMessageEndingWith("a has lost its old version; b has lost its old version");
    }

    /// The keys that are undone lie on both sides of one that is changed all the time.
    @Test
    void writersOfOtherKeys_doNotDisturbAnUndo() {
        try (Store busy = open(true)) {
            AtomicBoolean isOver = new AtomicBoolean();
            Thread writer = Thread.ofVirtual().start(() -> {
                while (!isOver.get()) {
                    busy.put(B, new byte[1]);
                }
            });
            try {
                for (int i = 0; i < 50; i++) {
                    long changed =
                            busy.commit(Transaction.of(put(A, i), put(C, i))).revision();
                    assertThat(busy.undo(changed).keys()).isEqualTo(2);
                }
            } finally {
                isOver.set(true);
                Threads.join(writer);
            }
        }
    }

    /// The value has stayed the same, but the key would end with the lease.
    @Test
    void timeToLiveThatAKeyWasGiven_isTakenBack() {
        store.commit(Transaction.of(put(A, 1)));
        store.commit(Transaction.of(new Operation.Put(A, NewValue.of(new byte[] {1}), 7, 60_000)));

        Undone done = store.undo(store.revision());

        assertThat(store.lease(7)).isEmpty();
        assertThat(store.get(A).orElseThrow().version().lease()).isZero();
        assertThat(done.keys()).isEqualTo(1);
    }

    @Test
    void keyThatNoFrameHoldsAnyMore_isRefused_andTheStoreGoesOn() {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false);
        try (Store roomy = Store.open(ports, StoreOptions.defaults())) {
            roomy.put("k".repeat(60_000), "");
        }
        try (Store narrow = Store.open(ports, StoreOptions.tiny())) {
            assertThatThrownBy(() -> narrow.undo(2)).isInstanceOf(InvalidRequestException.class);

            assertThat(narrow.put("other", "").revision()).isEqualTo(3);
        }
    }

    /// The first attempt finds the living value the same as the old one. That is then erased, and
    /// the one before it is to come back.
    @Test
    void oldValueThatIsAnotherInTheSecondAttempt_isComparedAgain() {
        store.put("a", "1".repeat(5000));
        long then = store.put("a", "2".repeat(5000)).revision();
        store.put("a", "2".repeat(5000));
        RevertAttempt.Plan plan = RevertAttempt.Plan.of(Revert.to(KeyRange.all(), then));
        store.core().reverts().attempt(plan, "").close();
        store.commit(Transaction.of(new Operation.Erase(A, then)));

        try (RevertAttempt second = store.core().reverts().attempt(plan, "")) {
            assertThat(second.found().puts()).isEqualTo(1);
        }
    }

    /// Two keys have one uploaded value, which is the old value of only one of them.
    @Test
    void valueOfTwoKeys_isComparedForEach_inTheSecondAttempt() {
        store.put(A, new byte[5000]);
        long then = store.put("b", "2".repeat(5000)).revision();
        try (Upload upload = store.upload()) {
            upload.append(ByteBuffer.allocate(5000)).join();
            NewValue value = upload.finish().join();
            store.commit(Transaction.of(new Operation.Put(A, value), new Operation.Put(B, value)));
        }
        RevertAttempt.Plan plan = RevertAttempt.Plan.of(Revert.to(KeyRange.all(), then));
        store.core().reverts().attempt(plan, "").close();

        try (RevertAttempt second = store.core().reverts().attempt(plan, "")) {
            assertThat(second.found().puts()).isEqualTo(1);
        }
    }

    /// The first of these keys belongs to the revision, and the second lies between two that do.
    @ParameterizedTest
    @ValueSource(strings = {"k/000", "k/000/pulse"})
    void keyThatIsWrittenAllTheTime_keepsNoOtherFromComingBack(String name) {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), true);
        try (Store busy = Store.open(ports, StoreOptions.defaults())) {
            Operation[] puts = IntStream.range(0, 600)
                    .mapToObj(i -> put(Key.of("k/%03d".formatted(i)), 1))
                    .toArray(Operation[]::new);
            AtomicBoolean isOver = new AtomicBoolean();
            Thread writer = Thread.ofVirtual().start(() -> {
                while (!isOver.get()) {
                    busy.put(name, "alive");
                }
            });
            try {
                for (int i = 0; i < 5; i++) {
                    long changed = busy.commit(Transaction.of(puts)).revision();
                    busy.put("k/000", "since " + i);
                    Undone done = busy.undo(Undo.of(changed).skippingConflicts());
                    assertThat(done.keys()).isEqualTo(599);
                    assertThat(done.left() + done.unchanged()).isOne();
                }
            } finally {
                isOver.set(true);
                Threads.join(writer);
            }
        }
    }

    /// The key is written while the undo reads its old value.
    @Test
    void keyThatIsWrittenDuringAnUndo_refusesIt() {
        Queue<Runnable> meanwhile = new ArrayDeque<>();
        Disk disk = new DelegatingDisk(new SimDisk()) {
            @Override
            protected DiskFile read(DiskFile file) {
                return new DelegatingFile(file) {
                    @Override
                    public int read(ByteBuffer target, long position) throws IOException {
                        Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
                        return super.read(target, position);
                    }
                };
            }
        };
        StorePorts ports = new StorePorts(disk, new SimClock(1000), new SimRandomness(7), false);
        try (Store slow = Store.open(ports, StoreOptions.defaults())) {
            slow.put(A, new byte[5000]);
            long changed = slow.commit(Transaction.of(put(A, 1), put(B, 1))).revision();
            meanwhile.add(() -> slow.put(A, new byte[2]));

            assertThatThrownBy(() -> slow.undo(changed))
                    .hasMessageEndingWith("a was changed at revision " + (changed + 1));
            assertThat(slow.revision()).isEqualTo(changed + 1);
        }
    }

    @Test
    void undo_ofAFutureRevision_namesThatRevision() {
        assertThatThrownBy(() -> store.undo(9999)).hasMessageStartingWith("revision 9999 is in the future");
    }

    @Test
    void undo_ofTheRevisionAtWhichAStoreBegins_saysThatItIsNoChange() {
        assertThatThrownBy(() -> store.undo(1))
                .hasMessage("revision 1 cannot be undone: the first change of a store has revision 2");
    }
}
