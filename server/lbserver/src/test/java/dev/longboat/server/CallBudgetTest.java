package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Limits;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests how large the budget of calls is if nobody names a size.
final class CallBudgetTest {
    private static final long MIB = 1 << 20;

    private static long budgetMib(long heapMib) throws ConfigException {
        Machine machine = new Machine(2, heapMib * MIB, 1024 * MIB, 1024);
        ServerConfig config = ConfigReading.config(new Settings(Map.of(), List.of(), List.of()), machine);
        return config.callBudgetBytes() / MIB;
    }

    @Test
    void smallestContainer_stillTakesTheLongestRequest() throws ConfigException {
        assertThat(budgetMib(80) * MIB / 5).isGreaterThan(Limits.REQUEST_BYTES_MAX);
    }

    /// A connection gets a fifth, which is enough for the longest request.
    @Test
    void smallHeap_hasRoomForTwiceTheBudget() throws ConfigException {
        assertThat(budgetMib(300)).isEqualTo(86);
    }

    @Test
    void largeHeap_givesThreeEighths() throws ConfigException {
        assertThat(budgetMib(512)).isEqualTo(192);
        assertThat(budgetMib(1024)).isEqualTo(384);
    }
}
