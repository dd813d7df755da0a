package dev.longboat.bench.hostile.honest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.bench.checking.Tally;
import dev.longboat.client.Fault;
import dev.longboat.client.Faults;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import org.junit.jupiter.api.Test;

/// Tests that a wrong answer is a violation at once. A late one is a violation only when the caller
/// reports it, after checking that the machine was not busy with other programs.
final class ComplaintsTest {
    private final Tally tally = new Tally();
    private final Complaints complaints = new Complaints("seed 1", tally);

    @Test
    void brokenPromise_isToldOnce_withWhatWasFound() {
        complaints.expect(true, "a count is right", () -> "nothing");
        complaints.expect(false, "a count is right", () -> "3 instead of 4");
        complaints.expect(false, "a count is right", () -> "5 instead of 6");
        assertThat(tally.violations()).containsExactly("seed 1: a count is right; found: 3 instead of 4");
        assertThat(tally.comparisons()).isEqualTo(3);
    }

    @Test
    void lateAnswer_isNoViolation_untilItIsTold() {
        complaints.expectInTime(true, "a list comes within 8 s", () -> "nothing");
        complaints.expectInTime(false, "a list comes within 8 s", () -> "9 s");
        assertThat(tally.violations()).isEmpty();
        assertThat(complaints.late()).isEqualTo(1);
        complaints.reportLate();
        assertThat(tally.violations()).containsExactly("seed 1: a list comes within 8 s; found: 9 s");
    }

    @Test
    void refusedCall_isAViolationAtOnce_andOneWithoutAnAnswerMayBeLate() {
        try (MemoryServer server = MemoryServer.start();
                LongboatClient client =
                        LongboatClient.connect(server.endpoint(), TestClients.OPTIONS.retryAttemptsMax(1))) {
            server.order(new Fault.Refuse(Faults.overloaded()), new Fault.Refuse(Faults.lost()));
            complaints.expectAnswer(false, "a read is not refused", failure(client));
            complaints.expectAnswer(false, "a read is answered", failure(client));
        }
        assertThat(tally.violations()).singleElement().asString().contains("a read is not refused");
        assertThat(complaints.late()).isEqualTo(1);
    }

    private static LongboatException failure(LongboatClient client) {
        return catchThrowableOfType(LongboatException.class, () -> client.get("key"));
    }
}
