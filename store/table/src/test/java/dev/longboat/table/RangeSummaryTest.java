package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.Transcript;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A table knows how many rows a range has, and finds a row by its number, without reading all
/// others. Method: compare both with the list of the rows, for random tables and ranges.
final class RangeSummaryTest {
    private final SimDisk disk = new SimDisk();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void rowsOfAnyRange_areCounted(long seed) throws IOException {
        Random random = new Random(seed);
        List<Rows.Row> rows = write(random);
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            for (int i = 0; i < 500; i++) {
                byte[] from = place(rows, random);
                byte[] to = place(rows, random);
                assertThat(table.summary(from, to))
                        .describedAs("from %s to %s", Arrays.toString(from), Arrays.toString(to))
                        .isEqualTo(expected(rows, from, to));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14})
    void everyRow_isFoundByItsNumber(long seed) throws IOException {
        List<Rows.Row> rows = write(new Random(seed));
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            for (int i = 0; i < rows.size(); i++) {
                try (RowCursor cursor = table.cursorAt(i)) {
                    assertThat(Rows.same(Rows.at(cursor), rows.get(i))).isTrue();
                    cursor.next();
                    assertThat(cursor.valid()).isEqualTo(i + 1 < rows.size());
                    assertThat(!cursor.valid() || Rows.same(Rows.at(cursor), rows.get(i + 1)))
                            .isTrue();
                }
            }
            try (RowCursor cursor = table.cursorAt(rows.size())) {
                assertThat(cursor.valid()).isFalse();
            }
        }
    }

    /// A stretch may have other rows too, but none that is not in the range.
    @ParameterizedTest
    @ValueSource(longs = {21, 22, 23, 24, 25, 26, 27, 28})
    @Tag("ci")
    void everyRowOfInterest_liesInAStretch(long seed) throws IOException {
        Random random = new Random(seed);
        List<Rows.Row> rows = write(random);
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            for (int i = 0; i < 500; i++) {
                byte[] from = place(rows, random);
                byte[] to = place(rows, random);
                long revision = Rows.pick(random, rows).revision();
                Interest interest = random.nextBoolean()
                        ? Interest.ALL.upTo(revision)
                        : Interest.changedFrom(revision).upTo(revision + random.nextInt(1000));
                List<Integer> told = table.stretches(from, to, interest, random.nextInt(3)).stream()
                        .flatMapToInt(stretch ->
                                IntStream.range((int) stretch.before(), (int) (stretch.before() + stretch.rows())))
                        .boxed()
                        .toList();
                List<Integer> within = IntStream.range(0, rows.size())
                        .filter(row -> Arrays.compareUnsigned(rows.get(row).key(), from) >= 0)
                        .filter(row -> Arrays.compareUnsigned(rows.get(row).key(), to) < 0)
                        .boxed()
                        .toList();
                List<Integer> wanted = within.stream()
                        .filter(row -> interest.overlaps(
                                rows.get(row).revision(), rows.get(row).revision()))
                        .toList();
                assertThat(told).isSorted().doesNotHaveDuplicates().isSubsetOf(within);
                assertThat(wanted).isSubsetOf(told);
            }
        }
    }

    @Test
    void manyRows_areCountedWithFewReads() throws IOException {
        int keys = 50_000;
        try (TableWriter writer = TableWriter.create(disk, "t", Rows.STORE, 1, TableOptions.defaults())) {
            for (int i = 0; i < keys; i++) {
                writer.add(key(i), i + 1, 1, 1, ByteBuffer.allocate(30));
            }
            writer.finish();
        }
        Transcript transcript = Transcript.ofEverything();
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            disk.record(transcript);
            assertThat(table.summary(key(7), key(keys - 7))).isEqualTo(new RangeSummary(7, keys - 14, keys - 7));
            assertThat(transcript.take()).hasSizeLessThan(8);
        }
    }

    private static byte[] key(int number) {
        return Rows.key(String.format("key-%08d", number));
    }

    private List<Rows.Row> write(Random random) throws IOException {
        NavigableMap<Rows.Place, Rows.Row> model = Rows.random(random, 300);
        TableOptions options = TableOptions.defaults()
                .withBlockBytes(64 << random.nextInt(6))
                .withPartitionBytes(64 << random.nextInt(6));
        Rows.write(disk, "t", 1, options, model.values());
        return Rows.list(model);
    }

    /// Returns the key of a row, or one that is near to others.
    private static byte[] place(List<Rows.Row> rows, Random random) {
        return random.nextBoolean() ? Rows.pick(random, rows).key() : Rows.randomKey(random);
    }

    private static RangeSummary expected(List<Rows.Row> rows, byte[] from, byte[] to) {
        long before = 0;
        long within = 0;
        long revisionMax = 0;
        for (Rows.Row row : rows) {
            if (Arrays.compareUnsigned(row.key(), from) < 0) {
                before++;
            } else if (Arrays.compareUnsigned(row.key(), to) < 0) {
                within++;
                revisionMax = Math.max(revisionMax, row.revision());
            }
        }
        return within == 0 ? RangeSummary.NONE : new RangeSummary(before, within, revisionMax);
    }
}
