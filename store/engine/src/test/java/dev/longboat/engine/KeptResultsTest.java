package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows that results which nobody holds any more do not keep a store full.
final class KeptResultsTest {
    @Test
    @Tag("ci")
    void roomOfDeletedValues_comesBack_whenTheirResultsAreOldGarbage(@TempDir Path directory) {
        StoreOptions options = StoreOptions.defaults().withMemoryBytes(32 << 20).toBuilder()
                .retention(Retention.newest())
                .segmentBytes(10 << 20)
                .quotaBytes(24 << 20)
                .build();
        try (Store store = Store.open(directory, options)) {
            int keys = 0;
            while (takes(store, "k" + keys, 1 << 20)) {
                keys++;
            }
            List<Commit> results = new ArrayList<>();
            results.add(store.commit(
                    Transaction.of(new Operation.Delete(KeyRange.all())).keepingPrevious()));
            System.gc(); // They are old now, and the usual short collections pass them by.
            assertThat(results).hasSize(1);
            results.clear();

            await().until(() -> takes(store, "more", 1));
        }
    }

    private static boolean takes(Store store, String key, int bytes) {
        try {
            store.put(Key.of(key), new byte[bytes]);
            return true;
        } catch (ResourceExhaustedException _) {
            return false;
        }
    }
}
