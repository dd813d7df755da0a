package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a reader which pauses while others write keeps no rows on the heap. The memtables
/// that it holds have been flushed, and it reads their tables instead (E19). It sees the same as
/// without the flushes (E8).
final class HeldMemtablesTest {
    private static final int READERS = 60;
    private static final int KEYS = 40;

    private final SimDisk disk = new SimDisk();
    private final Samples samples = new Samples(16);
    private final Store store = Store.open(
            new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false),
            StoreOptions.tiny());

    @Test
    @Tag("ci")
    void readersThatStandStill_keepNoRowsOnTheHeap() {
        List<ReadState> held = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            write(30);
            held.add(store.parts.reads().begin(View.NEWEST));
        }
        write(30);
        assertThat(held)
                .allSatisfy(
                        reader -> assertThat(reader.set().active().place()).isInstanceOf(Memtable.Place.Flushed.class));
        held.forEach(reader -> store.parts.state().release(reader.set()));
        store.close();
        disk.requireAllClosed();
    }

    /// Some readers pause at the beginning of a range and some in the middle, in either direction.
    @Test
    void readersThatStoodStill_goOnWithWhatTheyBeganWith() {
        List<Reader> readers = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            write(samples.below(30));
            readers.add(new Reader(i % 2 == 0 ? Order.ASCENDING : Order.DESCENDING, samples.below(KEYS)));
        }
        write(60);
        readers.forEach(Reader::finish);
        store.close();
        disk.requireAllClosed();
    }

    private void write(int times) {
        for (int i = 0; i < times; i++) {
            Key key = key(samples.below(KEYS));
            if (samples.oneIn(5)) {
                store.delete(key);
            } else {
                store.put(key, samples.bytes(samples.below(100)));
            }
        }
    }

    private static Key key(int number) {
        return Key.of("key%02d".formatted(number));
    }

    /// A reader that reads the first keys of a range, and then pauses.
    private final class Reader {
        private final TreeMap<Key, String> expected = SmallStore.contents(store);
        private final TreeMap<Key, String> found = new TreeMap<>();
        private final Snapshot snapshot = store.snapshot();
        private final KeyCursor cursor;

        Reader(Order order, int steps) {
            cursor = snapshot.keys(KeyRange.all(), order);
            for (int i = 0; i < steps && cursor.next(); i++) {
                look();
            }
        }

        private void look() {
            found.put(cursor.current().key(), Told.version(cursor.current()));
        }

        void finish() {
            while (found.size() < expected.size() && cursor.next()) {
                look();
            }
            assertThat(found).isEqualTo(expected);
            for (int i = 0; i < KEYS; i++) {
                assertThat(snapshot.get(key(i)).map(Told::version).orElse("absent"))
                        .isEqualTo(expected.getOrDefault(key(i), "absent"));
            }
            cursor.close();
            snapshot.close();
        }
    }
}
