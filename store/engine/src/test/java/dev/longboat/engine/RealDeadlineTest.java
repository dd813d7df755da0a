package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.ManifestState;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that the time to live of a put is a deadline in real time (E13).
final class RealDeadlineTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final StoreOptions OPTIONS = StoreRestore.OPTIONS;

    private final SimClock clock = new SimClock();
    private Disk disk = new SimDisk();
    private Store store = Store.open(ports(true), OPTIONS);

    private StorePorts ports(boolean hasThreads) {
        return new StorePorts(disk, clock, new SimRandomness(clock.wallMillis()), hasThreads);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void put(String key, Duration ttl) {
        store.put(Operation.put(key, "").living(Lifetime.of(ttl)));
    }

    private void stopFor(Duration pause) {
        store.close();
        clock.advance(pause);
        store = Store.open(ports(true), OPTIONS);
    }

    private Duration remaining(String key) {
        return store.lease(store.get(key).orElseThrow().version().lease())
                .orElseThrow()
                .remaining();
    }

    @Test
    void keysThatExpiredDuringAStop_areGoneWhenTheStoreOpens_andGrantedLeasesAreNot() {
        store.putAll(IntStream.range(0, 2000)
                .mapToObj(i -> Operation.put("code/" + i, "").living(Lifetime.of(Duration.ofSeconds(1 + i % 30))))
                .toList());
        put("session", HOUR);
        store.put(Operation.put("lock", "")
                .living(Lifetime.ofLease(store.grant(Duration.ofSeconds(5)).id())));

        stopFor(Duration.ofMinutes(20));

        assertThat(store.statistics().keys()).isEqualTo(2);
        assertThat(remaining("session")).isEqualTo(Duration.ofMinutes(40));
        assertThat(remaining("lock")).isEqualTo(Duration.ofSeconds(5));
        assertThat(store.parts.manifest().state().features() & ManifestState.REAL_DEADLINES)
                .isNotZero();
    }

    @Test
    void renewal_movesTheDeadlineExactly_alsoOfAShortTime() {
        put("code", Duration.ofSeconds(8));
        clock.advance(Duration.ofSeconds(6));
        store.renew("code");
        stopFor(Duration.ofSeconds(7));
        assertThat(remaining("code")).isEqualTo(Duration.ofSeconds(1));
        stopFor(Duration.ofSeconds(1));
        assertThat(store.get("code")).isEmpty();
    }

    @Test
    void jumpOfTheClockWhileTheStoreRuns_countsNeitherThenNorAtTheNextStart() {
        put("session", HOUR);
        for (int days : new int[] {90, -200}) {
            Duration before = remaining("session");
            clock.stepWall(Duration.ofDays(days));
            clock.advance(Duration.ofSeconds(1));
            stopFor(Duration.ofSeconds(9));
            assertThat(remaining("session")).isEqualTo(before.minusSeconds(10));
        }
    }

    @Test
    void restore_countsTheTimeSinceTheBackup() throws IOException {
        put("code", Duration.ofMinutes(5));
        put("session", HOUR);
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, clock);
                BackupSource source = new BackupSource(store.core().image(), directory.held())) {
            directory.acceptAll(source);
        }
        clock.advance(Duration.ofMinutes(10));
        disk = new SimDisk();
        StoreRestore.restore(FinishedBackup.on(backup), ports(false), "restored", 0, OPTIONS);
        disk = new Subtree(disk, "restored");
        stopFor(Duration.ofMinutes(10));

        assertThat(store.get("code")).isEmpty();
        assertThat(remaining("session")).isEqualTo(Duration.ofMinutes(40));
    }
}
