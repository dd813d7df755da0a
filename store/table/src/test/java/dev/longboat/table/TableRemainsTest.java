package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A table with thousands of filters and several levels of index gives each row, or has a gap
/// there.
final class TableRemainsTest {
    private static final UUID STORE = new UUID(1, 2);
    private static final String NAME = Table.nameOf(1);
    private static final int ROWS = 6000;

    @Test
    void lostFooter_costsNoRow() throws IOException {
        SimDisk disk = written();
        disk.atRest().resize(NAME, disk.atRest().bytes(NAME).length - FooterLayout.BYTES);
        TableRemains remains = TableRemains.read(disk, STORE, 1, ROWS, 1, ROWS);

        assertThat(remains.gaps()).isEmpty();
        assertThat(revisions(remains).cardinality()).isEqualTo(ROWS);
    }

    @Test
    @Tag("ci")
    void everyMissingRow_liesInAGap() throws IOException {
        SimDisk sound = written();
        int bytes = sound.atRest().bytes(NAME).length;
        Seeds.of(TableRemainsTest.class).run(80, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            SimDisk disk = sound.crash(CrashChoice.keepAll());
            for (int places = random.nextInt(40); places > 0; places--) {
                byte[] noise = new byte[1 << random.nextInt(11)];
                random.nextBytes(noise);
                disk.atRest().overwrite(NAME, random.nextInt(bytes - noise.length), noise);
            }
            disk.atRest().resize(NAME, random.nextBoolean() ? bytes : random.nextInt(bytes));
            TableRemains remains = TableRemains.read(disk, STORE, 1);
            BitSet found = revisions(remains);

            assertThat(IntStream.rangeClosed(1, ROWS).filter(row -> !found.get(row)))
                    .allMatch(row -> remains.gaps().stream().anyMatch(gap -> covers(gap, row)));
        });
    }

    private static boolean covers(TableRemains.Gap gap, int row) {
        return gap.revisionMin() <= row
                && row <= gap.revisionMax()
                && Arrays.compareUnsigned(gap.firstKey(), key(row)) <= 0
                && Arrays.compareUnsigned(key(row), gap.lastKey()) <= 0;
    }

    private static BitSet revisions(TableRemains remains) throws IOException {
        BitSet found = new BitSet();
        try (TableRemains.Rows rows = remains.openRows()) {
            while (rows.next()) {
                int row = (int) rows.row().revision();
                assertThat(rows.key()).isEqualTo(key(row));
                assertThat(row).isGreaterThanOrEqualTo(found.length());
                found.set(row);
            }
        }
        return found;
    }

    private static SimDisk written() throws IOException {
        SimDisk disk = new SimDisk();
        disk.createDirectory("tables");
        try (TableWriter writer = TableWriter.create(disk, NAME, STORE, 1, new TableOptions(64, 16, 64, 14, 1 << 20))) {
            for (int row = 1; row <= ROWS; row++) {
                writer.add(key(row), row, 1, 1, ByteBuffer.wrap(key(row)));
            }
            var _ = writer.finish();
        }
        return disk.crash(CrashChoice.keepAll());
    }

    private static byte[] key(int row) {
        return ("a rather long key/" + (100_000 + row)).getBytes(StandardCharsets.UTF_8);
    }
}
