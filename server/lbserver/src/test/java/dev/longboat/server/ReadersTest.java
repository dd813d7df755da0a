package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.ReaderPool;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Settings;
import dev.longboat.server.listen.CallThreads;
import dev.longboat.server.listen.WebSide;
import dev.longboat.web.WebThreads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// Tests how many threads read from the disk.
final class ReadersTest {
    private static final long MIB = 1 << 20;

    private static ServerConfig config(int processors, long heapMib) throws ConfigException {
        Machine machine = new Machine(processors, heapMib * MIB, 1024 * MIB, 1024);
        return ConfigReading.config(new Settings(Map.of(), List.of(), List.of()), machine);
    }

    @Test
    void spareReaders_shareWhatIsLeftWithThoseOfTheConsole() throws ConfigException {
        ServerConfig config = config(4, 2048);

        assertThat(config.readers() + 3 * config.spareReaders()).isEqualTo(32);
    }

    /// Each reader may hold a value of 16 MiB that is not counted yet.
    @Test
    void manyProcessors_getOnlyTheReadersThatTheHeapHasRoomFor() throws ConfigException {
        assertThat(config(32, 256).readers()).isEqualTo(4);
        assertThat(config(32, 2048).readers()).isEqualTo(32);
        assertThat(config(4, 2048).readers()).isEqualTo(8);
        assertThat(config(1, 128).readers()).isEqualTo(4);
    }

    @Test
    void longTurnsOfOneConnection_keepNoReaderFromOthers() {
        ByteBudget budget = new ByteBudget(16 * MIB);
        ConnectionBudget greedy = budget.open();
        CallThreads threads = CallThreads.start(2);
        ReaderPool pool = threads.pool(100, 8);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger served = new AtomicInteger();
        try {
            for (int i = 0; i < 20; i++) {
                pool.execute(greedy, () -> {
                    begun.incrementAndGet();
                    released.join();
                });
            }
            await().until(() -> begun.get() == 2);
            pool.execute(budget.open(), served::incrementAndGet);

            await().until(() -> served.get() == 1);
            assertThat(begun).hasValue(2);

            released.complete(true);
            await().until(() -> begun.get() == 20 && threads.readers().getPoolSize() == 2);
        } finally {
            released.complete(true);
            threads.end();
        }
    }

    @Test
    void longTurnsOfFourVisitors_keepNoThreadOfTheConsoleFromOthers() {
        assertServedBeside(4, WebThreads::reading);
    }

    @Test
    void longWorkOfTwoVisitors_keepsNoPreviewFromOthers() {
        assertServedBeside(2, WebThreads::longWork);
    }

    private static void assertServedBeside(int longTurns, Function<WebThreads, Executor> lane) {
        CallThreads services = CallThreads.start(1);
        WebSide.Threads threads = WebSide.Threads.start();
        Executor reading = lane.apply(threads.forWeb(2, services.timer()));
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        AtomicInteger served = new AtomicInteger();
        try {
            for (int i = 0; i < longTurns; i++) {
                reading.execute(released::join);
            }
            reading.execute(served::incrementAndGet);

            await().until(() -> served.get() == 1);
        } finally {
            released.complete(true);
            threads.interrupt();
            services.end();
        }
    }
}
