package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.web.WebThreads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows changes as a browser does, which is cut off and comes back.
@Tag("ci")
final class WatchCallTest {
    private final OpenConsole console;
    private final Caller page;

    WatchCallTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.defaults().withMemoryBytes(32 << 20));
        page = console.anybody();
    }

    @BeforeEach
    void fill() {
        console.store.put("a", "1");
        console.store.commit(Transaction.of(Operation.put("a", "2"), Operation.put("b", "3"), Operation.put("c", "4")));
        console.store.delete("a");
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void streamThatIsCutAfterAnyEvent_goesOnWithTheNext() throws Exception {
        for (int cut = 1; cut < 5; cut++) {
            List<Event> events = new ArrayList<>(page.follow("/watch", cut, "from_revision", 2));
            Caller again = page.with("last-event-id", events.getLast().id());
            events.addAll(again.follow("/watch", 5 - cut, "from_revision", 2));
            assertThat(events).extracting(event -> event.text("value")).containsExactly("1", "2", "3", "4", "");
            assertThat(events).extracting(Event::place).containsExactly("2", "3.1", "3.2", "3", "4");
        }
    }

    @Test
    void streamThatIsCutWithinARevision_missesNothing_whenAToldKeyHasBeenPurged() throws Exception {
        Event first = page.follow("/watch", 1, "from_revision", 3).getFirst();
        console.store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("a")))));

        assertThat(page.with("last-event-id", first.id()).follow("/watch", 2))
                .extracting(event -> event.text("value"))
                .containsExactly("3", "4");
    }

    @Test
    void streamThatIsCutWithinARevision_missesNothing_whenAToldVersionIsForgotten(@TempDir Path directory)
            throws Exception {
        try (OpenConsole small = withQuota(directory)) {
            long revision = small.store
                    .commit(Transaction.of(Operation.put("a", "1"), Operation.put("b", "2"), Operation.put("c", "3")))
                    .revision();
            Event second = small.anybody()
                    .follow("/watch", 2, "from_revision", revision)
                    .getLast();
            small.store.put("a", "4");

            Caller again = small.anybody().with("last-event-id", second.id());
            assertThatThrownBy(() -> again.follow("/watch", 3)).hasMessageContaining("forgotten");
            assertThat(again.follow("/watch", 3, "skip_forgotten", true))
                    .extracting(event -> event.text("value"))
                    .containsExactly("2", "3", "4");
        }
    }

    @Test
    void streamThatIsCutBeforeItsFirstEvent_goesOnWhereItBegan() throws Exception {
        EventSink quiet = new EventSink(1, () -> {});
        assertThat(page.follow(quiet, "/watch")).isEmpty();
        console.store.put("new", "5");

        assertThat(page.with("last-event-id", quiet.lastId()).follow("/watch", 1))
                .extracting(event -> event.text("value"))
                .containsExactly("5");
    }

    @Test
    void quietStream_goesOn_afterTheRevisionsOfOtherKeysAreTrimmed() throws Exception {
        EventSink quiet = new EventSink(1, () -> console.store.put("other", "1"));
        assertThat(page.follow(quiet, "/watch", "key", "quiet")).isEmpty();
        console.store.trimTo(console.store.revision() - 1);
        console.store.put("quiet", "5");

        assertThat(page.with("last-event-id", quiet.lastId()).follow("/watch", 1, "key", "quiet"))
                .extracting(event -> event.text("value"))
                .containsExactly("5");
    }

    @Test
    void watchOfThePast_leavesTheThreadsForShortReadsToOthers() throws Exception {
        IntStream.range(0, 50)
                .forEach(i -> console.store.put(i + "long".repeat(15_000), "pushes others out of memory"));
        AtomicInteger shortTurns = new AtomicInteger();
        Executor reading = work -> {
            shortTurns.incrementAndGet();
            work.run();
        };
        WebThreads threads = new WebThreads(Runnable::run, reading, Runnable::run, Runnable::run);
        Caller historian = new Caller(console, page.connectionBudget(), page.headers(), threads);

        assertThat(historian.follow("/watch", 1, "from_revision", 2)).hasSize(1);
        assertThat(shortTurns).describedAs("the turn that checks the request").hasValue(1);
    }

    @Test
    void watcherWithinARevision_isLetGo_whenTheStoreNeedsItsFiles(@TempDir Path directory) throws Exception {
        try (OpenConsole small = withQuota(directory)) {
            List<Key> keys =
                    IntStream.range(0, 30).mapToObj(i -> Key.of("r" + i)).toList();
            Operation[] puts = keys.stream()
                    .map(key -> new Operation.Put(key, NewValue.of(new byte[1 << 20])))
                    .toArray(Operation[]::new);
            long revision = small.store.commit(Transaction.of(puts)).revision();
            AtomicInteger pauses = new AtomicInteger();
            EventSink slow = new EventSink(30, () -> {
                if (pauses.incrementAndGet() == 2) {
                    fillAndDelete(small.store, keys);
                }
            });

            assertThat(small.anybody().follow(slow, "/watch", "from_revision", revision, "prefix", "r"))
                    .hasSizeLessThan(5);
        }
    }

    @Test
    void watcherWhoTakesItsLinesSlowly_isLetGo_whenTheStoreNeedsItsFiles(@TempDir Path directory) throws Exception {
        try (OpenConsole small = withQuota(directory)) {
            List<Key> keys =
                    IntStream.range(0, 30).mapToObj(i -> Key.of("r" + i)).toList();
            keys.forEach(key -> small.store.put(key, new byte[1 << 20]));
            long first = small.store.revision() + 1;
            IntStream.range(0, 10).forEach(i -> small.store.put("w" + i, "short"));
            EventSink slow = new EventSink(10, () -> {});
            slow.whenSent(() -> {
                if (slow.events().size() == 1) {
                    fillAndDelete(small.store, keys);
                }
            });

            assertThat(small.anybody().follow(slow, "/watch", "from_revision", first, "prefix", "w"))
                    .hasSize(1);
        }
    }

    @Test
    void watcherWhoWaitsForATurn_isLetGo_whenTheStoreNeedsItsFiles(@TempDir Path directory) {
        try (OpenConsole small = withQuota(directory)) {
            List<Key> keys =
                    IntStream.range(0, 30).mapToObj(i -> Key.of("r" + i)).toList();
            Operation[] puts = keys.stream()
                    .map(key -> new Operation.Put(key, NewValue.of(new byte[1 << 20])))
                    .toArray(Operation[]::new);
            long revision = small.store.commit(Transaction.of(puts)).revision();
            EventSink sink = new EventSink(30, () -> {});
            Executor busy = work -> {
                if (sink.events().isEmpty()) {
                    work.run();
                } else {
                    fillAndDelete(small.store, keys);
                }
            };
            Caller usual = small.anybody();
            Caller waiting = new Caller(
                    small, usual.connectionBudget(), usual.headers(), new WebThreads(busy, busy, busy, busy));

            assertThatThrownBy(() -> waiting.follow(sink, "/watch", "from_revision", revision, "prefix", "r"))
                    .isInstanceOf(InterruptedException.class);
        }
    }

    private static OpenConsole withQuota(Path directory) {
        StoreOptions options = StoreOptions.defaults().withMemoryBytes(32 << 20).toBuilder()
                .retention(Retention.newest())
                .segmentBytes(10 << 20)
                .quotaBytes(48 << 20)
                .build();
        return new OpenConsole(directory.resolve("small"), options);
    }

    /// Fills the store, deletes the keys, and waits until a merge has dropped them.
    private static void fillAndDelete(Store store, List<Key> keys) {
        assertThatThrownBy(() -> IntStream.range(0, 50).forEach(i -> store.put(Key.of("f" + i), new byte[1 << 20])))
                .isInstanceOf(ResourceExhaustedException.class);
        try (Snapshot likeTheWatch = store.snapshot()) {
            keys.forEach(store::delete);
            await().until(likeTheWatch::isInTheWay);
        }
    }

    @Test
    void event_tellsWhatTheKeyWasBefore() throws Exception {
        Event deleted = page.follow("/watch", 1, "from_revision", 4, "key", "a").getFirst();
        assertThat(deleted.text("deleted")).isEqualTo("true");
        assertThat(deleted.document().at("/previous/value").asString()).isEqualTo("2");
    }

    /// The revisions between a backup and its restore are lost.
    @Test
    void newestRevisions_areToldAsFarAsTheyAreKnown(@TempDir Path directory) throws Exception {
        assertThat(page.follow("/watch", 1, "recent", 1))
                .extracting(event -> event.text("deleted"))
                .containsExactly("true");
        assertThat(page.follow("/watch", 5, "recent", 50)).hasSize(5);
        backUp(directory.resolve("backup"));
        StoreRestore.restore(directory.resolve("backup"), directory.resolve("data"));
        try (OpenConsole restored = new OpenConsole(directory, StoreOptions.tiny())) {
            EventSink sink = new EventSink(1, () -> restored.store.put("new", "5"));
            assertThat(restored.anybody().follow(sink, "/watch", "recent", 50))
                    .extracting(event -> event.text("value"))
                    .containsExactly("5");
        }
    }

    @Test
    void streamThatIsCutWithinARevision_isRefused_whenARestoreHasLostIt(@TempDir Path directory) throws Exception {
        backUp(directory.resolve("backup"));
        long lost = console.store
                .commit(Transaction.of(Operation.put("x", "1"), Operation.put("y", "2")))
                .revision();
        Event told = page.follow("/watch", 1, "from_revision", lost).getFirst();
        StoreRestore.restore(directory.resolve("backup"), directory.resolve("data"));

        try (OpenConsole restored = new OpenConsole(directory, StoreOptions.tiny())) {
            restored.store.put("new", "5");
            Caller again = restored.anybody().with("last-event-id", told.id());

            assertThatThrownBy(() -> again.follow("/watch", 1))
                    .isInstanceOf(RevisionException.class)
                    .hasMessageContaining("lost");
        }
    }

    @Test
    void idThatThisStoreNeverGave_isRefused() {
        long newest = console.store.put("x", "1").revision();
        Caller again = console.anybody().with("last-event-id", String.valueOf(newest + 1));

        assertThatThrownBy(() -> again.follow("/watch", 0))
                .isInstanceOf(RevisionException.class)
                .hasMessageContaining("future");
    }

    @Test
    void idOfAnotherForm_isRefused() {
        for (String id : List.of("-1", "1.0.0", "1.-1.0", "1.1", String.valueOf(Long.MAX_VALUE))) {
            assertThatThrownBy(() -> console.anybody().with("last-event-id", id).follow("/watch", 0))
                    .hasMessageContaining("is not the id of an event");
        }
    }

    @Test
    void streamFromAFutureRevision_goesOnByItsFirstId() throws Exception {
        long newest = console.store.put("x", "1").revision();
        Caller again = console.anybody().with("last-event-id", String.valueOf(newest + 9));

        assertThat(again.follow("/watch", 0, "from_revision", newest + 10)).isEmpty();
    }

    private void backUp(Path directory) throws Exception {
        try (BackupDirectory backup = BackupDirectory.open(directory);
                BackupSource source = new BackupSource(console.store.core().image(), backup.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                backup.accept(part.get());
            }
        }
    }

    @Test
    void streamWithoutABeginning_tellsOnlyWhatIsNew() throws Exception {
        EventSink sink = new EventSink(1, () -> console.store.put("new", "5"));
        assertThat(page.follow(sink, "/watch"))
                .extracting(event -> event.text("value"))
                .containsExactly("5");
    }

    /// A revision can have a hundred thousand keys. They are counted, and become lines a few at a
    /// time, whenever the client has taken the ones before.
    @Test
    void revisionOfManyKeys_isToldInParts() throws Exception {
        Operation[] puts = IntStream.range(0, 1000)
                .mapToObj(i -> Operation.put("many/" + i, "v"))
                .toArray(Operation[]::new);
        long revision = console.store.commit(Transaction.of(puts)).revision();
        List<Long> held = new ArrayList<>();
        EventSink sink = new EventSink(1000, () -> held.add(console.budget.bytesOfConnections()));
        assertThat(page.follow(sink, "/watch", "from_revision", revision)).hasSize(1000);
        assertThat(held).hasSizeGreaterThan(1);
        assertThat(held.getLast()).isGreaterThan(500_000);
        assertThat(console.budget.bytesOfConnections()).isZero();
    }

    @Test
    void streamForWhoseEventsThereIsNoRoom_isRefused() {
        console.budget.open().take(console.budget.bytesMax());
        assertThatThrownBy(() -> page.follow("/watch", 1)).isInstanceOf(RefusedException.class);
    }

    /// Otherwise a hundred streams that begin together would each hold a large revision.
    @Test
    void streamWhoseRoomIsTakenWhileItWaits_isRefused() {
        Caller late = page.waitingFor(2, () -> console.budget.open().take(console.budget.bytesMax()));
        assertThatThrownBy(() -> late.follow("/watch", 1, "from_revision", 2)).isInstanceOf(RefusedException.class);
    }

    @Test
    void slowWatcherOfALargeRevision_leavesRoomForOthers() throws Exception {
        Operation[] puts = IntStream.range(0, 3000)
                .mapToObj(i -> Operation.put("many/" + i, "v" + i))
                .toArray(Operation[]::new);
        long revision = console.store.commit(Transaction.of(puts)).revision();
        console.budget.open().take(console.budget.bytesMax() - 900_000);
        EventSink slow = new EventSink(
                3000,
                () -> assertThat(console.anybody().connectionBudget().room()).isGreaterThan(64 << 10));
        assertThat(page.follow(slow, "/watch", "from_revision", revision))
                .extracting(event -> event.place() + " " + event.text("value"))
                .isEqualTo(IntStream.range(0, 3000)
                        .mapToObj(i -> revision + (i < 2999 ? "." + (i + 1) : "") + " v" + i)
                        .toList());
    }

    @Test
    void idOfAnotherStore_isRefused_althoughThisOneHasItsRevision(@TempDir Path directory) throws Exception {
        Event told = page.follow("/watch", 1, "from_revision", 2).getFirst();
        try (OpenConsole other = new OpenConsole(directory, StoreOptions.tiny())) {
            IntStream.range(0, 5).forEach(i -> other.store.put("a", "other"));
            Caller again = other.anybody().with("last-event-id", told.id().replaceFirst("@.{8}", "@00000000"));

            assertThatThrownBy(() -> again.follow("/watch", 1)).hasMessageContaining("this is the store");
        }
    }

    @Test
    void trimmedChange_endsTheStream_unlessThatSkipsIt() throws Exception {
        console.store.put("b", "5");
        console.store.commit(Transaction.of(new Operation.Trim(KeyRange.only(Key.of("b")), 1)));

        assertThatThrownBy(() -> page.follow("/watch", 1, "key", "b", "from_revision", 2))
                .hasMessageContaining("forgotten");
        assertThat(page.follow("/watch", 1, "key", "b", "from_revision", 2, "skip_forgotten", true))
                .extracting(Event::place)
                .containsExactly("5");
    }

    @Test
    void emptyId_countsAsNone() throws Exception {
        assertThat(page.with("last-event-id", "").follow("/watch", 1, "from_revision", 2))
                .extracting(Event::place)
                .containsExactly("2");
    }

    @Test
    void toldKeysThatArePurged_areNotTakenForOthersWithTheSameBytesInARow() throws Exception {
        List<String> keys = List.of("x\0", "y", "x", "\0y", "z");
        Operation[] puts = keys.stream().map(key -> Operation.put(key, "v")).toArray(Operation[]::new);
        long revision = console.store.commit(Transaction.of(puts)).revision();
        Event second = page.follow("/watch", 2, "from_revision", revision).getLast();
        for (String told : keys.subList(0, 2)) {
            console.store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of(told)))));
        }

        assertThat(page.with("last-event-id", second.id()).follow("/watch", 1))
                .extracting(event -> event.text("key"))
                .containsExactly("x");
    }
}
