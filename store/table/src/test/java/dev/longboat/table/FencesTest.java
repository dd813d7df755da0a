package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Searches, batches and cursors that go by [Fences] answer like the model, and ask the cache only
/// for blocks of rows (T7, T10).
final class FencesTest {
    private static final RowDecoder<Long> REVISION = (revision, _, _, _, _, _) -> revision;

    private final SimDisk disk = new SimDisk();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void batchesAndCursors_agreeWithTheModel(long seed) throws IOException {
        Random random = new Random(seed);
        NavigableMap<Rows.Place, Rows.Row> rows = Rows.random(random, 500);
        TableOptions options = TableOptions.defaults()
                .withBlockBytes(64 << random.nextInt(6))
                .withRestartRows(1 + random.nextInt(20))
                .withPartitionBytes(64 << random.nextInt(7))
                .withFilterBitsPerKey(1 + random.nextInt(20));
        TreeSet<byte[]> asked = new TreeSet<>(Arrays::compareUnsigned);
        rows.keySet().forEach(place -> asked.add(place.key()));
        IntStream.range(0, 1000).forEach(_ -> asked.add(Rows.randomKey(random)));
        byte[][] keys = asked.toArray(byte[][]::new);
        try (BlockCache cache = new BlockCache(8 << 20, 2 << 20, new SlabCache(0));
                Table table = write(cache, options, rows.values())) {
            for (boolean isLoaded : new boolean[] {false, true}) {
                table.loadFilters(() -> isLoaded);
                for (long revision : new long[] {Long.MAX_VALUE, 500, random.nextInt(200_000)}) {
                    assertThat(findAll(table, keys, revision))
                            .containsExactlyElementsOf(Arrays.stream(keys)
                                    .map(key -> expected(rows, key, revision))
                                    .toList());
                }
            }
            try (RowCursor cursor = table.cursor()) {
                new CursorModel(rows, cursor, random).walk(2000);
            }
            assertThat(cache.fences().bytes()).isPositive();
        }
    }

    @Test
    void lookUpsAndSeeks_ofKeysWithALongCommonBeginning_askTheCacheOnlyForTheirBlock() throws IOException {
        List<Rows.Row> rows = numbered(6000, 20);
        List<Rows.Row> inner = rows.subList(2000, 4000);
        try (BlockCache cache = new BlockCache(8 << 20, 2 << 20, new SlabCache(0))) {
            try (Table table = write(cache, TableOptions.defaults().withPartitionBytes(256), rows)) {
                table.loadFilters(() -> true);
                findAll(table, keysOf(rows), Long.MAX_VALUE);
                long before = asked(cache);
                for (Rows.Row row : inner) {
                    try (TableSearch search = table.search()) {
                        assertThat(search.find(row.key(), TableSearch.hash(row.key()), 9, REVISION))
                                .isEqualTo(7);
                    }
                    try (RowCursor cursor = table.cursor(Interest.aliveAt(9))) {
                        cursor.seek(row.key(), Long.MAX_VALUE);
                        assertThat(cursor.key()).isEqualTo(row.key());
                    }
                }
                assertThat(asked(cache) - before).isEqualTo(2L * inner.size());
            }
            assertThat(cache.fences().bytes()).isZero();
        }
    }

    @Test
    void batchThatMissesAFullCache_evictsLittle() throws IOException {
        List<Rows.Row> rows = numbered(1500, 3000);
        try (BlockCache cache = new BlockCache(3 << 20, 1 << 20, new SlabCache(0));
                Table table = write(cache, TableOptions.defaults(), rows)) {
            table.loadFilters(() -> true);
            findAll(table, keysOf(rows), Long.MAX_VALUE);
            CacheStatistics before = cache.statistics();

            assertThat(findAll(table, keysOf(rows), Long.MAX_VALUE)).containsOnly(7L);

            long misses = cache.statistics().misses() - before.misses();
            assertThat(cache.statistics().evictions() - before.evictions()).isBetween(1L, misses / 3);
        }
    }

    @Test
    void fullCacheOfValues_admitsFewMisses_butOneThatComesAgainAndAgain() {
        try (SlabCache cache = new SlabCache(1 << 20)) {
            for (int offset = 0; offset < 700; offset++) {
                cache.offer(1, offset, new byte[1000]);
            }
            assertThat(cache.statistics().entries()).isLessThan(200);
            for (int i = 0; i < SlabCache.MISSES_PER_ADMISSION; i++) {
                cache.offer(2, 0, new byte[1000]);
            }
            assertThat(cache.get(2, 0)).isPresent();
        }
    }

    private static long asked(BlockCache cache) {
        return cache.statistics().hits() + cache.statistics().misses();
    }

    private static List<Rows.Row> numbered(int count, int payloadBytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Rows.Row(
                        Rows.key("/registry/pods/default/%05d".formatted(i)), 7, 1, 1, new byte[payloadBytes]))
                .toList();
    }

    private static byte[][] keysOf(List<Rows.Row> rows) {
        return rows.stream().map(Rows.Row::key).toArray(byte[][]::new);
    }

    private static @Nullable Long expected(NavigableMap<Rows.Place, Rows.Row> rows, byte[] key, long revision) {
        Rows.Place first = rows.ceilingKey(new Rows.Place(key, revision));
        return first != null && Arrays.equals(first.key(), key) ? first.revision() : null;
    }

    private static @Nullable Long[] findAll(Table table, byte[][] keys, long revision) throws IOException {
        long[] hashes = Arrays.stream(keys).mapToLong(TableSearch::hash).toArray();
        @Nullable Long[] found = new Long[keys.length];
        BatchSearch<Long> search = new BatchSearch<>(keys, hashes, found, revision, REVISION, () -> {});
        search.search(table, keys.length / 3, keys.length);
        search.search(table, 0, keys.length / 2);
        return found;
    }

    private Table write(BlockCache cache, TableOptions options, Iterable<Rows.Row> rows) throws IOException {
        Rows.write(disk, "t", 1, options, rows);
        return Table.open(disk, "t", Rows.STORE, 1, cache);
    }
}
