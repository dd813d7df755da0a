package dev.longboat.engine.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.engine.internal.core.WriteOutcome.Kind;
import dev.longboat.engine.internal.shared.Slip;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// A missing slip means "not applied" only where none can have been lost.
final class ClientSlipsTest {
    private final ClientSlips slips = new ClientSlips(1000);

    /// Returns the id of a write in term 1 that was sent just before this revision.
    private static WriteId before(long revision) {
        return new WriteId(7, revision, 1, revision - 1);
    }

    private void apply(long revision) {
        Slip slip = ClientSlips.slip(before(revision), "ada", new Commit(revision, true, true, List.of()));
        slips.applied(1, revision, Optional.of(List.of(slip)));
    }

    private Kind outcome(WriteId id) {
        return slips.find(id, "ada", false).kind();
    }

    @Test
    void slipsBeyondTheBudget_becomeUnknown_andNeverNotApplied() {
        LongStream.rangeClosed(2, 100).forEach(this::apply);
        slips.applied(2, 100, Optional.of(List.of()));

        assertThat(LongStream.rangeClosed(2, 100)
                        .mapToObj(revision -> outcome(before(revision)))
                        .distinct())
                .containsExactly(Kind.UNKNOWN, Kind.APPLIED);
        assertThat(outcome(new WriteId(8, 99, 1, 99)))
                .as("same hash, other client")
                .isEqualTo(Kind.NOT_APPLIED);
    }

    @Test
    void missingSlip_countsOnlyWhenItsTermIsOver_andAfterTheLastGapInIt() {
        slips.applied(1, 2, Optional.empty());
        assertThat(outcome(before(3))).isEqualTo(Kind.UNKNOWN);

        slips.applied(2, 9, Optional.empty());
        assertThat(outcome(before(2))).isEqualTo(Kind.UNKNOWN);
        assertThat(outcome(before(3))).isEqualTo(Kind.NOT_APPLIED);
    }
}
