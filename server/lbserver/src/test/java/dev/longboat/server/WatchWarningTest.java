package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.server.node.WatchWarning;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A start names what lets watches miss changes.
final class WatchWarningTest {
    @TempDir
    Path directory;

    @Test
    void revisionsThatLuaRounds_matterOnlyWithTheEtcdApi() {
        try (Store store = Store.open(directory, StoreOptions.tiny())) {
            assertThat(WatchWarning.of(store, true)).isEmpty();
            store.advanceRevision(1_800_000_000_000_000L);
            assertThat(WatchWarning.of(store, true).orElseThrow()).contains("--revision-bump");
            assertThat(WatchWarning.of(store, false)).isEmpty();
        }
    }
}
