package dev.longboat.examples;

import static dev.longboat.examples.StoreFixture.HANG;
import static dev.longboat.examples.StoreFixture.assertFails;
import static dev.longboat.examples.StoreFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.StoreException.Kind;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.MapCache;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cache follows a real server through all that can happen to its data directory (OC13).
@Tag("ci")
final class CacheServerTest {
    private static final StoreOptions SMALL =
            StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build();

    @TempDir
    private Path directory;

    @Test
    void cache_followsARestart_aTrim_aRestore_aCopy_andAnotherStore() throws Exception {
        Path data = directory.resolve("data");
        try (ServedStore server = ServedStore.start(data);
                LongboatClient client = LongboatClient.connect(server.endpoint(), ClientContract.PATIENT);
                MapCache<String, String> cache = flags(client).cache()) {
            StoreMap<String, String> flags = flags(client);
            flags.set("a", "1");
            assertShows(cache, flags, Map.of("a", "1"));

            server.restart(() -> edit(data, store -> {
                assertThat(cache).as("during the outage").hasToString("{a=1}");
                store.checkpoint(directory.resolve("copy"));
                store.backup(directory.resolve("backup"));
                flags(store).set("b", "2");
            }));
            until(() -> cache.equals(Map.of("a", "1", "b", "2")));

            server.restart(() -> edit(data, store -> {
                flags(store).remove("a");
                flags(store).set("b", "3");
                store.trimTo(store.put("other", "").revision());
            }));
            until(() -> cache.equals(Map.of("b", "3")));

            server.restart(() -> {
                move(data, "first");
                StoreRestore.restore(directory.resolve("backup"), data);
            });
            until(() -> cache.equals(Map.of("a", "1")));

            server.restart(() -> {
                move(data, "restored");
                move(directory.resolve("copy"), "data");
            });
            flags.set("c", "4");
            assertShows(cache, flags, Map.of("a", "1", "c", "4"));

            server.restart(() -> move(data, "copied"));
            flags.set("d", "5");
            assertShows(cache, flags, Map.of("d", "5"));

            server.restart(() -> {
                move(data, "second");
                edit(
                        data,
                        store -> List.of("6", "7", "8", "9")
                                .forEach(n -> flags(store).set("e", n)));
            });
            until(() -> cache.equals(Map.of("e", "9")));
        }
    }

    @Test
    void cache_failsWhenItsRightsEnd() throws IOException {
        try (ServedStore server = ServedStore.start(directory);
                LongboatClient client = LongboatClient.connect(server.endpoint(), ClientContract.PATIENT);
                MapCache<String, String> cache = flags(client).cache()) {
            client.access().putUser("root", Optional.of("a long password"), Optional.of(List.of("root")));

            assertFails(Kind.NOT_PERMITTED, () -> cache.awaitRevision(Long.MAX_VALUE, HANG));
            assertFails(Kind.NOT_PERMITTED, () -> cache.get("a"));
        }
    }

    private static void assertShows(MapCache<?, ?> cache, StoreMap<?, ?> map, Map<?, ?> entries)
            throws InterruptedException {
        assertThat(cache.awaitRevision(map.revision(), HANG)).isTrue();
        assertThat(cache).isEqualTo(entries);
    }

    private static StoreMap<String, String> flags(TypedStore store) {
        return store.map("flag/", Codec.TEXT, Codec.TEXT);
    }

    private static void edit(Path data, Consumer<Store> editing) {
        try (Store store = Store.open(data, SMALL)) {
            editing.accept(store);
        }
    }

    private void move(Path from, String name) {
        try {
            Files.move(from, directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
