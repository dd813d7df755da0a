package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LeaseTimer.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A lease ends for its holder before it ends for the server, whatever happens to its renewals
/// (K8), and short interruptions do not end it. The tests run [LeaseTimer] in simulated time. The
/// simulated server keeps leases to the millisecond, and the network refuses, loses and delays
/// requests.
final class LeaseTimerTest {
    private static final Duration TTL = Duration.ofSeconds(20);

    /// A time in which requests fail.
    ///
    /// @param fromMs the first millisecond of the interruption
    /// @param toMs   the first millisecond after it
    /// @param silent whether requests get no answer at all, instead of an error
    private record Interruption(long fromMs, long toMs, boolean silent) {}

    /// A holder and a server, with a network between them that is interrupted at times.
    private static final class Simulation {
        private record Answer(long sentMs, long arrivesMs, boolean good) {}

        private final List<Interruption> interruptions;
        private final long delayMsMax;
        private final Random random;
        private final LeaseTimer timer = new LeaseTimer(TTL, at(0));
        private final List<Answer> answers = new ArrayList<>();
        private long serverEndsMs;

        Simulation(List<Interruption> interruptions, long delayMsMax, Random random) {
            this.interruptions = interruptions;
            this.delayMsMax = delayMsMax;
            this.random = random;
            this.serverEndsMs = delay() + TTL.toMillis();
        }

        private long delay() {
            return random.nextLong(delayMsMax + 1);
        }

        /// Runs until the holder considers the lease ended, and returns when that was. If it never
        /// does, returns `untilMs`.
        long endsMs(long untilMs) {
            for (long now = 0; now < untilMs; now++) {
                hear(now);
                if (timer.isOver(at(now))) {
                    return now;
                }
                assertThat(now).as("held, but ended on the server").isLessThan(serverEndsMs);
                if (timer.isDue(at(now))) {
                    timer.asked(at(now));
                    ask(now);
                }
            }
            return untilMs;
        }

        private void hear(long now) {
            for (Answer answer : List.copyOf(answers)) {
                if (answer.arrivesMs() <= now) {
                    answers.remove(answer);
                    if (answer.good()) {
                        timer.renewed(at(answer.sentMs()));
                    } else {
                        timer.failed(at(answer.sentMs()), at(now));
                    }
                }
            }
        }

        private void ask(long now) {
            for (Interruption each : interruptions) {
                if (each.fromMs() <= now && now < each.toMs()) {
                    if (!each.silent()) {
                        answers.add(new Answer(now, now + 1, false));
                    }
                    return;
                }
            }
            long arrives = now + delay();
            if (arrives < serverEndsMs) {
                serverEndsMs = arrives + TTL.toMillis();
                answers.add(new Answer(now, arrives + delay(), true));
            }
        }
    }

    private static Moment at(long ms) {
        return new Moment(Duration.ofMillis(ms).toNanos(), ms);
    }

    private static long endsMs(long untilMs, Interruption... interruptions) {
        return new Simulation(List.of(interruptions), 2, new Random(1)).endsMs(untilMs);
    }

    /// Tests K8 with random interruptions and delays.
    @Test
    @Tag("ci")
    void holder_neverBelievesInALeaseThatHasEnded_whateverItsRenewalsMeet() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Interruption> interruptions = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                long from = random.nextLong(100_000);
                interruptions.add(new Interruption(from, from + random.nextLong(25_000), random.nextBoolean()));
            }
            long delayMsMax = random.nextBoolean() ? 5 : 8_000;
            assertThat(new Simulation(interruptions, delayMsMax, random).endsMs(150_000))
                    .as("seed %d", seed)
                    .isPositive();
        }
    }

    @Test
    void leaseOfWhichNothingIsHeard_endsATimeToLiveAfterTheLastRequestThatWasAnswered() {
        long lastAnswered = 2 * TTL.toMillis() / 3 + 2;
        for (boolean silent : new boolean[] {true, false}) {
            assertThat(endsMs(100_000, new Interruption(lastAnswered, 100_000, silent)))
                    .isBetween(lastAnswered + TTL.toMillis() - 30, lastAnswered + TTL.toMillis());
        }
    }

    @Test
    void interruptionsThatLeaveAMomentOfTheTimeToLive_doNotEndTheLease() {
        for (boolean silent : new boolean[] {true, false}) {
            assertThat(endsMs(
                            100_000,
                            new Interruption(5_700, 8_200, silent),
                            new Interruption(12_700, 15_200, silent),
                            new Interruption(20_000, 29_000, silent),
                            new Interruption(40_000, 49_000, silent)))
                    .isEqualTo(100_000);
        }
        assertThat(endsMs(100_000, new Interruption(6_000, 19_000, false))).isEqualTo(100_000);
    }

    @Test
    void healthyLease_isRenewedThreeTimesInItsTimeToLive() {
        LeaseTimer timer = new LeaseTimer(TTL, at(0));
        assertThat(timer.idleNanos(at(0))).isEqualTo(TTL.toNanos() / 3);
        timer.asked(at(7_000));
        timer.renewed(at(7_000));
        assertThat(timer.idleNanos(at(7_010)))
                .isEqualTo(TTL.toNanos() / 3 - Duration.ofMillis(10).toNanos());
    }

    /// When a machine has slept, its monotonic clock may not have advanced. When a process was
    /// suspended, both clocks have advanced, but none of its threads has run yet.
    @Test
    void question_isAnsweredByTheClocks_notByWhoeverHasRun() {
        LeaseTimer timer = new LeaseTimer(TTL, at(0));
        long slept = TTL.toMillis();
        assertThat(timer.isHeld(at(100))).isTrue();
        assertThat(timer.isHeld(at(slept))).isFalse();
        Moment awake = new Moment(at(100).nanos(), slept);
        assertThat(timer.isHeld(awake)).isFalse();
        timer.renewed(awake);
        assertThat(timer.isHeld(awake)).isTrue();
    }

    @Test
    void lateAnswer_countsFromItsOwnRequest() {
        LeaseTimer timer = new LeaseTimer(TTL, at(0));
        timer.asked(at(7_000));
        timer.asked(at(11_000));
        timer.renewed(at(11_000));
        timer.renewed(at(7_000));
        assertThat(timer.isOver(at(30_900))).isFalse();
        assertThat(timer.isOver(at(31_000))).isTrue();
    }
}
