package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.repair.StoppedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Checks the files of a snapshot against their checksums, on another thread and while the next
/// ones arrive. It reads them back from the disk, and needs the manifest for that. Confined to the
/// store-journal thread.
final class SnapshotCheck implements AutoCloseable {
    private final StoppedStore snapshot;
    private final Executor apart;
    private final List<String> unchecked = new ArrayList<>();
    private final List<String> damaged = new ArrayList<>();
    private boolean hasManifest;
    private volatile boolean closed;

    /// Tells for each file that it has come to whether it is damaged.
    private @Nullable CompletableFuture<Map<String, Boolean>> running;

    SnapshotCheck(Disk disk, Executor apart) {
        this.snapshot = new StoppedStore(disk);
        this.apart = apart;
    }

    /// Takes a file that has arrived in full.
    void add(String file) {
        if (file.startsWith("manifest/")) {
            hasManifest = true; // If it is damaged, all other files seem so.
        } else {
            unchecked.add(file);
        }
    }

    /// Goes on, and returns the damaged files once all that have arrived are checked.
    Optional<List<String>> poll() {
        if (running != null && running.isDone()) {
            Map<String, Boolean> results = running.join();
            running = null;
            unchecked.removeAll(results.keySet());
            results.keySet().stream()
                    .filter(file -> results.getOrDefault(file, false))
                    .forEach(damaged::add);
            if (results.isEmpty()) {
                return Optional.empty(); // No file could be opened, so a later step tries again.
            }
        }
        if (running == null && hasManifest && !unchecked.isEmpty()) {
            List<String> files = List.copyOf(unchecked);
            running = CompletableFuture.supplyAsync(() -> check(files), apart);
        }
        return unchecked.isEmpty() ? Optional.of(List.copyOf(damaged)) : Optional.empty();
    }

    private Map<String, Boolean> check(List<String> files) {
        Map<String, Boolean> results = new TreeMap<>();
        try {
            for (int i = 0; i < files.size() && !closed; i++) {
                results.put(files.get(i), snapshot.isDamaged(files.get(i)));
            }
        } catch (ExhaustedException _) {
            // The others are checked when files can be opened again.
        }
        return results;
    }

    @Override
    public void close() {
        closed = true;
    }
}
