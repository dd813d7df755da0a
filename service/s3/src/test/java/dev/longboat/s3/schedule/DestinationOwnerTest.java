package dev.longboat.s3.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A tool tells a running owner from one that has died or stopped.
final class DestinationOwnerTest {
    @ParameterizedTest
    @CsvSource({"runs, true, 10", "dies, false, 30", "stops, false, 1"})
    void owner_countsAsRunning_onlyIfItRenewsItsLease(String fate, boolean isRunning, int seconds) throws IOException {
        SimClock clock = new SimClock();
        SimDisk disk = new SimDisk();
        ObjectStore place = ObjectStore.on(disk);
        var _ = new BackupRepository(place).initialise();
        assertThat(DestinationOwner.of(place)).isEmpty();
        OwnerLease lease = new OwnerLease(() -> ObjectStore.on(disk), clock);
        assertThat(lease.claim(new OwnerLease.Claimant("server-1", "", "db1:/data", true)))
                .isEmpty();
        DestinationOwner owner = DestinationOwner.of(place).orElseThrow();
        long begun = clock.monotonicNanos();

        boolean answer = owner.isRunning(place, clock, () -> {
            clock.advance(Duration.ofSeconds(1));
            if (fate.equals("runs")) {
                lease.renew();
            } else if (fate.equals("stops")) {
                lease.release();
            }
        });

        assertThat(owner.address()).isEqualTo("db1:/data");
        assertThat(answer).isEqualTo(isRunning);
        assertThat(Duration.ofNanos(clock.monotonicNanos() - begun)).hasSeconds(seconds);
    }
}
