package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.StoreFailedException;
import dev.longboat.engine.internal.inspect.StoreDoctor;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an open store does when its real directory is moved, replaced or robbed of a file (D5).
final class StoreDirectoryTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(64 << 20).ballastBytes(0).build();

    private Path data;
    private Path moved;

    @BeforeEach
    void name(@TempDir Path temporary) throws IOException {
        data = temporary.toRealPath().resolve("data");
        moved = data.resolveSibling("moved");
    }

    @Test
    void store_thatIsMoved_goesOn_andStaysWhole() throws IOException {
        try (Store store = Store.open(data, OPTIONS)) {
            store.put("before", "1");
            Files.move(data, moved);
            store.put("after", "2");
            store.parts.settle();
            store.checkpoint(data.resolveSibling("checkpoint"));
        }
        assertThat(data).doesNotExist();
        assertHolds(moved, "before", "after");
        assertHolds(data.resolveSibling("checkpoint"), "before", "after");
    }

    @Test
    void idleStore_whoseNameIsTaken_fails_andStaysWhole() throws Exception {
        try (Store store = Store.open(data, OPTIONS)) {
            store.put("before", "1");
            Files.move(data, moved);
            Files.createDirectory(data);
            assertThat(store.failure().get(HangTimeout.SECONDS, TimeUnit.SECONDS))
                    .hasMessageContaining(data + " was replaced");
            assertThatThrownBy(() -> store.put("after", "2"))
                    .isInstanceOf(StoreFailedException.class)
                    .hasMessageContaining(moved.toString());
        }
        assertThat(data).isEmptyDirectory();
        assertHolds(moved, "before");
    }

    @Test
    void idleStore_whoseSegmentIsRemoved_fails() throws Exception {
        try (Store store = Store.open(data, OPTIONS);
                Stream<Path> segments = Files.list(data.resolve("journal"))) {
            store.put("before", "1");
            for (Path segment : segments.toList()) {
                Files.delete(segment);
            }
            assertThat(store.failure().get(HangTimeout.SECONDS, TimeUnit.SECONDS))
                    .hasMessageContaining(".seg was removed");
        }
    }

    @Test
    void verifyAndDoctor_leaveTheLockFileAsItIs() throws IOException {
        Store.open(data, OPTIONS).close();
        Path lock = Files.writeString(data.resolve("LOCK"), "as it was");
        assertThat(StoreVerifier.verify(data, _ -> {}).isSound()).isTrue();
        assertThat(StoreDoctor.examine(data, false, _ -> {}).isSound()).isTrue();
        assertThat(lock).hasContent("as it was");
    }

    private static void assertHolds(Path directory, String... keys) {
        try (Store store = Store.open(directory, OPTIONS)) {
            assertThat(keys).allMatch(key -> store.get(Key.of(key)).isPresent());
        }
    }
}
