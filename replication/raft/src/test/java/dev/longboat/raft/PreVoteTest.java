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
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Every election begins with a pre-vote, which the code calls a trial, and a node learns the term
/// from one that is refused (RA9).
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

    /// A voter waits for each candidate for whom it has voted. If that one stood again and again
    /// without asking, the voter would never stand.
    @Test
    void candidateThatReachesNoMajority_doesNotKeepItsVoterFromStanding() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()))) {
            NodeId candidate = trio.leader();
            trio.await(trio.node(candidate).reform(new Reform.Promote(trio.addLearner(false))));
            NodeId voter = trio.followers().getFirst();
            Predicate<Envelope> isOnBrokenLink = envelope -> {
                List<NodeId> ends = List.of(envelope.from(), envelope.to());
                return ends.contains(candidate) && !ends.contains(voter);
            };
            trio.lose(isOnBrokenLink);
            var _ = trio.putAsync(candidate, "key", "only at two of four");
            trio.pass(Duration.ofMillis(100));
            long term = trio.node(candidate).status().term();
            trio.lose(envelope -> envelope.message() instanceof Message.RequestVote request
                    ? !request.isTrial() || !envelope.from().equals(candidate)
                    : !(envelope.message() instanceof Message.VoteReply));
            trio.runUntil(() -> trio.node(candidate).status().term() > term);
            trio.lose(
                    envelope -> isOnBrokenLink.test(envelope) || envelope.from().equals(voter));
            trio.pass(Duration.ofSeconds(2));

            trio.lose(isOnBrokenLink);
            trio.pass(Duration.ofSeconds(3));

            assertThat(trio.leads(voter)).isTrue();
            assertThat(trio.node(candidate).status().term()).isLessThanOrEqualTo(term + 2);
        }
    }
}
