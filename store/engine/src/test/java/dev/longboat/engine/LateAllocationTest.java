package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A file system that allocates late reports a full disk only at the sync of a table. The store
/// discards that table and goes on.
final class LateAllocationTest {
    private final SimDisk disk = new SimDisk();
    private final List<String> spoiled = new ArrayList<>();
    private final List<StoreException> refusals = new ArrayList<>();

    /// Of the tables that are synced, flushes write the first ones and a merge a later one.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void fullDiskAtTheSyncOfATable_stopsNothing(int nth) throws IOException {
        try (Store store = open(failing(nth, "No space left on device"))) {
            putKeys(store);
            store.put("last", "v");
        }

        assertThat(refusals).allMatch(ResourceExhaustedException.class::isInstance);
        assertThat(spoiled).hasSize(1);
        assertThat(disk.exists(spoiled.getFirst())).isFalse();
        try (Store store = open(disk.crash(CrashChoice.dropAll()))) {
            assertThat(store.statistics().keys()).isEqualTo(101 - refusals.size());
        }
    }

    @Test
    void otherFailureOfThatSync_stopsTheStore() {
        try (Store store = open(failing(1, "Input/output error"))) {
            putKeys(store);
        }
        assertThat(refusals).last().isInstanceOf(StoreFailedException.class);
    }

    private void putKeys(Store store) {
        for (int i = 0; i < 100; i++) {
            try {
                store.put("k" + i * 37 % 100, "v");
            } catch (StoreException e) {
                refusals.add(e);
            }
        }
    }

    private static Store open(Disk disk) {
        return Store.open(new StorePorts(disk, new SimClock(), new Random(1)::nextLong, false), SmallStore.OPTIONS);
    }

    /// Returns the disk with one sync of a table that fails as it does on Linux.
    private Disk failing(int nth, String reason) {
        return new DelegatingDisk(disk) {
            private int syncs;

            @Override
            protected DiskFile written(DiskFile file) {
                return new DelegatingFile(file) {
                    @Override
                    public void sync(SyncKind kind) throws IOException {
                        assertThat(spoiled).doesNotContain(name());
                        if (name().startsWith("tables/") && ++syncs == nth) {
                            spoiled.add(name());
                            throw new IOException(name() + ": sync: " + reason);
                        }
                        super.sync(kind);
                    }
                };
            }
        };
    }
}
