package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.TypedStore;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What every [TypedStore] does, by its documentation (X3). Each superclass has one topic, and each
/// subclass runs all of them on one kind of store.
abstract class TypedStoreContract extends UndoModelContract {
    @BeforeAll
    void newStore_isAtRevisionOne() {
        assertThat(store().revision()).isOne();
    }

    @Test
    void close_endsWaits_losesLocks_andRefusesLaterCalls(@TempDir Path directory) throws Exception {
        String prefix = prefix();
        TypedStore other = openAnother(directory);
        try (FencedLock lock = other.lock(prefix + "lock");
                Watch watch = other.watch(WatchQuery.prefix(prefix + "job/"))) {
            var taking = new FutureTask<>(
                    () -> assertFails(Kind.CLOSED, () -> other.takeFirst(prefix + "job/", HANG)), true);
            var watching = new FutureTask<>(() -> assertFails(Kind.CLOSED, () -> watch.next(HANG)), true);
            startAndAwaitItsWait(taking);
            startAndAwaitItsWait(watching);

            other.close();

            assertThat(List.of(taking.get(), watching.get())).containsOnly(true);
            assertThat(lock.lost().join()).hasMessageContaining("closed");
            assertThat(lock.isHeld()).isFalse();
        }
        other.close();
        assertFails(Kind.CLOSED, () -> other.get(prefix));
        assertFails(Kind.CLOSED, () -> other.put(prefix, ""));
        assertFails(Kind.CLOSED, () -> other.increment(prefix));
        assertFails(Kind.CLOSED, () -> shown(other.prefix(prefix)));
        assertFails(Kind.CLOSED, () -> other.grant(HOUR));
        assertFails(Kind.CLOSED, () -> other.lock(prefix));
        assertFails(Kind.CLOSED, () -> other.watch(WatchQuery.prefix(prefix)));
        assertFails(Kind.CLOSED, () -> other.history(HistoryQuery.of(prefix)));
    }
}
