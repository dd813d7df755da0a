package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.Transcript;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cursor with an interest skips blocks without reading them, and misses no row of interest
/// (T11). Method: write tables in which most keys have ended, some of them with older rows
/// elsewhere. For each revision, compare the living keys in all rows with those in the rows that
/// such a cursor returns.
final class InterestTest {
    private static final int REVISIONS = 40;
    private static final byte[] PUT = {1};
    private static final byte[] END = {0};

    private final SimDisk disk = new SimDisk();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("ci")
    void cursorForLivingKeys_findsThemAllAtEveryRevision(long seed) throws IOException {
        Random random = new Random(seed);
        write(random, 400);
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            int passedOver = 0;
            for (long revision = 1; revision <= REVISIONS; revision++) {
                List<Rows.Row> all = ascending(table, Interest.ALL);
                List<Rows.Row> shown = ascending(table, Interest.aliveAt(revision));
                assertThat(alive(shown, revision)).isEqualTo(alive(all, revision));
                assertThat(descending(table, Interest.aliveAt(revision))).isEqualTo(keysAndRevisions(shown));
                passedOver += all.size() - shown.size();
                walk(table, Interest.aliveAt(revision), shown, random);
            }
            assertThat(passedOver).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14})
    void cursorForChanges_findsThemAllFromEveryRevision(long seed) throws IOException {
        write(new Random(seed), 400);
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            for (long from = 1; from <= REVISIONS + 1; from++) {
                long first = from;
                assertThat(keysAndRevisions(ascending(table, Interest.changedFrom(from)).stream()
                                .filter(row -> row.revision() >= first)
                                .toList()))
                        .isEqualTo(keysAndRevisions(ascending(table, Interest.ALL).stream()
                                .filter(row -> row.revision() >= first)
                                .toList()));
            }
            assertThat(ascending(table, Interest.changedFrom(REVISIONS + 1))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {21, 22, 23, 24})
    @Tag("ci")
    void cursorForTheEarlyPast_findsEveryOldRow_andSkipsBlocksOfNewerOnes(long seed) throws IOException {
        write(new Random(seed), 400);
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache)) {
            List<Rows.Row> all = ascending(table, Interest.ALL);
            for (long revision = 0; revision <= REVISIONS; revision++) {
                Interest interest = Interest.ALL.upTo(revision);
                List<Rows.Row> shown = ascending(table, interest);
                assertThat(old(shown, revision)).isEqualTo(old(all, revision));
                assertThat(descending(table, interest)).isEqualTo(keysAndRevisions(shown));
            }
            assertThat(ascending(table, Interest.ALL.upTo(REVISIONS / 4))).hasSizeLessThan(all.size() / 2);
        }
    }

    private static List<String> old(List<Rows.Row> rows, long revision) {
        return keysAndRevisions(
                rows.stream().filter(row -> row.revision() <= revision).toList());
    }

    @Test
    void manyEndedKeys_areNotReadToFindALivingOne() throws IOException {
        int keys = 50_000;
        try (TableWriter writer = TableWriter.create(disk, "t", Rows.STORE, 1, TableOptions.defaults())) {
            for (int i = 0; i < keys; i++) {
                writer.add(key(i), i + 1, 1, 1, ByteBuffer.wrap(END));
                writer.isOldest();
                writer.ends();
            }
            writer.add(key(keys), keys + 1, 1, 1, ByteBuffer.wrap(PUT));
            writer.finish();
        }
        Transcript transcript = Transcript.ofEverything();
        try (BlockCache cache = new BlockCache(4 << 20);
                Table table = Table.open(disk, "t", Rows.STORE, 1, cache);
                RowCursor living = table.cursor(Interest.aliveAt(0))) {
            disk.record(transcript);
            living.seek(key(0), Long.MAX_VALUE);
            assertThat(keys - Integer.parseInt(new String(living.key(), 4, 8, StandardCharsets.UTF_8)))
                    .isLessThan(500);
            assertThat(transcript.take()).hasSizeLessThan(5);
        }
    }

    private static byte[] key(int number) {
        return Rows.key(String.format("key-%08d", number));
    }

    /// Writes keys with up to four rows each. In every second run of 40 keys, almost all have
    /// ended.
    private void write(Random random, int keys) throws IOException {
        TableOptions options = TableOptions.defaults().withBlockBytes(128).withPartitionBytes(128);
        try (TableWriter writer = TableWriter.create(disk, "t", Rows.STORE, 1, options)) {
            for (int i = 0; i < keys; i++) {
                boolean over = i / 40 % 2 == 0 && random.nextInt(60) != 0;
                int versions = 1 + random.nextInt(4);
                long revision = (long) REVISIONS - random.nextInt(REVISIONS / 2);
                for (int version = versions; version > 0; version--) {
                    boolean ends = version == versions ? over : random.nextInt(4) == 0;
                    writer.add(key(i), revision, version, version, ByteBuffer.wrap(ends ? END : PUT));
                    if (ends && version == versions) {
                        writer.ends();
                    }
                    if (version == 1 && random.nextInt(100) != 0) {
                        writer.isOldest();
                    }
                    revision -= 1 + random.nextInt(5);
                }
            }
            writer.finish();
        }
    }

    private static List<String> alive(List<Rows.Row> rows, long revision) {
        List<String> alive = new ArrayList<>();
        byte[] decided = {};
        for (Rows.Row row : rows) {
            if (row.revision() <= revision && !Arrays.equals(row.key(), decided)) {
                decided = row.key();
                if (Arrays.equals(row.payload(), PUT)) {
                    alive.add(row.toString());
                }
            }
        }
        return alive;
    }

    private static List<Rows.Row> ascending(Table table, Interest interest) throws IOException {
        List<Rows.Row> rows = new ArrayList<>();
        try (RowCursor cursor = table.cursor(interest)) {
            for (cursor.seekFirst(); cursor.valid(); cursor.next()) {
                rows.add(Rows.at(cursor));
            }
        }
        return rows;
    }

    private static List<String> descending(Table table, Interest interest) throws IOException {
        List<Rows.Row> rows = new ArrayList<>();
        try (RowCursor cursor = table.cursor(interest)) {
            for (cursor.seekLast(); cursor.valid(); cursor.previous()) {
                rows.addFirst(Rows.at(cursor));
            }
        }
        return keysAndRevisions(rows);
    }

    private static List<String> keysAndRevisions(List<Rows.Row> rows) {
        return rows.stream().map(Rows.Row::toString).toList();
    }

    /// Checks that the rows which such a cursor returns behave like a table of their own, however
    /// the cursor moves.
    private static void walk(Table table, Interest interest, List<Rows.Row> shown, Random random) throws IOException {
        try (RowCursor cursor = table.cursor(interest)) {
            new CursorModel(Rows.model(shown), cursor, random).walk(200);
        }
    }
}
