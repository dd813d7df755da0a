package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.StoreClosedException;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Shows that a backup which is being read keeps no node from replacing its store.
final class SnapshotDuringBackupTest {
    @Test
    void onWindows_theBackupFails_andTheNodeGoesOn() throws IOException {
        try (Trio trio = new Trio(new NodeOptions(StoreOptions.tiny(), 0, 1 << 20))) {
            NodeId lagging = trio.followers().getFirst();
            trio.disk(lagging).likeWindows();
            put(trio, "early/");
            trio.catchUp(lagging, trio.leader());
            CompletableFuture<Void> exchanged = trio.node(lagging).exchanged();

            try (Image image = trio.store(lagging).core().image()) {
                ImageFile table = image.files().stream()
                        .filter(file -> file.kind() == ImageFile.Kind.TABLE)
                        .findFirst()
                        .orElseThrow();
                assertThat(image.read(table, 0, ByteBuffer.allocate(1))).isEmpty();
                trio.cutOnly(lagging);
                put(trio, "late/");
                trio.pass(Duration.ofSeconds(20));
                put(trio, "last/");
                trio.cutOnly();
                trio.runUntil(exchanged::isDone);
                trio.catchUp(lagging, trio.leader());

                assertThat(trio.store(lagging).get("late/0")).isPresent();
                assertThatThrownBy(() -> image.read(table, 1, ByteBuffer.allocate(1)))
                        .isInstanceOf(StoreClosedException.class);
                assertThatThrownBy(() -> image.damageIn(table, 0, table.bytes()))
                        .isInstanceOf(StoreClosedException.class);
            }
        }
    }

    private static void put(Trio trio, String prefix) {
        for (int i = 0; i < 200; i++) {
            trio.store(trio.leader()).put(Key.of(prefix + i), new byte[2000]);
        }
    }
}
