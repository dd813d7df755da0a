package dev.longboat.engine.internal.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.table.Interest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A memtable answers like a sorted map of its rows, while its arrays grow.
final class MemtableModelTest {
    private record Place(byte[] key, long revision) {}

    private final Memtable memtable = new Memtable(new SegmentPins().pin());
    private final NavigableMap<Place, byte[]> model =
            new TreeMap<>(Comparator.comparing(Place::key, Arrays::compareUnsigned)
                    .thenComparing(Place::revision, Comparator.reverseOrder()));

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anyKeys_areFoundAndWalkedLikeTheModel(int seed) throws IOException {
        Random random = new Random(seed);
        int revisions = 2000;
        for (int revision = 1; revision <= revisions; revision++) {
            // Some rows come in order, as those of a sorted load do.
            byte[] key = revision % 200 < 50 ? numbered(revision) : key(random);
            Change put = put(revision, random.nextInt(revision % 997 == 0 ? 3 << 20 : 200));
            memtable.add(key, put);
            model.put(new Place(key, revision), RowCodec.encode(put));
            // The order catches up with one row, with a few, and with hundreds.
            if (random.nextInt(revision < revisions / 2 ? 4 : 400) == 0) {
                try (MemtableCursor rows = memtable.cursor()) {
                    Place place = new Place(key(random), revision);
                    rows.seek(place.key(), place.revision());
                    assertAt(rows, model.ceilingEntry(place));
                }
            }
        }

        assertThat(memtable.count()).isEqualTo(model.size());
        try (MemtableCursor rows = memtable.cursor()) {
            rows.seekFirst();
            for (Map.Entry<Place, byte[]> expected : model.entrySet()) {
                assertAt(rows, expected);
                rows.next();
            }
            assertAt(rows, null);
            rows.seekLast();
            assertAt(rows, model.lastEntry());
            for (int i = 0; i < 1000; i++) {
                Place place = new Place(key(random), random.nextInt(2 * revisions));
                Place first = model.ceilingKey(place);
                assertThat(find(place.key(), place.revision())
                                .map(change -> change.at().revision())
                                .orElse(0L))
                        .isEqualTo(first != null && Arrays.equals(first.key(), place.key()) ? first.revision() : 0);
                rows.seekBefore(place.key(), place.revision());
                assertAt(rows, model.lowerEntry(place));
                rows.seek(place.key(), place.revision());
                assertAt(rows, model.ceilingEntry(place));
            }
        }
    }

    @Test
    void rowThatComesTwice_isKeptOnce() throws IOException {
        memtable.add(numbered(2), put(1, 1));
        memtable.add(numbered(1), put(1, 2));
        memtable.add(numbered(2), put(1, 3));
        memtable.add(numbered(2), put(1, 4));

        assertThat(memtable.count()).isEqualTo(2);
        assertThat(find(numbered(2), 1).map(RowCodec::encode)).contains(RowCodec.encode(put(1, 1)));
    }

    @Test
    void everyVersionOfABusyKey_isFound_beforeAndAfterTheRowsAreInOrder() throws IOException {
        for (int revision = 2; revision <= 300; revision++) {
            memtable.add(numbered(1), put(revision, 1));
        }

        for (long revision = 300; revision >= 2; revision--) {
            assertThat(find(numbered(1), revision).map(RowCodec::encode)).contains(RowCodec.encode(put(revision, 1)));
        }
        assertThat(find(numbered(1), 1)).isEmpty();
    }

    @Test
    void manyRows_areEstimatedWithinATenth() throws IOException {
        for (int i = 0; i < 20_000; i++) {
            memtable.add(numbered(i), put(i + 1, 0));
        }

        assertThat(memtable.count(numbered(5000), numbered(15_000), Interest.ALL))
                .isBetween(9000L, 11_000L);
        assertThat(memtable.count(numbered(10), numbered(110), Interest.ALL)).isEqualTo(100);
    }

    @Test
    void keysWhoseHashesCollide_makeTheHashTableGiveUp_andNeverAnswerWrongly() {
        RowArena arena = new RowArena();
        NewestRows newest = new NewestRows(arena);
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i <= NewestRows.PROBES_MAX; i++) {
            for (int known = 0; known < i; known++) {
                assertThat(newest.get(numbered(known), 7)).isEqualTo(numbers.get(known));
            }
            numbers.add(arena.publish(arena.write(numbered(i), put(1, 0)), RowArena.NONE));
            newest.put(numbered(i), 7, numbers.getLast());
        }

        assertThat(newest.get(numbered(0), 7)).isEqualTo(NewestRows.UNKNOWN);
        assertThat(newest.get(numbered(-1), 8)).isEqualTo(NewestRows.UNKNOWN);
    }

    @Test
    void readerBesideTheWriter_findsEveryPublishedRow_whileTheArraysGrow() throws IOException {
        int count = 20_000;
        AtomicInteger published = new AtomicInteger();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int revision = 1; revision <= count; revision++) {
                memtable.add(numbered(Integer.reverse(revision)), put(revision, 8));
                published.set(revision);
            }
        });
        try (MemtableCursor rows = memtable.cursor()) {
            for (boolean isLast = false; !isLast; ) {
                isLast = writer.isDone();
                int revision = published.get();
                if (revision > 0) {
                    byte[] key = numbered(Integer.reverse(revision));
                    assertThat(find(key, revision)).isPresent();
                    rows.seek(key, revision);
                    assertThat(rows.key()).isEqualTo(key);
                }
            }
        }
        writer.join();
        assertThat(memtable.count()).isEqualTo(count);
    }

    private static void assertAt(MemtableCursor rows, Map.@Nullable Entry<Place, byte[]> expected) {
        assertThat(rows.valid()).isEqualTo(expected != null);
        if (expected != null) {
            assertThat(rows.key()).isEqualTo(expected.getKey().key());
            assertThat(rows.revision()).isEqualTo(expected.getKey().revision());
            assertThat(rows.payload()).isEqualTo(ByteBuffer.wrap(expected.getValue()));
        }
    }

    /// Returns keys that repeat, end within their first eight bytes, or differ only behind them.
    private static byte[] key(Random random) {
        byte[] key = new byte[1 + random.nextInt(12)];
        for (int i = Math.max(0, key.length - 3); i < key.length; i++) {
            key[i] = (byte) (random.nextInt(4) - 2);
        }
        return key;
    }

    private static byte[] numbered(int number) {
        return ByteBuffer.allocate(12).putLong(1).putInt(number).array();
    }

    private static Change put(long revision, int valueBytes) {
        byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) revision);
        return new Change.Put(new Moment(revision, 0, revision, revision, 0, 0), 1, 1, 0, new Stored.Inline(value));
    }

    private Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return Optional.ofNullable(memtable.find(new Probe(storedKey, revision, true)));
    }
}
