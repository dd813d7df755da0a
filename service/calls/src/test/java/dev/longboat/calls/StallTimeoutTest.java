package dev.longboat.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: callers that stand still are cut off, and those that move or have nothing to do are not.
/// Method: the test calls `look()` instead of letting time pass.
final class StallTimeoutTest {
    private final ByteBudget budget = new ByteBudget(1000);
    private final ConnectionBudget connectionBudget = budget.open();
    private final StallTimeout stallTimeout = new StallTimeout(budget, Duration.ofSeconds(20), Duration.ofSeconds(1));

    private static final class Caller implements ActiveCall {
        private long position;
        private boolean isInTheWay;
        private final List<String> ends = new ArrayList<>();

        Caller(long position) {
            this.position = position;
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public boolean isInTheWay() {
            return isInTheWay;
        }

        @Override
        public void cutOff(Failure why) {
            ends.add(why.reason().name());
            position = OVER;
        }
    }

    private Caller begin(long position) {
        Caller caller = new Caller(position);
        connectionBudget.begin(caller);
        return caller;
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            stallTimeout.look();
        }
    }

    @Test
    void callerThatStandsStill_isCutOff_andOthersAreNot() {
        Caller silent = begin(0);
        Caller quiet = begin(ActiveCall.AT_REST);
        Caller slow = begin(0);
        for (int i = 0; i < 10; i++) {
            look(10);
            slow.position++;
        }
        assertThat(silent.ends).containsExactly("CALLER_SILENT");
        assertThat(quiet.ends).isEmpty();
        assertThat(slow.ends).isEmpty();
    }

    @Test
    void answerInTheWay_isEnded_evenIfItsCallerIsNotWaitedFor() {
        Caller waitingForATurn = begin(ActiveCall.AT_REST);
        waitingForATurn.isInTheWay = true;
        look(5);
        assertThat(waitingForATurn.ends).isEmpty();
        look(1);
        assertThat(waitingForATurn.ends).containsExactly("CALLER_SILENT");
    }

    @Test
    void fullBudget_makesPatienceShort() {
        Caller silent = begin(0);
        look(10);
        assertThat(silent.ends).isEmpty();
        budget.open().take(1000 + ConnectionBudget.OWN_BYTES);
        look(1);
        assertThat(silent.ends).hasSize(1);
    }

    @Test
    void whatIsOver_makesPlaceForOthers() {
        for (int i = 0; i < 10_000; i++) {
            begin(0).position = ActiveCall.OVER;
        }
        Caller silent = begin(0);
        assertThat(connectionBudget.begun().length()).isLessThan(20);
        look(21);
        assertThat(silent.ends).hasSize(1);
    }
}
