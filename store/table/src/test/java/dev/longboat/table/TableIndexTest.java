package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The index stays small whatever the keys are (T10). Method: the longest keys, in the orders that
/// are worst for the index, and the sizes of its parts.
final class TableIndexTest {
    private static final int LONG = 60_000;
    private static final ByteBuffer PAYLOAD = ByteBuffer.wrap(new byte[20]);

    private final SimDisk disk = new SimDisk();
    private final Random random = new Random(16);

    @Test
    void separator_isNoLongerThanTheNeighboursNeed() {
        assertThat(behind("apple", "banana")).isEqualTo("b");
        assertThat(behind("banana", "bandit")).isEqualTo("band");
        assertThat(behind("band", "bandit")).isEqualTo("band");
        assertThat(behind("abacus", "b")).isEqualTo("ac");
        assertThat(behind("abacus", "d")).isEqualTo("b");
        assertThat(behind("same", "same")).isEqualTo("same");
        assertThat(behind("zebra", null)).isEqualTo("{");
        assertThat(Separator.behind(new byte[] {-1, -1}, 7, 6, 5, null).revision())
                .isEqualTo(7);
    }

    private static String behind(String key, @Nullable String next) {
        Separator separator = Separator.behind(Rows.key(key), 7, 6, 5, next == null ? null : Rows.key(next));
        boolean isRow = Arrays.equals(separator.key(), Rows.key(key));
        assertThat(separator.revision()).isEqualTo(isRow ? 7 : 0);
        return new String(separator.key(), StandardCharsets.UTF_8);
    }

    @Test
    void separators_standBetweenAnyTwoNeighbours() {
        for (int i = 0; i < 20_000; i++) {
            byte[] one = Rows.randomKey(random);
            byte[] other = Rows.randomKey(random);
            int order = Arrays.compareUnsigned(one, other);
            if (order < 0) {
                byte[] between = Separator.behind(one, 1, 1, 1, other).key();
                assertThat(Arrays.compareUnsigned(one, between)).isLessThanOrEqualTo(0);
                assertThat(Arrays.compareUnsigned(between, other)).isLessThan(0);
                assertThat(between.length).isLessThanOrEqualTo(Math.max(one.length, other.length));
            }
        }
    }

    @Test
    void rootOfLongKeys_isAsSmallAsOfShortOnes() throws IOException {
        NavigableMap<Rows.Place, Rows.Row> rows = Rows.model();
        for (int i = 0; i < 300; i++) {
            add(rows, randomBytes(LONG), 1);
        }
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = write(rows, cache)) {
            assertThat(table.file().footer().root().length()).isLessThan(200);
            table.verify();
        }
    }

    @Test
    @Tag("ci")
    void longKeysThatShareAlmostAll_areNotWrittenWholeForEachRow() throws IOException {
        NavigableMap<Rows.Place, Rows.Row> rows = Rows.model();
        byte[] shared = randomBytes(LONG);
        for (int i = 0; i < 1000; i++) {
            byte[] key = Arrays.copyOf(shared, LONG + 2);
            key[LONG] = (byte) (i >> 4);
            key[LONG + 1] = (byte) i;
            add(rows, key, 1 + i % 2);
        }
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = write(rows, cache)) {
            assertThat(table.summary().fileBytes()).isLessThan(60L * LONG);
            assertHolds(table, rows);
        }
    }

    /// Two of three separators are as long as a key.
    @Test
    void longSeparators_makeMoreLevels_andStayOffTheHeap() throws IOException {
        NavigableMap<Rows.Place, Rows.Row> rows = Rows.model();
        for (int i = 0; i < 60; i++) {
            byte[] shared = randomBytes(LONG / 2);
            for (int last = 0; last < 3; last++) {
                byte[] key = Arrays.copyOf(shared, shared.length + 1);
                key[shared.length] = (byte) last;
                rows.put(new Rows.Place(key, 9), new Rows.Row(key, 9, 1, 1, new byte[3000]));
            }
        }
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = write(rows, cache)) {
            assertThat(table.file().footer().levels()).isGreaterThan(1);
            assertThat(table.file().footer().root().length()).isLessThan(5 * LONG);
            assertHolds(table, rows);
            assertThat(cache.roots().bytes()).isLessThanOrEqualTo(256 << 10);
        }
    }

    @Test
    void rootsWithoutRoomOnTheHeap_areReadThroughTheCache() throws IOException {
        NavigableMap<Rows.Place, Rows.Row> rows = Rows.random(random, 500);
        try (BlockCache cache = new BlockCache(4 << 20)) {
            try (Table table = write(rows, cache)) {
                HeapShare.Slot<String> other = cache.roots().new Slot<>();
                other.keep("of another table", 256 << 10);
                assertHolds(table, rows);
                assertThat(cache.roots().bytes()).isEqualTo(256 << 10);
                other.release();
                assertHolds(table, rows);
                assertThat(cache.roots().bytes()).isPositive();
            }
            assertThat(cache.roots().bytes()).isZero();
        }
    }

    private static void assertHolds(Table table, NavigableMap<Rows.Place, Rows.Row> rows) throws IOException {
        for (Rows.Row row : rows.values()) {
            assertThat(table.find(row.key(), row.revision()).orElseThrow().revision())
                    .isEqualTo(row.revision());
        }
        try (RowCursor cursor = table.cursor()) {
            new CursorModel(rows, cursor, new Random(1)).walk(500);
        }
        table.verify();
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static void add(NavigableMap<Rows.Place, Rows.Row> rows, byte[] key, int versions) {
        for (int version = versions; version > 0; version--) {
            rows.put(new Rows.Place(key, version), new Rows.Row(key, version, version, version, PAYLOAD.array()));
        }
    }

    private Table write(NavigableMap<Rows.Place, Rows.Row> rows, BlockCache cache) throws IOException {
        Rows.write(disk, "t", 1, TableOptions.defaults(), rows.values());
        return Table.open(disk, "t", Rows.STORE, 1, cache);
    }
}
