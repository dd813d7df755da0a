package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreClock;
import dev.longboat.engine.StoreOptions;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClockVerbTest {
    @Test
    void storeThatIsAhead_saysSo_refusesARevertByTime_andIsCorrected(@TempDir Path data) throws Exception {
        ServedStore served = new ServedStore(data, StoreOptions.tiny());
        try {
            spoil(served.store());
            served.store().put("new", "good");

            assertThat(served.lbclient("stat")).isZero();
            assertThat(served.err()).contains("lbclient clock correct");
            assertThat(served.lbclient("clock")).isEqualTo(12);
            assertThat(served.lbclient("revert", "--prefix", "new", "--as-of", "10s"))
                    .isEqualTo(4);
            assertThat(served.store().get("new")).isPresent();

            assertThat(served.lbclient("clock", "correct")).isZero();
            assertThat(served.lbclient("clock")).isZero();
            assertThat(served.store().put("later", "").stampMs())
                    .isLessThan(served.store().put("new", "").stampMs() - 3_600_000);
        } finally {
            served.close();
        }
    }

    /// Moves the commit time a day ahead, by the request with which a correction moves it back.
    private static void spoil(Store store) {
        long tomorrow = StoreClock.of(store).now().plus(Duration.ofDays(1)).toEpochMilli();
        var _ = store.put(
                Key.of(Keyspace.SITES, "T"),
                ByteBuffer.allocate(Long.BYTES).putLong(tomorrow).array());
    }
}
