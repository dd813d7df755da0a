package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/// What the advice of `lbserver recover` must know of the store that it has made. Immutable.
///
/// @param copied the keys that belong to a live copy of an etcd; none if the store is no such copy
record RecoveredStore(UUID id, List<KeyRange> copied) {
    private static final String COPY_STATE = ".longboat/import/";
    private static final String CHECKPOINT = COPY_STATE + "checkpoint";

    /// No lease ends and no history is trimmed by this clock. Immutable.
    private record StoppedClock(long wallMillis, long monotonicNanos) implements Clock {}

    /// Opens the store for a moment.
    static RecoveredStore read(Path directory) {
        Clock clock = new StoppedClock(Clock.system().wallMillis(), 0);
        StorePorts ports = new StorePorts(LinuxDisk.at(directory), clock, Randomness.system(), false);
        List<KeyRange> copied = new ArrayList<>();
        try (Store store = Store.open(
                        ports,
                        StoreOptions.builder()
                                .memoryBytes(64 << 20)
                                .ballastBytes(0)
                                .build());
                Snapshot now = store.snapshot();
                KeyCursor checkpoints = now.keys(KeyRange.prefix(CHECKPOINT), Order.ASCENDING)) {
            while (checkpoints.next()) {
                if (!new String(checkpoints.current().value().bytes(), UTF_8).startsWith("stage=finished")) {
                    byte[] key = checkpoints.current().key().bytes();
                    int prefixAt = Math.min(key.length, CHECKPOINT.length() + 1);
                    copied.add(KeyRange.prefix(Arrays.copyOfRange(key, prefixAt, key.length)));
                    copied.add(KeyRange.prefix(COPY_STATE));
                }
            }
            return new RecoveredStore(store.id(), copied);
        }
    }

    boolean isCopied(Key key) {
        return copied.stream().anyMatch(range -> range.contains(key));
    }
}
