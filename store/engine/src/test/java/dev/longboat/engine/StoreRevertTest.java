package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.revert.RevertAttempt;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A range of keys becomes what it was, in one revision, however many keys it has (E23).
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StoreRevertTest {
    private static final int MANY = 100_000;
    private static final KeyRange FOLDER = KeyRange.prefix("folder/");

    private final SimDisk disk = new SimDisk();

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(7), false), options);
    }

    private static Key key(int number) {
        return Key.of("folder/%043d".formatted(number));
    }

    /// Works out how the folder becomes what it was.
    private static RevertAttempt attempt(Store store, long then, String author) {
        return store.core().reverts().attempt(RevertAttempt.Plan.of(Revert.to(FOLDER, then)), author);
    }

    /// Puts keys with 50 bytes each, many in one transaction.
    private static void fill(Store store, int from, int to, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        for (int at = from; at < to; at += 5000) {
            List<Operation> puts = new ArrayList<>();
            for (int i = at; i < Math.min(to, at + 5000); i++) {
                puts.add(new Operation.Put(key(i), NewValue.of(bytes)));
            }
            store.commit(Transaction.of(puts.toArray(Operation[]::new)));
        }
    }

    private static LeftAlone left(LeftKey.Reason reason, int... keys) {
        return LeftAlone.of(
                IntStream.of(keys).mapToObj(i -> new LeftKey(key(i), reason)).toList());
    }

    @Test
    void valueThatHasRottedSince_isBroughtBack() {
        try (Store store = open(StoreOptions.tiny())) {
            byte[] bad = new byte[20_000];
            Arrays.fill(bad, (byte) 0x5a);
            store.put(key(1), new byte[20_000]);
            long then = store.revision();
            store.put(key(1), bad);
            JournalDamage.corrupt(disk, bad);
            assertThat(store.revert(FOLDER, then).changed()).isEqualTo(1);
            assertThat(store.get(key(1)).orElseThrow().value().bytes()).containsOnly(0);
        }
    }

    /// The living value is in pieces, and the map that lists them is damaged.
    @Test
    void valueWhoseMapHasRottedSince_isBroughtBack() throws IOException {
        long then;
        Pointer map;
        try (Store store = open(StoreOptions.tiny())) {
            store.put(key(1), new byte[20_000]);
            then = store.revision();
            byte[] bad = new byte[20_000];
            Arrays.fill(bad, (byte) 0x5a);
            store.put(key(1), bad);
            store.flush(); // The next start would read what is in no table.
            map = OwnMistakesTest.mapOf(store, key(1), store.revision());
        }
        disk.atRest().flipBit(JournalFiles.nameOf(map.segment()), 8L * (map.offset() + 3));
        try (Store store = open(StoreOptions.tiny())) {
            assertThat(store.revert(KeyRange.only(key(1)), then).changed()).isEqualTo(1);
            assertThat(store.get(key(1)).orElseThrow().value().bytes()).containsOnly(0);
        }
    }

    @Test
    void oldValueThatHasRotted_takesThePlaceOfNoWholeOne() {
        try (Store store = open(StoreOptions.tiny())) {
            byte[] old = new byte[1000];
            Arrays.fill(old, (byte) 0x5a);
            store.put(key(1), old);
            long then = store.revision();
            fill(store, 1, 2, "whole");
            JournalDamage.corrupt(disk, old);

            assertThat(store.revert(FOLDER, then).unknownKeys()).containsExactly(key(1));

            assertThat(store.get(key(1)).orElseThrow().value().text()).isEqualTo("whole");
        }
    }

    /// The old value of one key is in pieces, and the map that lists them is damaged.
    @Test
    void keyWhoseOldMapHasRotted_isLeftAlone_andItsFolderComesBack() throws IOException {
        long then;
        Pointer map;
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "good");
            store.put(key(1), new byte[20_000]);
            then = store.revision();
            fill(store, 0, 3, "bad");
            store.flush(); // The next start would read what is in no table.
            map = OwnMistakesTest.mapOf(store, key(1), then);
        }
        disk.atRest().flipBit(JournalFiles.nameOf(map.segment()), 8L * (map.offset() + 3));
        try (Store store = open(StoreOptions.tiny())) {
            Reverted foreseen = store.foreseeRevert(FOLDER, then);

            Reverted done = store.revert(FOLDER, then);

            assertThat(done)
                    .isEqualTo(
                            new Reverted(store.revision(), store.revision(), 0, 2, 0, 0, left(LeftKey.Reason.LOST, 1)));
            assertThat(Told.reverted(foreseen.at(done.revision()))).isEqualTo(Told.reverted(done));
            assertThat(store.get(key(1)).orElseThrow().value().text()).isEqualTo("bad");
        }
    }

    @Test
    void history_namesWhoReverted_alsoAfterARestart() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 1, "good");
            long then = store.revision();
            fill(store, 0, 2, "bad");
            store.revert(Revert.to(FOLDER, then), "deploy");
            assertThat(lastAuthors(store)).containsExactly("deploy", "deploy");
        }
        try (Store store = open(StoreOptions.tiny())) {
            assertThat(lastAuthors(store)).containsExactly("deploy", "deploy");
        }
    }

    /// Returns who made the last changes of the first two keys. The second may have been deleted.
    private static List<String> lastAuthors(Store store) {
        try (Snapshot now = store.snapshot()) {
            return Stream.of(key(0), key(1))
                    .map(key -> switch (now.history(key, Long.MAX_VALUE, 1).getFirst()) {
                        case KeyEvent.Put put -> put.pair().version().author();
                        case KeyEvent.Deleted ended -> ended.author();
                    })
                    .toList();
        }
    }

    /// Whoever is new gets the next number. A draft with this number is outdated when somebody else
    /// has got it.
    @Test
    void numberOfANewAuthor_isGivenOnce() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 1, "junk");
            Transaction elsewhere = Transaction.of(new Operation.Put(Key.of("elsewhere"), NewValue.of(new byte[1])));
            try (RevertAttempt attempt = attempt(store, 1, "deploy")) {
                store.commit(elsewhere.by("somebody else"));
                assertThat(attempt.commit(Note.NONE, NoteRow.Purpose.NONE)).isEmpty();
            }
        }
    }

    @Tag("long")
    @Test
    void folderOfManyKeys_isRevertedInOneRevision_andSoAfterARestart() {
        long good;
        Reverted done;
        try (Store store = open(StoreOptions.defaults())) {
            fill(store, 0, MANY, "good");
            good = store.revision();
            fill(store, 0, MANY / 2, "bad");
            store.sweep(
                    KeyRange.between(key(MANY / 2).bytes(), key(MANY * 3 / 4).bytes()), new Sweep.Delete());
            fill(store, MANY, MANY * 5 / 4, "junk");
            try (StoreWatch watch = store.core().watch(WatchQuery.of(FOLDER))) {
                long before = store.revision();

                done = store.revert(FOLDER, good);

                assertThat(done)
                        .isEqualTo(new Reverted(
                                before + 1, before + 1, MANY / 4, MANY / 2, MANY / 4, MANY / 4, LeftAlone.NONE));
                assertThat(store.revision()).isEqualTo(before + 1);
                try (PinnedBatch batch = watch.poll()) {
                    assertThat(batch.events()).hasSize(MANY).allMatch(event -> event.revision() == before + 1);
                }
            }
        }
        try (Store store = open(StoreOptions.defaults())) {
            assertThat(store.revision()).isEqualTo(done.revision());
            assertThat(store.statistics().keys()).isEqualTo(MANY);
            assertThat(store.foreseeRevert(FOLDER, good))
                    .isEqualTo(new Reverted(0, done.revision(), 0, 0, 0, MANY, LeftAlone.NONE));
        }
    }

    @Test
    void keyThatHadALease_isLeftAloneAndNamed() {
        try (Store store = open(StoreOptions.tiny())) {
            Lease lease = store.grant(Duration.ofHours(1));
            for (int i = 1; i <= 4; i++) {
                store.commit(Transaction.of(new Operation.Put(key(i), NewValue.of(new byte[1]), lease.id())));
            }
            store.put(key(5), new byte[1]);
            long then = store.revision();
            store.delete(key(1));
            store.put(key(2), new byte[1]);
            store.commit(Transaction.of(new Operation.Put(key(3), NewValue.of(new byte[2]), lease.id())));
            store.delete(key(5));

            Reverted foreseen = store.foreseeRevert(FOLDER, then);
            Reverted done = store.revert(FOLDER, then);

            assertThat(done)
                    .isEqualTo(new Reverted(
                            store.revision(), store.revision(), 1, 0, 0, 1, left(LeftKey.Reason.LEASED, 1, 2, 3)));
            assertThat(Told.reverted(foreseen.at(done.revision()))).isEqualTo(Told.reverted(done));
            assertThat(store.get(key(1))).isEmpty();
            assertThat(store.revoke(lease.id())).isEqualTo(2);
        }
    }

    @Test
    void endOfALease_isNotUndone() {
        try (Store store = open(StoreOptions.tiny())) {
            Lease lease = store.grant(Duration.ofHours(1));
            store.commit(Transaction.of(new Operation.Put(key(1), NewValue.of(new byte[1]), lease.id())));
            store.revoke(lease.id());

            assertThat(store.undo(store.revision()).leftKeys()).containsExactly(key(1));
            assertThat(store.get(key(1))).isEmpty();
        }
    }

    /// Where keys cannot be told, the first few are named, and all are counted.
    @Test
    void keysThatWerePurged_areLeftAlone() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 30, "old");
            long then = store.revision();
            store.sweep(FOLDER, new Sweep.Purge());
            fill(store, 0, 15, "new");

            Reverted done = store.revert(FOLDER, then);

            assertThat(done.unknown()).isEqualTo(30);
            assertThat(done.unknownKeys()).hasSize(10).startsWith(key(0));
            assertThat(store.statistics().keys()).isEqualTo(15);
        }
    }

    @Test
    void keysThatAreNewer_stay_whenAskedFor() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 2, "good");
            long then = store.revision();
            store.delete(key(0));
            fill(store, 1, 4, "later");
            List<Key> changing = new ArrayList<>();

            Reverted foreseen = store.foreseeRevert(new Revert(FOLDER, then, true, 0), changing::add);
            Reverted done = store.revert(new Revert(FOLDER, then, true, 0), "");

            assertThat(done).isEqualTo(new Reverted(store.revision(), store.revision(), 1, 1, 0, 2, LeftAlone.NONE));
            assertThat(Told.reverted(foreseen.at(done.revision()))).isEqualTo(Told.reverted(done));
            assertThat(changing).containsExactly(key(0), key(1));
            assertThat(contents(store, done.revision()))
                    .containsExactly(key(0) + "=good", key(1) + "=good", key(2) + "=later", key(3) + "=later");
        }
    }

    /// A colleague puts new keys into the folder while the caller still looks at the preview.
    @Test
    void folderThatHasChangedSinceItsPreview_isLeftAsItIs() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "good");
            Revert revert = Revert.to(FOLDER, store.revision());
            fill(store, 0, 3, "bad");
            long seen = store.foreseeRevert(revert, _ -> {}).revision();
            fill(store, 3, 50, "new work");

            assertThatThrownBy(() -> store.revert(revert.ifUnchangedSince(seen), ""))
                    .isInstanceOfSatisfying(
                            InvalidRequestException.class,
                            e -> assertThat(e.reason()).isEqualTo(InvalidRequestException.Reason.CONFLICT))
                    .hasMessageContaining("the key " + key(3) + " was changed at revision " + (seen + 1));

            assertThat(store.statistics().keys()).isEqualTo(50);
            assertThat(store.get(key(0)).orElseThrow().value().text()).isEqualTo("bad");
        }
    }

    @Test
    void revertAfterItsPreview_doesWhatThatHasShown_andOnlyOnce() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "good");
            Revert revert = Revert.to(FOLDER, store.revision());
            fill(store, 1, 5, "bad");
            Reverted foreseen = store.foreseeRevert(revert, _ -> {});
            Revert asSeen = revert.ifUnchangedSince(foreseen.revision());
            store.put(Key.of("elsewhere"), new byte[1]);

            Reverted done = store.revert(asSeen, "");

            assertThat(Told.reverted(foreseen.at(done.revision()))).isEqualTo(Told.reverted(done));
            assertThatThrownBy(() -> store.revert(asSeen, "")).isInstanceOf(InvalidRequestException.class);
        }
    }

    /// Otherwise a wrong number would be a condition that always holds.
    @Test
    void revertOfKeysUnchangedSinceTheFuture_isRefused() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "junk");
            Revert revert = Revert.to(FOLDER, 1).ifUnchangedSince(store.revision() + 1);
            assertThatThrownBy(() -> store.revert(revert, "")).isInstanceOf(RevisionException.class);
            assertThat(store.statistics().keys()).isEqualTo(3);
        }
    }

    /// Whoever undoes the revert afterwards must not hit what somebody else has done last.
    @Test
    void revertThatChangesNothing_namesNoRevision() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "good");
            long then = store.revision();
            store.put(Key.of("elsewhere"), new byte[1]);
            assertThat(store.revert(FOLDER, then)).isEqualTo(new Reverted(0, 0, 0, 0, 0, 3, LeftAlone.NONE));
        }
    }

    @Test
    void rangeThatChanges_isWorkedOutAgain() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "good");
            long then = store.revision();
            fill(store, 0, 3, "bad");
            try (RevertAttempt attempt = attempt(store, then, "")) {
                store.put(Key.of("elsewhere"), new byte[1]);
                fill(store, 2, 3, "worse");
                assertThat(attempt.commit(Note.NONE, NoteRow.Purpose.NONE)).isEmpty();
            }
            assertThat(store.get(key(0)).orElseThrow().value().text()).isEqualTo("bad");
            assertThat(store.revert(FOLDER, then).changed()).isEqualTo(3);
        }
    }

    /// Somebody writes in the folder while the first attempt reads the old values.
    @Test
    void secondAttempt_readsOnlyWhatIsNew() {
        AtomicInteger reads = new AtomicInteger();
        Queue<Runnable> meanwhile = new ArrayDeque<>();
        Disk counting = new DelegatingDisk(disk) {
            @Override
            protected DiskFile read(DiskFile file) {
                return new DelegatingFile(file) {
                    @Override
                    public int read(ByteBuffer target, long position) throws IOException {
                        if (name().startsWith("journal/")) {
                            reads.incrementAndGet();
                            Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
                        }
                        return super.read(target, position);
                    }
                };
            }
        };
        StorePorts ports = new StorePorts(counting, new SimClock(1000), new SimRandomness(7), false);
        try (Store store = Store.open(ports, StoreOptions.defaults())) {
            for (int i = 0; i < 100; i++) {
                store.put(key(i), new byte[5000]);
            }
            long then = store.revision();
            fill(store, 0, 100, "bad");
            reads.set(0);
            meanwhile.add(() -> fill(store, 0, 1, "worse"));

            assertThat(store.revert(FOLDER, then).changed()).isEqualTo(100);

            assertThat(meanwhile).isEmpty();
            assertThat(reads.get()).isBetween(100, 110);
        }
    }

    /// While others write, a revert is refused or it is exact: at its revision, the whole range is
    /// as it was.
    @Test
    @Tag("ci")
    void whileOthersWrite_theRangeIsExact_orNothingIsDone() {
        StorePorts ports = new StorePorts(disk, new SimClock(1000), new SimRandomness(7), true);
        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            fill(store, 0, 60, "good");
            long good = store.revision();
            List<String> then = contents(store, good);
            AtomicBoolean isOver = new AtomicBoolean();
            List<Thread> writers = IntStream.range(0, 3)
                    .mapToObj(seed -> Thread.ofVirtual().start(() -> {
                        Samples samples = new Samples(seed);
                        while (!isOver.get()) {
                            Key key = samples.oneIn(8) ? key(samples.below(90)) : Key.of("elsewhere");
                            store.put(key, samples.bytes(1 + samples.below(40)));
                        }
                    }))
                    .toList();
            for (int i = 0; i < 100; i++) {
                try {
                    Reverted done = store.revert(FOLDER, good);
                    if (done.keys() > 0) {
                        assertThat(contents(store, done.revision())).isEqualTo(then);
                    }
                } catch (ResourceExhaustedException e) {
                    assertThat(e).hasMessageContaining("nothing was done");
                }
            }
            isOver.set(true);
            writers.forEach(Threads::join);
            store.revert(FOLDER, good);
            assertThat(contents(store, store.revision())).isEqualTo(then);
        }
    }

    private static List<String> contents(Store store, long revision) {
        try (Snapshot snapshot = store.snapshot(View.at(revision));
                KeyCursor cursor = snapshot.range(FOLDER, Order.ASCENDING)) {
            List<String> found = new ArrayList<>();
            while (cursor.next()) {
                found.add(
                        cursor.current().key() + "=" + cursor.current().value().text());
            }
            return found;
        }
    }

    /// Other nodes may no longer have what lies before the horizon.
    @Test
    void revisionThatIsTrimmedMeanwhile_isNotRevertedTo() {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "good");
            long then = store.revision();
            fill(store, 0, 3, "bad");
            try (RevertAttempt attempt = attempt(store, then, "")) {
                store.trimTo(store.revision());
                assertThat(attempt.commit(Note.NONE, NoteRow.Purpose.NONE)).isEmpty();
            }
            assertThatThrownBy(() -> store.revert(FOLDER, then)).isInstanceOf(RevisionException.class);
        }
    }

    /// The old bytes are used again, so the memtable that has the new rows must keep them, until a
    /// table does.
    @Test
    void oldValues_areNotCopied_andTheirSegmentsAreKept() throws IOException {
        oldValuesAreKept();
    }

    void oldValuesAreKept() throws IOException {
        try (Store store = open(StoreOptions.tiny())) {
            byte[] large = new byte[60_000];
            store.put(key(1), large);
            long then = store.revision();
            store.put(key(1), new byte[1]);
            store.parts.settle();
            Set<Integer> segments = StoredValue.of(
                            store.get(key(1), View.at(then)).orElseThrow())
                    .segments(new TransactionBudget(() -> {}));
            assertThat(segments).noneMatch(store.parts.pins()::isPinned);
            long before = store.statistics().journalBytes();

            store.revert(FOLDER, then);

            assertThat(store.statistics().journalBytes() - before).isLessThan(10_000);
            assertThat(segments).allMatch(store.parts.pins()::isPinned);
            assertThat(store.get(key(1)).orElseThrow().value().bytes()).isEqualTo(large);
        }
    }

    /// The memtable is sealed between the chunks of a long draft, and the next start needs all of
    /// them.
    @Test
    void longDraft_isThereAfterAKill() {
        longDraftIsReplayed();
    }

    void longDraftIsReplayed() {
        SimDisk left;
        try (Store store = open(StoreOptions.tiny())) {
            for (int i = 0; i < 2000; i += 100) {
                fill(store, i, i + 100, "junk");
            }
            assertThat(store.revert(FOLDER, 1).deleted()).isEqualTo(2000);
            left = disk.crash(CrashChoice.keepAll());
        }
        try (Store store = Store.open(StoreWorkload.ports(left), StoreOptions.tiny())) {
            assertThat(store.statistics().keys()).isZero();
        }
    }

    /// A start needs the chunks of a draft until its entry has been applied, and those of a draft
    /// that was given up no longer.
    @Test
    void draftThatIsGivenUp_holdsNothingBack() throws IOException {
        try (Store store = open(StoreOptions.tiny())) {
            fill(store, 0, 3, "junk");
            EntryLog log = store.parts.log();
            Position before;
            try (RevertAttempt attempt = attempt(store, 1, "")) {
                before = log.journal().durable();
                store.trimTo(store.revision());
                store.put(Key.of("elsewhere"), new byte[1]);
                assertThat(attempt.commit(Note.NONE, NoteRow.Purpose.NONE)).isEmpty();
            }
            store.parts.settle();
            assertThat(log.applied()).isGreaterThan(before);
        }
    }

    /// Somebody may wait for it no more, or be gone.
    @Test
    void revertOnAnInterruptedThread_endsAtOnce_andChangesNothing() {
        try (Store store = open(SmallStore.OPTIONS)) {
            store.put(key(1), new byte[1]);
            long then = store.revision();
            store.delete(key(1));
            List<ThrowingCallable> calls = List.of(
                    () -> store.revert(FOLDER, then),
                    () -> store.foreseeRevert(FOLDER, then),
                    () -> store.undo(then + 1));
            for (ThrowingCallable call : calls) {
                Thread.currentThread().interrupt();
                assertThatThrownBy(call).isInstanceOf(CancellationException.class);
                assertThat(Thread.interrupted()).isTrue();
            }
            assertThat(store.revision()).isEqualTo(then + 1);
        }
    }
}
