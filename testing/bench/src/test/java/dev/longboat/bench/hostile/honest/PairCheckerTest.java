package dev.longboat.bench.hostile.honest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.bench.checking.Tally;
import dev.longboat.client.Fault;
import dev.longboat.client.Faults;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that an honest client accepts a correct server, and detects one that breaks its promises
/// (F1). A checker that accepts errors would prove nothing.
final class PairCheckerTest {
    private static final int ACTS = 400;

    private final MemoryServer server = MemoryServer.start();
    private final Tally tally = new Tally();
    private final ServiceClock clock = new ServiceClock();
    private final PairChecker checker =
            new PairChecker(server.endpoint(), "honest/keeper", 7, new Complaints("a test", tally), () -> clock);

    @AfterEach
    void stop() {
        checker.close();
        server.close();
    }

    @Test
    @Tag("ci")
    void serverThatKeepsItsWord_isFoundRight() {
        act();
        checker.verify();
        assertThat(tally.violations()).isEmpty();
        assertThat(tally.writes()).isGreaterThan(ACTS);
        assertThat(clock.service().calls()).isGreaterThan(ACTS);
        assertThat(clock.service().refusals()).isZero();
    }

    @Test
    @Tag("ci")
    void refusal_isNoFault() {
        for (int i = 0; i < ACTS; i++) {
            if (i % 10 == 0) {
                server.order(new Fault.Refuse(Faults.overloaded()));
            }
            checker.act();
        }
        checker.verify();
        assertThat(tally.violations()).isEmpty();
        assertThat(tally.refusals()).isPositive();
        assertThat(clock.service().refusals()).isGreaterThanOrEqualTo(tally.refusals());
    }

    @Test
    @Tag("ci")
    void writeThatIsToldAsRefused_andIsThere_isSeen() {
        for (int i = 0; i < ACTS; i++) {
            if (i % 10 == 0) {
                server.order(new Fault.LoseAnswer(Faults.overloaded()));
            }
            checker.act();
        }
        assertThat(tally.violations()).anyMatch(wrong -> wrong.contains("which was told as not done"));
    }

    @Test
    @Tag("ci")
    void writeOfUnknownOutcome_mayBeThereOrNot() {
        for (int i = 0; i < ACTS; i++) {
            if (i % 20 == 0) {
                server.order(new Fault.LoseAnswer(Faults.lost()));
            } else if (i % 20 == 10) {
                server.order(new Fault.Refuse(Faults.storeFailed()));
            }
            checker.act();
        }
        checker.verify();
        assertThat(tally.violations()).isEmpty();
        assertThat(tally.doubts()).isPositive();
    }

    @Test
    @Tag("ci")
    void keyThatIsGone_isSeen() {
        act();
        try (LongboatClient other = TestClients.connect(server.endpoint());
                RangeCursor pairs = other.prefix("honest/keeper")) {
            KeyValue any = pairs.next();
            assertThat(other.delete(any.key())).isTrue();
        }
        checker.verify();
        assertThat(tally.violations()).singleElement().asString().contains("holds nothing afterwards");
    }

    @Test
    void complaint_namesTheOccasion_andIsMadeOnce() {
        Complaints complaints = new Complaints("seed 7, round 3, unread-ranges", tally);
        for (String found : List.of("2", "3")) {
            complaints.expect(false, "a count is right", () -> found + " instead of 1");
        }
        assertThat(tally.violations())
                .containsExactly("seed 7, round 3, unread-ranges: a count is right; found: 2 instead of 1");
        assertThat(tally.comparisons()).isEqualTo(2);
    }

    private void act() {
        for (int i = 0; i < ACTS; i++) {
            checker.act();
        }
    }
}
