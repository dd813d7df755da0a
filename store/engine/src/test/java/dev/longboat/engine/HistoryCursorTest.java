package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.SearchBudget;
import dev.longboat.testkit.SimDisk;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What has happened to the keys of a range, and when it last changed. [StoreModelTest] compares
/// this with the histories of the keys, after random transactions and merges.
final class HistoryCursorTest {
    private final SimDisk disk = new SimDisk();
    private final Store store = SmallStore.open(disk);

    /// The first put is revision 2.
    @BeforeEach
    void write() {
        store.put("a", "one");
        store.put("b", "one");
        store.put("a", "two");
        store.delete("b");
        store.put("c", "one");
        store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("c")))));
    }

    @AfterEach
    void close() {
        store.close();
        disk.requireAllClosed();
    }

    private static List<String> told(Snapshot snapshot, KeyRange range, long after) {
        List<String> told = new ArrayList<>();
        try (EventCursor events = snapshot.events(range, after)) {
            while (events.next()) {
                told.add(told(events.current()));
            }
        }
        return told;
    }

    private static String told(KeyEvent event) {
        String what = event instanceof KeyEvent.Put(var pair) ? pair.value().text() : "ended";
        return event.key() + "@" + event.revision() + " " + what;
    }

    @Test
    void events_comeKeyByKey_newestFirst_withoutWhatWasPurged() {
        try (Snapshot now = store.snapshot()) {
            assertThat(told(now, KeyRange.all(), 0)).containsExactly("a@4 two", "a@2 one", "b@5 ended", "b@3 one");
            assertThat(told(now, KeyRange.all(), 3)).containsExactly("a@4 two", "b@5 ended");
            assertThat(told(now, KeyRange.all(), 5)).isEmpty();
            assertThat(told(now, KeyRange.prefix("b"), 2)).containsExactly("b@5 ended", "b@3 one");
        }
        try (Snapshot then = store.snapshot(View.at(4))) {
            assertThat(told(then, KeyRange.all(), 2)).containsExactly("a@4 two", "b@3 one");
        }
    }

    @Test
    void skippedKey_tellsNoMore() {
        try (Snapshot now = store.snapshot();
                EventCursor events = now.events(KeyRange.all(), 0)) {
            assertThat(events.next()).isTrue();
            events.skipKey();
            assertThat(events.next()).isTrue();
            assertThat(told(events.current())).isEqualTo("b@5 ended");
            events.skipKey();
            assertThat(events.next()).isFalse();
            assertThat(events.next()).isFalse();
            assertThatThrownBy(events::current).isInstanceOf(IllegalStateException.class);
        }
    }

    /// It looks at one key all the same, of which a purge has left nothing.
    @Test
    void cursorWithoutBudget_stops_andSaysWhereToGoOn() {
        store.put("d", "one");
        KeyRange range = KeyRange.between("c", "e");
        try (Snapshot now = store.snapshot();
                EventCursor events = now.events(range, 0, new SearchBudget(0))) {
            assertThat(events.next()).isFalse();
            assertThat(events.stoppedAt()).contains(Key.of("d"));
            assertThat(events.next()).isFalse();
            assertThat(told(now, range, 0)).containsExactly("d@8 one");
        }
    }

    @Test
    void lastChange_isThatOfTheNewestEvent() {
        try (Snapshot now = store.snapshot();
                Snapshot then = store.snapshot(View.at(4))) {
            assertThat(now.lastChange(KeyRange.all())).hasValue(5);
            assertThat(now.lastChange(KeyRange.prefix("a"))).hasValue(4);
            assertThat(now.lastChange(KeyRange.prefix("c"))).isEmpty();
            assertThat(then.lastChange(KeyRange.all())).hasValue(4);
            assertThat(then.lastChange(KeyRange.prefix("b"))).hasValue(3);
        }
    }

    @Test
    void cursor_outlivesItsSnapshot_untilItIsClosed() {
        Snapshot now = store.snapshot();
        EventCursor events = now.events(KeyRange.all(), 0);
        now.close();
        assertThat(events.next()).isTrue();
        events.close();
        events.close();
        assertThatThrownBy(events::next).isInstanceOf(StoreClosedException.class);
        assertThatThrownBy(() -> now.events(KeyRange.all(), 0)).isInstanceOf(StoreClosedException.class);
    }
}
