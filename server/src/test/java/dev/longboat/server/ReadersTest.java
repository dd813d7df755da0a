package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests how many threads read from the disk.
final class ReadersTest {
    private static final long MIB = 1 << 20;

    private static ServerConfig config(int processors, long heapMib) throws ConfigException {
        Machine machine = new Machine(processors, heapMib * MIB, 1024 * MIB, 1024);
        return ConfigReading.config(new Settings(Map.of(), List.of(), List.of()), machine);
    }

    /// Each reader may hold a value of 16 MiB that is not counted yet.
    @Test
    void manyProcessors_getOnlyTheReadersThatTheHeapHasRoomFor() throws ConfigException {
        assertThat(config(32, 256).readers()).isEqualTo(4);
        assertThat(config(32, 2048).readers()).isEqualTo(32);
        assertThat(config(4, 2048).readers()).isEqualTo(8);
        assertThat(config(1, 128).readers()).isEqualTo(4);
    }
}
