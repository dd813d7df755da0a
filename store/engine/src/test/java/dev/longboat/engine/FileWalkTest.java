package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.FileUse;
import dev.longboat.api.Key;
import dev.longboat.api.StoreStatistics;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What the files of a store hold lives, is past, or is garbage.
final class FileWalkTest {
    private static final int KEYS = 10;
    private static final int OLD_BYTES = 1000;
    private static final int NEW_BYTES = 3000;

    /// Nothing is flushed unless a test asks for it.
    private final Store store = Store.open(
            new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false),
            StoreOptions.tiny().toBuilder()
                    .memtableRowsMax(1000)
                    .replayBytesMax(1 << 20)
                    .segmentBytes(1 << 20)
                    .build());

    @AfterEach
    void close() {
        store.close();
    }

    /// Gives each key an old value and a new one.
    private void fill() {
        for (int bytes : new int[] {OLD_BYTES, NEW_BYTES}) {
            for (int i = 0; i < KEYS; i++) {
                store.put(Key.of("key" + i), new byte[bytes]);
            }
        }
    }

    private static long sum(List<FileUse> files, String directory, ToLongFunction<FileUse> figure) {
        return files.stream()
                .filter(file -> file.name().startsWith(directory))
                .mapToLong(figure)
                .sum();
    }

    @Test
    void values_belongToTheirSegments() {
        fill();
        List<FileUse> before = store.files();
        assertThat(sum(before, "journal/", FileUse::liveBytes)).isEqualTo(KEYS * NEW_BYTES);
        assertThat(sum(before, "journal/", FileUse::historyBytes)).isEqualTo(KEYS * OLD_BYTES);
        assertThat(sum(before, "journal/", FileUse::garbageBytes)).isZero();

        store.delete("key0");
        store.trimTo(store.revision());

        List<FileUse> after = store.files();
        assertThat(sum(after, "journal/", FileUse::liveBytes)).isEqualTo((KEYS - 1) * NEW_BYTES);
        assertThat(sum(after, "journal/", FileUse::historyBytes)).isZero();
        assertThat(sum(after, "journal/", FileUse::garbageBytes)).isEqualTo(KEYS * OLD_BYTES + NEW_BYTES);
    }

    @Test
    void shortValues_belongToTheJournal_untilTheyAreInATable() {
        store.put("key", "old");
        store.put("key", "newer");
        List<FileUse> files = store.files();
        long history = sum(files, "journal/", FileUse::historyBytes);
        assertThat(history).isGreaterThanOrEqualTo("keyold".length());
        assertThat(sum(files, "journal/", FileUse::liveBytes)).isGreaterThan(history);
    }

    @Test
    void rows_belongToTheirTables_andEachFileIsNamed() throws IOException {
        fill();
        store.flush();
        List<FileUse> files = store.files();
        StoreStatistics statistics = store.statistics();
        assertThat(sum(files, "tables/", FileUse::liveBytes)).isPositive();
        assertThat(sum(files, "tables/", FileUse::historyBytes)).isPositive();
        assertThat(sum(files, "tables/", FileUse::bytes)).isEqualTo(statistics.tableBytes());
        assertThat(sum(files, "journal/", FileUse::bytes)).isEqualTo(statistics.journalBytes());
        assertThat(files)
                .allMatch(file -> file.liveBytes() + file.historyBytes() + file.garbageBytes() <= file.bytes())
                .noneMatch(FileUse::isMerging);
    }

    @Test
    void callerWhoIsInterrupted_doesNotWait() {
        fill();
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(store::files).isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
