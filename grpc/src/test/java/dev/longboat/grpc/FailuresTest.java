package dev.longboat.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.proto.v1.ErrorReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FailuresTest {
    @ParameterizedTest
    @EnumSource
    void refusalOfStore_hasTheSameReasonOnTheWire(InvalidRequestException.Reason reason) {
        Failure failure = Failures.ofRead(new InvalidRequestException(reason, "no"));

        assertThat(failure.reason()).hasToString(reason.name());
    }

    /// Clients say in their own words what `applied` means, so the message would repeat them.
    @Test
    void missingLeader_leavesTheOutcomeToTheDetails() {
        Failure failure = Failures.ofWrite(NotLeadingException.before());

        assertThat(failure.status().getDescription()).isEqualTo("no leader can be reached from this node");
        assertThat(failure.metadata()).containsEntry("applied", "no");
    }

    /// G4. A door that writes in several steps translates a failure more than once.
    @Test
    void lostLeader_saysWhetherTheWriteMayBeDone_howeverOftenItIsTranslated() {
        Failure unknown = Failures.ofWrite(NotLeadingException.meanwhile());

        assertThat(Failures.ofWrite(NotLeadingException.before()).metadata()).containsEntry("applied", "no");
        assertThat(unknown.reason()).isEqualTo(ErrorReason.NO_LEADER);
        assertThat(unknown.metadata()).containsEntry("applied", "unknown");
        assertThat(Failures.ofWrite(new RefusedException(unknown))).isEqualTo(unknown);
        assertThat(Failures.ofRead(NotLeadingException.meanwhile())).isEqualTo(unknown);
    }
}
