package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.Operation;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Transaction;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.TypedStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a watch reports, and how its waits end.
abstract class WatchContract extends HistoryContract {
    /// Reads until a revision is reported, and returns each event with the version before it.
    private static List<String> eventsUpTo(long revision, Watch watch) {
        List<String> events = new ArrayList<>();
        while (watch.revision() < revision) {
            WatchBatch batch = watch.next(HANG);
            assertThat(watch.revision()).isEqualTo(batch.revision());
            for (WatchEvent event : batch.events()) {
                String now = switch (event) {
                    case WatchEvent.Put put -> shown(put.now());
                    case WatchEvent.Deleted deleted -> "no " + name(deleted.key());
                };
                events.add(now
                        + event.previous().map(was -> " after " + shown(was)).orElse(""));
            }
        }
        return events;
    }

    @Test
    void watch_goesOnAfterItsPosition_butNotAfterThatOfAnotherStore() {
        String prefix = prefix();
        WatchQuery query = WatchQuery.prefix(prefix);
        String position;
        try (Watch watch = store().watch(query)) {
            assertThat(eventsUpTo(store().put(prefix + "a", "1").revision(), watch))
                    .containsExactly("a=1");
            position = watch.position();
        }
        long second = store().put(prefix + "a", "2").revision();
        String foreign = position.replaceFirst("@.{36}", "@" + new UUID(1, 2));

        try (Watch watch = store().watch(query.after(position))) {
            assertThat(eventsUpTo(second, watch)).containsExactly("a=2");
        }
        assertFails(Kind.FORGOTTEN, () -> store().watch(query.after(foreign)).close());
        assertFails(Kind.INVALID, () -> store().watch(query.after("7")).close());
    }

    @Test
    void watch_reportsWhatFollowsItsCall_withARevisionInOneBatch() {
        String prefix = filled("before");
        try (Watch watch = store().watch(WatchQuery.prefix(prefix))) {
            store().put(prefix() + "beside", "");
            long revision = store().commit(
                            Transaction.of(Operation.put(prefix + "z", "1"), Operation.delete(prefix + "before")))
                    .revision();

            assertThat(watch.next(HANG).events())
                    .extracting(event -> name(event.key()), WatchEvent::revision, WatchEvent::previous)
                    .containsExactly(
                            tuple("z", revision, Optional.empty()), tuple("before", revision, Optional.empty()));
            assertThat(watch.revision()).isEqualTo(revision);
        }
    }

    @Test
    void watchFromThePast_goesOnWithoutAGap_andObeysItsOptions() {
        String prefix = filled("a");
        WatchQuery all = WatchQuery.prefix(prefix).from(store().revision());
        store().put(prefix + "a", "2");
        store().delete(prefix + "a");
        long deleted = store().revision();

        try (Watch previous = store().watch(all.withPrevious());
                Watch puts = store().watch(all.withoutDeletes());
                Watch deletes = store().watch(all.withoutPuts());
                Watch future = store().watch(all.from(deleted + 2))) {
            store().put(prefix + "b", "3");
            long last = store().put(prefix + "b", "4").revision();

            assertThat(eventsUpTo(last, previous))
                    .containsExactly("a=1", "a=2 after a=1", "no a after a=2", "b=3", "b=4 after b=3");
            assertThat(eventsUpTo(last, puts)).containsExactly("a=1", "a=2", "b=3", "b=4");
            assertThat(eventsUpTo(deleted, deletes)).containsExactly("no a");
            assertThat(eventsUpTo(last, future)).containsExactly("b=4");
        }
    }

    @Test
    void watchFromTheFuture_hasComeAsFarAsTheStore() {
        String prefix = filled("a");
        long now = store().revision();
        try (Watch watch = store().watch(WatchQuery.prefix(prefix).from(now + 1_000_000))) {
            assertThat(watch.revision()).isEqualTo(now);
            assertThat(watch.next(Duration.ZERO)).isEqualTo(new WatchBatch(List.of(), now));
        }
    }

    @Test
    void watchThatHasFailed_keepsThrowing_untilItIsClosed(@TempDir Path directory) throws IOException {
        Watch watch;
        try (TypedStore other = openAnother(directory)) {
            watch = other.watch(WatchQuery.prefix(prefix()));
        }
        assertFails(Kind.CLOSED, () -> watch.next(HANG));
        assertFails(Kind.CLOSED, watch::hasNext);
        watch.close();
        assertThat(watch.hasNext()).isFalse();
    }

    @Test
    void waitThatTimesOut_returnsNoEvents_andLosesNone() throws Exception {
        String prefix = prefix();
        Duration timeout = Duration.ofMillis(50);
        try (Watch watch = store().watch(WatchQuery.key(prefix + "a"))) {
            assertThat(watch.next(Duration.ZERO).events()).isEmpty();
            store().put(prefix + "another", "");
            long began = System.nanoTime();
            assertThat(watch.next(timeout).events()).isEmpty();
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(timeout);

            var waiting = new FutureTask<>(() -> watch.next(HANG));
            startAndAwaitItsWait(waiting);
            long revision = store().put(prefix + "a", "1").revision();

            assertThat(waiting.get().events()).map(WatchEvent::revision).containsExactly(revision);
        }
    }

    @Test
    void batchThatHasNextHasFound_isReturnedByATimedWait() {
        String prefix = filled("a");
        long revision = store().revision();
        try (Watch watch = store().watch(WatchQuery.prefix(prefix).from(revision))) {
            assertThat(watch.hasNext()).isTrue();
            assertThat(watch.revision()).isLessThan(revision);
            assertThat(eventsUpTo(revision, watch)).containsExactly("a=1");
        }
    }

    @Test
    void closeDuringAWait_endsALoop_andFailsATimedWait() throws Exception {
        Watch looped = store().watch(WatchQuery.prefix(prefix()));
        Watch timed = store().watch(WatchQuery.prefix(prefix()));
        List<WatchEvent> events = new CopyOnWriteArrayList<>();
        var loop = new FutureTask<>(() -> looped.forEachRemaining(batch -> events.addAll(batch.events())), true);
        var wait = new FutureTask<>(() -> assertFails(Kind.CLOSED, () -> timed.next(HANG)), true);
        startAndAwaitItsWait(loop);
        startAndAwaitItsWait(wait);

        looped.close();
        timed.close();

        assertThat(List.of(loop.get(), wait.get())).containsOnly(true);
        assertThat(events).isEmpty();
        assertThat(timed.hasNext()).isFalse();
        assertThatThrownBy(timed::next).isInstanceOf(NoSuchElementException.class);
        assertFails(Kind.CLOSED, () -> looped.next(Duration.ZERO));
    }

    @Test
    void interrupt_endsTheWaitOfAWatch_andStaysSet() throws Exception {
        try (Watch watch = store().watch(WatchQuery.prefix(prefix()))) {
            var waiting = new FutureTask<>(() -> {
                assertFails(Kind.CLOSED, () -> watch.next(HANG));
                return Thread.interrupted();
            });

            startAndAwaitItsWait(waiting).interrupt();

            assertThat(waiting.get()).isTrue();
        }
    }
}
