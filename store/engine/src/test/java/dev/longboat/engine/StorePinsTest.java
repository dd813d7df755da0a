package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Everything that may still read from a segment of the journal keeps its file (E4, E9): a
/// snapshot, an upload that has not been put yet, and an image that is being copied. The tests
/// overwrite all keys until the needed data would be gone if it were not kept. Nothing is cached,
/// so every value is read from disk.
final class StorePinsTest {
    private static final int KEYS = 60;
    private static final int VALUE_BYTES = 6000;

    static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(1 << 20)
            .segmentBytes(256 << 10)
            .frameBytesMax(64 << 10)
            .zeroAheadBytes(0)
            .inlineValueBytesMax(64)
            .extentBytes(32 << 10)
            .memtableRowsMax(20)
            .replayBytesMax(128 << 10)
            .mergeFanIn(3)
            .tableBytesMax(8 << 10)
            .retention(Retention.newest())
            .build();

    private final SimDisk disk = new SimDisk();
    private final Samples samples = new Samples(4711);
    private final Map<Key, byte[]> written = new HashMap<>();

    /// Shows E4. While a draft is open, a start replays entries that are in tables already.
    @Test
    void valueFlushedWhileADraftIsOpen_staysWhereItsTableSays() {
        SimDisk disk = new SimDisk();
        StoreOptions options =
                StoreOptions.tiny().toBuilder().memtableRowsMax(1).build();
        Store first = Store.open(new StorePorts(disk, new SimClock(), new SimRandomness(1), false), options);
        Draft draft = new Draft(1, List.of(new DraftChunk(List.of(), ByteBuffer.allocate(0))));
        first.parts
                .writer()
                .propose(new Proposal.Chunk(draft, 0, false, () -> true, new Caller(), new CompletableFuture<>()));
        String value = "v".repeat(100);
        first.put("key", value);
        first.commit(Transaction.of()); // This flushes, and appends no entry.
        SimDisk left = disk.crash(CrashChoice.dropAll());
        ModelledStore.abandon(disk, first);

        try (Store second = Store.open(new StorePorts(left, new SimClock(), new SimRandomness(2), false), options)) {
            assertThat(second.get("key").map(found -> found.value().text())).contains(value);
        }
    }

    @Test
    void snapshot_readsWhatItBeganWith_whateverIsCollected() {
        snapshotKeepsItsValues();
    }

    @Test
    @Tag("ci")
    void upload_canBePutLate_whateverIsCollected() {
        uploadKeepsItsPieces();
    }

    /// An upload keeps the segments of its own bytes, but not all that were written since (E9).
    @Test
    @Tag("ci")
    void uploadThatHangs_keepsItsOwnSegments_andNoOther() {
        try (Store store = open();
                Upload upload = store.upload()) {
            overwrite(store);
            upload.append(ByteBuffer.wrap(samples.bytes(OPTIONS.extentBytes()))).join();
            List<String> then = segments();
            overwrite(store);
            List<String> since = segments();
            since.removeAll(then);
            overwrite(store);
            assertThat(segments()).doesNotContainAnyElementsOf(since).containsAnyElementsOf(then);
        }
    }

    @Test
    @Tag("ci")
    void image_isReadWhole_whateverIsCollected() throws IOException {
        imageKeepsItsFiles();
    }

    void snapshotKeepsItsValues() {
        try (Store store = open()) {
            overwrite(store);
            Map<Key, byte[]> then = Map.copyOf(written);
            List<String> segments = segments();
            try (Snapshot snapshot = store.snapshot(View.NEWEST)) {
                overwrite(store);
                for (Map.Entry<Key, byte[]> each : then.entrySet()) {
                    assertThat(snapshot.get(each.getKey()).orElseThrow().value().bytes())
                            .isEqualTo(each.getValue());
                }
                assertThat(segments()).containsAnyElementsOf(segments);
            }
            overwrite(store);
            assertThat(segments()).doesNotContainAnyElementsOf(segments);
        }
    }

    void uploadKeepsItsPieces() {
        byte[] value = samples.bytes(100_000);
        Key key = Key.of("uploaded");
        try (Store store = open()) {
            try (Upload upload = store.upload()) {
                upload.append(ByteBuffer.wrap(value)).join();
                overwrite(store);
                NewValue uploaded = Threads.join(upload.finish());
                overwrite(store);
                store.commit(Transaction.of(new Operation.Put(key, uploaded)));
            }
            overwrite(store);
            assertThat(store.get(key).orElseThrow().value().bytes()).isEqualTo(value);
        }
    }

    void imageKeepsItsFiles() throws IOException {
        SimDisk backup = new SimDisk();
        SimDisk target = new SimDisk();
        Map<Key, byte[]> then;
        try (Store store = open()) {
            overwrite(store);
            then = Map.copyOf(written);
            try (Upload abandoned = store.upload()) {
                // Makes segments whose files only an image needs.
                abandoned.append(ByteBuffer.wrap(new byte[800_000])).join();
            }
            try (BackupDirectory directory = BackupDirectory.open(backup, new SimClock());
                    BackupSource source = new BackupSource(store.core().image(), directory.held())) {
                overwrite(store);
                overwrite(store);
                for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                    directory.accept(part.get());
                }
            }
        }
        StoreRestore.restore(
                FinishedBackup.on(backup),
                new StorePorts(target, new SimClock(5), new SimRandomness(5), false),
                CopiedStore.STORE,
                1000,
                SmallStore.OPTIONS);
        try (Store restored = CopiedStore.open(target)) {
            for (Map.Entry<Key, byte[]> each : then.entrySet()) {
                assertThat(restored.get(each.getKey()).orElseThrow().value().bytes())
                        .isEqualTo(each.getValue());
            }
        }
    }

    /// Gives every key several new values, and remembers the last one.
    private void overwrite(Store store) {
        for (int i = 0; i < 6 * KEYS; i++) {
            Key key = Key.of("key" + i % KEYS);
            byte[] value = samples.bytes(VALUE_BYTES);
            store.put(key, value);
            written.put(key, value);
        }
    }

    private List<String> segments() {
        List<String> segments = new ArrayList<>(disk.atRest().files());
        segments.removeIf(name -> !name.startsWith("journal/"));
        return segments;
    }

    private Store open() {
        return Store.open(
                new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false), OPTIONS);
    }
}
