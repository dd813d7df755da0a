package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.View;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A pause of the store or a jump of the clock ages history only after a day with that clock.
final class PausedAgeingTest {
    private static final Duration AGE = Duration.ofDays(30);
    private static final Duration JUMP = Duration.ofDays(90);
    private static final Key PRICE = Key.of("shop/price");

    private final SimClock clock = new SimClock();
    private final SimDisk disk = new SimDisk();
    private Store store = open();
    private long first;

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startWithTheClockAhead_forgetsOnlyAfterADay(boolean isRule) {
        begin(isRule);
        restartAfter(JUMP);

        run(Duration.ofHours(23));
        assertKept();
        run(Duration.ofHours(2));
        assertForgotten();
    }

    @Test
    void commitsOfTheWrongClock_doNotMisleadLaterStarts_andTheirRunsAddUp() {
        begin(false);
        restartAfter(JUMP);
        store.put("stamped", "ahead");
        for (int start = 0; start < 4; start++) {
            restartAfter(Duration.ZERO);
            run(Duration.ofHours(5));
            store.put("stamped", "ahead");
        }
        assertKept();

        run(Duration.ofHours(6));
        assertForgotten();
    }

    @Test
    void jumpWhileRunning_doesNotCountAtTheNextStart() {
        begin(false);
        clock.stepWall(JUMP);
        run(Duration.ofMinutes(10));
        store.put("stamped", "ahead");
        restartAfter(Duration.ZERO);

        run(Duration.ofHours(20));
        assertKept();
    }

    @Test
    void clockThatIsCorrectedWithinTheDay_costsNothing() {
        begin(false);
        restartAfter(JUMP);
        run(Duration.ofHours(20));
        clock.stepWall(JUMP.negated());

        run(Duration.ofDays(2));
        assertKept();
        assertThat(disk.atRest().files()).doesNotContain("AGEING");
    }

    @Test
    void programThatRunsBrieflyEachDay_forgetsInTheEnd() {
        begin(false);
        for (int day = 0; day < 100; day++) {
            restartAfter(Duration.ofDays(1));
            store.parts.background().wake();
            if (day == 28) {
                assertKept();
            }
        }
        assertForgotten();
    }

    private void begin(boolean isRule) {
        if (isRule) {
            store.configureRetentionRules(List.of(RetentionRule.of("shop/", AGE)));
        } else {
            store.configure(store.settings().withRetention(new Retention.Age(AGE)));
        }
        first = store.put(PRICE, new byte[] {1}).revision();
        run(Duration.ofMinutes(5));
        store.put(PRICE, new byte[] {2});
    }

    private void assertKept() {
        assertThat(store.get(PRICE, View.at(first)).orElseThrow().value().bytes())
                .containsExactly(1);
    }

    private void assertForgotten() {
        assertThat(Math.max(store.oldestRevision(), store.parts.state().reach().horizonMax()))
                .isGreaterThan(first);
    }

    private void restartAfter(Duration pause) {
        store.close();
        clock.stepWall(pause);
        store = open();
    }

    private void run(Duration time) {
        for (long minutes = 0; minutes < time.toMinutes(); minutes += 5) {
            clock.advance(Duration.ofMinutes(5));
            store.parts.background().wake();
        }
    }

    private Store open() {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), StoreOptions.tiny());
    }
}
