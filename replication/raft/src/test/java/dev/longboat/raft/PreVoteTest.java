package dev.longboat.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A node learns the term from a refused pre-vote, which the code calls a trial (RA9).
final class PreVoteTest {
    /// Each of the two refuses the other: one for its old term, and one for its short log.
    @Test
    void onlyNodeWhoseLogCanWin_isElected_thoughTheOtherIsTermsAhead() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()))) {
            NodeId longer = trio.leader();
            NodeId ahead = trio.followers().getFirst();
            NodeId gone = trio.followers().getLast();
            trio.store(longer).put("key", "committed");
            long term = trio.node(longer).status().term();
            trio.cutOnly(longer);
            var _ = trio.store(longer)
                    .commitAsync(
                            Transaction.of(new Operation.Put(Key.of("key"), NewValue.of("only here".getBytes(UTF_8)))));
            trio.lose(envelope -> envelope.message() instanceof Message.VoteReply vote && !vote.isTrial());
            trio.runUntil(() -> trio.node(ahead).status().term() > term + 1 && !trio.leads(longer));

            trio.cutOnly(gone);
            trio.lose(_ -> false);
            trio.pass(Duration.ofSeconds(20));

            assertThat(trio.leads(longer)).isTrue();
            assertThat(trio.store(ahead).get("key").orElseThrow().value().text())
                    .isEqualTo("only here");
        }
    }
}
