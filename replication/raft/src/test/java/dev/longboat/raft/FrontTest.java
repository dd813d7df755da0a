package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what sets a front apart from other learners (RA12).
final class FrontTest {
    private static final NodeOptions OPTIONS = new NodeOptions(StoreOptions.tiny(), 16 << 10, 16 << 10);

    @Test
    @Tag("ci")
    void front_isNeverPromoted() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId front = trio.addLearner(true);

            CompletableFuture<Reform.Outcome> outcome = trio.node(trio.leader()).reform(new Reform.Promote(front));
            trio.await(outcome);

            assertThat(outcome.join())
                    .isEqualTo(new Reform.Outcome.Refused(front + " is a front server, and never gets a vote"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void learnerThatLagsBeyondTheBacklog_mustCopyTheStore_onlyIfItIsAFront(boolean isFront) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId learner = trio.addLearner(isFront);
            CompletableFuture<Void> exchanged = trio.node(learner).exchanged();

            trio.cutOnly(learner);
            for (int i = 0; i < 20; i++) {
                trio.store(trio.leader()).put("key/" + i, "x".repeat(1000));
            }
            trio.cutOnly();
            trio.catchUp(learner, trio.leader());

            assertThat(exchanged.isDone()).isEqualTo(isFront);
        }
    }
}
