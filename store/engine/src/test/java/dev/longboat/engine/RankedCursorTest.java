package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.read.RankedCursor;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// A walk over the keys of a site passes by none that it could not read.
final class RankedCursorTest {
    @Test
    void cursorThatHasFailed_failsAgain() throws IOException {
        StorePorts ports = new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false);
        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            var _ = store.put("only", "");
            ReadState read = store.parts.reads().beginApplied();
            ScanCursor rows = SiteKeyHistory.of(read, 0, store.parts.values()).keys(KeyRange.all(), Order.ASCENDING);
            try (RankedCursor keys = new RankedCursor(rows, (_, _) -> {
                throw new IOException("what lies beside the key cannot be read");
            })) {
                assertThatThrownBy(keys::next).isInstanceOf(StoreException.class);
                assertThatThrownBy(keys::next).isInstanceOf(StoreException.class);
            } finally {
                read.close();
            }
        }
    }
}
