package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.longboat.access.UnreadChangeException;
import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.StoreLockedException;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Writing;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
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

    @Test
    void changeOfUsersThatCannotBeReadBack_isToldAsApplied() {
        Failure failure = Failures.ofWrite(new UnreadChangeException(new CorruptionException("no", new IOException())));

        assertThat(failure.reason()).isEqualTo(ErrorReason.CORRUPTION);
        assertThat(failure.metadata()).containsEntry("applied", "yes");
    }

    /// G4. An API that writes in several steps translates a failure more than once.
    @Test
    void lostLeader_saysWhetherTheWriteMayBeDone_howeverOftenItIsTranslated() {
        Failure unknown = Failures.ofWrite(NotLeadingException.meanwhile());

        assertThat(Failures.ofWrite(NotLeadingException.before()).metadata()).containsEntry("applied", "no");
        assertThat(unknown.reason()).isEqualTo(ErrorReason.NO_LEADER);
        assertThat(unknown.metadata()).containsEntry("applied", "unknown");
        assertThat(Failures.ofWrite(new RefusedException(unknown))).isEqualTo(unknown);
        assertThat(Failures.ofRead(NotLeadingException.meanwhile())).isEqualTo(unknown);
    }

    @Test
    void details_haveTheCodeTheMessageTheDomainAndTheDelay() throws IOException {
        var details = new Failure(ErrorReason.OVERLOADED, "busy", Map.of(), 2050).details();

        assertThat(details.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED.value());
        assertThat(details.getMessage()).isEqualTo("busy");
        assertThat(details.getDetails(0).unpack(ErrorInfo.class).getDomain()).isEqualTo("longboat.dev");
        assertThat(details.getDetails(1).unpack(RetryInfo.class))
                .isEqualTo(MessageText.parse("retry_delay{seconds:2 nanos:50000000}", RetryInfo.class));
    }

    @Test
    void longMessage_losesItsMiddle() {
        assertThat(Failure.of(ErrorReason.CONFLICT, "a".repeat(300) + "z".repeat(300))
                        .message())
                .isEqualTo("a".repeat(249) + "…" + "z".repeat(249));
    }

    /// G4.
    @Test
    void writeThatMeetsATroubledStore_isToldWhatIsKnown() {
        IOException cause = new IOException("the disk");

        assertThat(told(new StoreFailedException("failed", cause))).isEqualTo("STORE_FAILED {applied=unknown}");
        assertThat(told(ResourceExhaustedException.diskFull("a put", 1, 9)))
                .isEqualTo("DISK_FULL {applied=no, free_bytes=1, needed_bytes=9}");
        assertThat(told(ResourceExhaustedException.diskFull("a put", -1, 9))).isEqualTo("DISK_FULL {applied=no}");
        assertThat(List.of(
                        new BackupException("odd"),
                        new StoreFormatException("odd", cause),
                        new StoreLockedException("odd", cause)))
                .allMatch(odd -> told(odd).startsWith("INTERNAL_ERROR {applied=unknown, incident="));
        assertThat(told(new CompletionException("without a cause", null))).startsWith("INTERNAL_ERROR");
        assertThat(told(new RefusedException(Failure.overloaded("bytes", 1).applied())))
                .isEqualTo("OVERLOADED {applied=yes, limit=bytes}");
    }

    /// G7.
    @Test
    void writeWhoseAnswerCannotBeMade_isToldAsDone() {
        List<ForwardingResponder.Outcome> outcomes = new ArrayList<>();
        Failure failure = Failure.of(ErrorReason.CORRUPTION, "damaged");
        try (StillService service = new StillService(StoreOptions.tiny())) {
            Writing.tell(
                    new ForwardingResponder(
                            service.access.withoutCredentials(), service.connectionBudget, outcomes::add),
                    () -> {
                        throw new RefusedException(failure);
                    });
        }

        assertThat(outcomes).containsExactly(new ForwardingResponder.Failed(failure.applied()));
    }

    @Test
    void log_hasEveryIncident_andRepeatedFailuresLessAndLessOften() {
        String file = UUID.randomUUID().toString(); // The process counts failures by file.
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("dev.longboat.grpc.Failures");
        logger.setFilter(entry -> {
            lines.add(new SimpleFormatter().formatMessage(entry));
            return false;
        });
        try {
            for (int i = 0; i < 3; i++) {
                var _ = Failures.ofRead(new CorruptionException("rot", new DamagedFileException(file, 0, "rot")));
                var _ = Failures.counted(Failure.of(ErrorReason.DISK_FULL, "full", "file", file));
            }
            Failure incident = Failures.ofRead(new IllegalStateException());

            assertThat(lines)
                    .contains("rot (failure 1)", "rot (failure 2)", "DISK_FULL, refusal 2: full")
                    .doesNotContain("rot (failure 3)", "DISK_FULL, refusal 3: full")
                    .contains("incident " + incident.metadata().get("incident"));
        } finally {
            logger.setFilter(null);
        }
    }

    private static String told(Throwable thrown) {
        return OpenService.reason(Failures.ofWrite(thrown).details());
    }
}
