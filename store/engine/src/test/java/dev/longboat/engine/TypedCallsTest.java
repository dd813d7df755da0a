package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.testkit.HangTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an embedded store does beyond the contract of all stores.
final class TypedCallsTest {
    private final Store store = Store.inMemory();

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void batchOfAWatch_keepsItsValues_afterTheStoreIsClosed() {
        Value value = Value.of(new byte[100_000]);
        try (Watch watch = store.watch(WatchQuery.key("a"))) {
            store.put(Key.of("a"), value);
            assertThat(watch.hasNext()).isTrue();
            assertThat(watch.revision()).isOne();
            WatchEvent.Put put = (WatchEvent.Put) watch.next().events().getFirst();
            store.close();
            assertThat(watch.revision()).isEqualTo(2);
            assertThat(put.now().value().isLoaded()).isTrue();
            assertThat(put.now().value()).isEqualTo(value);
        }
    }

    @Test
    void waitOfAWatch_endsAtAnInterrupt_andAtItsClose() {
        Watch watch = store.watch(WatchQuery.key("a"));
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> watch.next(Duration.ofDays(1))).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(watch::hasNext, Thread::startVirtualThread);
        watch.close();
        assertThat(waiting).succeedsWithin(HangTimeout.DURATION).isEqualTo(false);
    }

    @Test
    void keptLease_isLostWithItsStore() {
        try (KeptLease lease = store.keepLease(Duration.ofDays(1))) {
            store.close();
            assertThat(lease.lost().resultNow().kind()).isEqualTo(StoreException.Kind.CLOSED);
        }
    }

    @Test
    void urlAsAPath_isRefused(@TempDir Path folder) {
        Path url = folder.resolve("s3://bucket/shop");
        assertThat(List.<ThrowingCallable>of(
                        () -> store.backup(url),
                        () -> store.checkpoint(url),
                        () -> Store.open(url, StoreOptions.defaults()).close(),
                        () -> StoreRestore.restore(url, folder.resolve("data"))))
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("looks like a bucket"));
        assertThat(folder).isEmptyDirectory();
    }
}
