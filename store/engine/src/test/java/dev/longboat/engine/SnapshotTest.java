package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.StoreClosedException;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A closed snapshot refuses every call. It releases its files only once, because others hold the
/// same files.
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SnapshotTest {
    private static final Key KEY = Key.of("key");

    @Test
    void closedSnapshot_refuses_andDisturbsNobody() {
        SimDisk disk = new SimDisk();
        try (Store store = SmallStore.open(disk)) {
            store.put(KEY, new byte[3]);
            Snapshot snapshot = store.snapshot();
            KeyCursor cursor = snapshot.range(KeyRange.all(), Order.ASCENDING);
            snapshot.close();
            assertThat(cursor.next()).isTrue();
            cursor.close();
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> snapshot.get(KEY)).isInstanceOf(StoreClosedException.class);
                assertThatThrownBy(() -> snapshot.count(KeyRange.all())).isInstanceOf(StoreClosedException.class);
                snapshot.close();
            }
            assertThat(store.get(KEY).orElseThrow().value().bytes()).hasSize(3);
        }
        disk.requireAllClosed();
    }
}
