package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Retention;
import dev.longboat.api.Sweep;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryUpload;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A restore finds the backup that has what was asked for, or names the next best.
final class BackupReaderTest {
    private final SimClock clock = new SimClock();
    private final Store store =
            Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(1), false), StoreOptions.tiny());
    private final ObjectStore objects = ObjectStore.on(new SimDisk());

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        store.close();
    }

    private void backUp() throws IOException {
        RepositoryUpload upload = new BackupRepository(objects).upload("test", clock);
        try (BackupSource source = new BackupSource(store.core().image(), upload.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                upload.accept(part.get());
            }
        }
        upload.publish(() -> {});
    }

    private Optional<Instant> moment() {
        clock.advance(Duration.ofSeconds(4));
        return Optional.of(Instant.ofEpochMilli(clock.wallMillis() - 2000));
    }

    private long restoredRevision(Optional<Instant> time) throws IOException {
        Path data = folder.resolve("data");
        try (BackupReader reader = new BackupReader(
                BackupLocation.parse("place").orElseThrow(), objects, Optional.empty(), (_, name) -> "use " + name)) {
            return reader.restore(
                    BackupMoment.of(time),
                    (disk, at) -> at.isPresent()
                            ? StoreRestore.restoreAsOf(
                                            FinishedBackup.on(disk), data, at.get(), OptionalLong.empty(), _ -> {})
                                    .momentRevision()
                            : StoreRestore.restore(FinishedBackup.on(disk), data, OptionalLong.empty(), _ -> {})
                                    .backupRevision(),
                    _ -> {});
        }
    }

    @Test
    void momentBeforeAPurge_comesFromTheEarlierBackup() throws IOException {
        long revision = store.put("shop/a", "1").revision();
        backUp();
        Optional<Instant> time = moment();
        store.sweep(KeyRange.prefix("shop/"), new Sweep.Purge());
        backUp();

        assertThat(restoredRevision(time)).isEqualTo(revision);
    }

    @Test
    void momentBeforeAShortLivedKey_comesFromTheEarlierBackup() throws IOException {
        store.configure(store.settings().withRetention(new Retention.Versions(3)));
        long revision = store.put("shop/a", "1").revision();
        backUp();
        Optional<Instant> time = moment();
        store.put("tmp", "1");
        store.delete("tmp");
        backUp();

        assertThat(restoredRevision(time)).isEqualTo(revision);
    }

    @Test
    void momentThatNoBackupHas_namesTheOneBefore_andNoDamage() throws IOException {
        store.put("shop/a", "1");
        backUp();
        store.put("shop/b", "1");
        Optional<Instant> time = moment();
        store.sweep(KeyRange.prefix("shop/"), new Sweep.Purge());
        backUp();

        assertThatThrownBy(() -> restoredRevision(time))
                .hasMessageEndingWith("backups/0000000001")
                .hasMessageNotContaining("damaged");
        assertThatThrownBy(() -> restoredRevision(moment())).hasMessageEndingWith("backups/0000000002");
    }

    @Test
    void damage_namesTheNewestBackupWithoutIt_andTheNextBackupIsWhole() throws IOException {
        store.put("a", "1");
        backUp();
        store.put("b", "1");
        backUp();
        backUp();
        for (Map.Entry<String, Long> piece :
                objects.listAfter("pieces", "0000000002").entrySet()) {
            objects.delete("pieces/" + piece.getKey());
            objects.create("pieces/" + piece.getKey(), new byte[piece.getValue().intValue()]);
        }
        assertThatThrownBy(() -> restoredRevision(Optional.empty()))
                .isInstanceOf(CorruptionException.class)
                .hasMessageEndingWith("backups/0000000001");

        backUp();
        assertThat(restoredRevision(Optional.empty())).isEqualTo(store.revision());

        objects.create("backups/0000000005", new byte[10]);
        assertThatThrownBy(() -> restoredRevision(Optional.empty()))
                .isInstanceOf(CorruptionException.class)
                .hasMessageEndingWith("backups/0000000004");
    }
}
