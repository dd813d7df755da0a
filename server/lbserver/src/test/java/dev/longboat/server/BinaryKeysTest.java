package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.s3.S3Options;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.server.backup.RecoveryCommands;
import dev.longboat.server.config.BackupConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The advice after a recovery meets keys and values that are not text.
final class BinaryKeysTest {
    private static final byte[] BINARY = {(byte) 0xff};

    @Test
    void binaryCheckpoint_countsAsAnUnfinishedCopy(@TempDir Path directory) {
        try (Store store = Store.open(directory, StoreOptions.tiny())) {
            store.put(Key.of(".longboat/import/checkpoint:a/"), BINARY);
        }

        assertThat(RecoveredStore.read(directory).copied()).contains(KeyRange.prefix("a/"));
    }

    @Test
    void binaryKey_getsNoCommand() {
        BackupConfig none = new BackupConfig(
                Optional.empty(),
                new BackupPolicy(Duration.ZERO, KeepPolicy.DEFAULT, Duration.ofDays(7)),
                new S3Options(Map.of(), Optional.empty(), false),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO);

        assertThat(new RecoveryCommands(none).revert(1, Key.of(BINARY))).isEmpty();
    }
}
