package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Look-ups for threads that must not wait: they answer from memory alone, or report that they
/// cannot.
final class TableInMemoryTest {
    private static final UUID STORE = new UUID(1, 2);

    @Test
    void findInMemory_answersOnlyWhatFindHasBroughtIn() throws IOException {
        SimDisk disk = new SimDisk();
        try (BlockCache cache = new BlockCache(8 << 20);
                Table table = tableOf(disk, cache)) {
            byte[] key = key(700);
            assertThatThrownBy(() -> findInMemory(table, key)).isInstanceOf(NotCachedException.class);
            assertThat(table.find(key, Long.MAX_VALUE)).isPresent();
            long calls = disk.calls();
            assertThat(findInMemory(table, key)).isEqualTo(700);
            assertThat(findInMemory(table, key(-1))).isNull();
            assertThat(disk.calls()).isEqualTo(calls);
        }
    }

    @Test
    void oneSearch_findsKeysInAnyOrder_acrossPartitions() throws IOException {
        SimDisk disk = new SimDisk();
        TableOptions small = TableOptions.defaults().withBlockBytes(128).withPartitionBytes(128);
        try (BlockCache cache = new BlockCache(8 << 20);
                Table table = tableOf(disk, cache, small);
                TableSearch search = table.search()) {
            IntStream ascending = IntStream.range(-2, 1002);
            for (int number : IntStream.concat(ascending, new Random(1).ints(500, -9, 1009))
                    .toArray()) {
                byte[] key = key(number);
                Long found =
                        search.find(key, TableSearch.hash(key), Long.MAX_VALUE, (revision, _, _, _, _, _) -> revision);
                assertThat(found).isEqualTo(number >= 0 && number < 1000 ? Long.valueOf(number) : null);
            }
        }
    }

    private static @Nullable Long findInMemory(Table table, byte[] key) throws IOException {
        try (TableSearch search = table.searchInMemory()) {
            return search.find(key, TableSearch.hash(key), Long.MAX_VALUE, (revision, _, _, _, _, _) -> revision);
        }
    }

    private static Table tableOf(SimDisk disk, BlockCache cache) throws IOException {
        return tableOf(disk, cache, TableOptions.defaults());
    }

    private static Table tableOf(SimDisk disk, BlockCache cache, TableOptions options) throws IOException {
        disk.createDirectory("tables");
        try (TableWriter writer = TableWriter.create(disk, "tables/1.tbl", STORE, 1, options)) {
            for (int i = 0; i < 1000; i++) {
                writer.add(key(i), i, 1, 1, ByteBuffer.allocate(20));
            }
            writer.finish();
        }
        return Table.open(disk, "tables/1.tbl", STORE, 1, cache);
    }

    private static byte[] key(int number) {
        return String.format("key-%05d", number).getBytes(StandardCharsets.UTF_8);
    }
}
