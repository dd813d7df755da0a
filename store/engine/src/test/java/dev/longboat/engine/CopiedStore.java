package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.backup.Checkpoint;
import dev.longboat.backup.internal.CheckpointWriter;
import dev.longboat.backup.internal.Image;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Identity;
import dev.longboat.disk.Subtree;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.TreeMap;

/// A small store in the directory `store` of a disk, so that copies of it can lie beside it. Like
/// [SmallStore], it has one of everything in it. Confined to the test's thread.
final class CopiedStore {
    static final String STORE = "store";
    static final String COPY = "copy";

    private CopiedStore() {}

    /// Creates the directory of the store.
    static void make(SimDisk disk) throws IOException {
        disk.createDirectory(STORE);
        disk.syncDirectory("");
    }

    static Store open(Disk disk) {
        return open(disk, STORE);
    }

    static Store open(Disk disk, String directory) {
        return SmallStore.open(new Subtree(disk, directory));
    }

    /// Fills the store with several segments and tables, values in rows, frames and extents,
    /// removals, and rows that are not in a table yet.
    static void fill(Store store, int runs) {
        for (int run = 0; run < runs; run++) {
            for (int i = 0; i < 9; i++) {
                store.put(Key.of("k" + (run * 5 + i) % 12), new byte[run * 20 + i * 3]);
            }
            store.delete(Key.of("k" + run));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("k" + (run + 4))))));
            store.put(Key.of("large" + run), new byte[30_000 + run]);
        }
        store.put(Key.of("last" + runs), new byte[5]);
    }

    static Checkpoint checkpoint(Store store, Disk disk) {
        return checkpoint(store, disk, COPY);
    }

    static Checkpoint checkpoint(Store store, Disk disk, String name) {
        return checkpoint(store, disk, STORE, name);
    }

    /// Makes a checkpoint of the store that lies in the directory `from`.
    static Checkpoint checkpoint(Store store, Disk disk, String from, String name) {
        try (Image image = store.core().image()) {
            Identity identity =
                    store.core().ports().renewed(store.parts.directory().identity());
            return CheckpointWriter.write(
                    image, identity, disk, name, (file, link) -> disk.link(from + "/" + file, link));
        }
    }

    /// Describes a store: its revision, its number of keys, and everything that a scan shows.
    static String told(Store store) {
        TreeMap<Key, String> contents = SmallStore.contents(store);
        return store.revision() + " " + store.statistics().keys() + " " + contents.values();
    }
}
