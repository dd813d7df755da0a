package dev.longboat.engine.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// The pace limits a rate, so the time that the work itself takes counts.
final class WorkerDriverTest {
    @Test
    void workThatIsSlowerThanItsPace_neverWaits() {
        SimClock clock = new SimClock(); // It stands still while the driver waits.
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        WorkerDriver.Work work = pace -> {
            for (int second = 0; second < 3; second++) {
                clock.advance(Duration.ofSeconds(1));
                pace.spend(900);
            }
            return !done.complete(true);
        };
        WorkerDriver driver =
                new WorkerDriver("paced", work, clock, new StoreHealth(Runnable::run, () -> {}), () -> {}, 0, 1000);
        driver.start();
        try {
            assertThat(done).succeedsWithin(HangTimeout.DURATION);
        } finally {
            driver.close();
        }
    }
}
