package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class OpenCursorsTest {
    @Test
    void forgottenCursor_isClosedByALaterRange_andAReachableOneIsNot() {
        OpenCursors cursors = new OpenCursors();
        List<String> closed = new ArrayList<>();
        try (Store store = Store.open(
                new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false),
                StoreOptions.builder()
                        .memoryBytes(16 << 20)
                        .zeroAheadBytes(0)
                        .ballastBytes(0)
                        .build())) {
            Function<String, SnapshotCursor> opening = name -> {
                SnapshotCursor cursor = (SnapshotCursor) store.prefix(name);
                cursor.wrapClosing(closing -> () -> {
                    closed.add(name);
                    closing.run();
                });
                return cursors.track(cursor);
            };
            store.put("kept", "");
            try (SnapshotCursor kept = opening.apply("kept")) {
                assertThat(opening.apply("forgotten").hasNext()).isFalse();
                while (closed.isEmpty() && !Thread.currentThread().isInterrupted()) {
                    System.gc();
                    cursors.track((SnapshotCursor) store.prefix("later")).close();
                }
                assertThat(closed).containsExactly("forgotten");
                assertThat(kept.hasNext()).isTrue();
            }
        }
    }
}
