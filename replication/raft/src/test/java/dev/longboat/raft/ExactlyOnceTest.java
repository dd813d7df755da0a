package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.WriteId;
import dev.longboat.engine.internal.shared.Caller;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A write happens once through a change of leader, for the callers of a node (RA10) and for remote
/// clients (RA19).
final class ExactlyOnceTest {
    private static final Transaction PUT =
            Transaction.of(Operation.put("key", "next")).by("ada");

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId first = trio.followers().getFirst();
    private final NodeId second = trio.followers().getLast();
    private final long term = trio.node(leader).status().term();

    ExactlyOnceTest() throws IOException {
        trio.store(first).put("key", "first");
    }

    @AfterEach
    void close() {
        trio.close();
    }

    private WriteId id() {
        return new WriteId(7, 1, term, trio.store(leader).revision());
    }

    private <T> T await(CompletableFuture<T> future) {
        trio.await(future);
        return future.join();
    }

    private Optional<Commit> commit(NodeId node, WriteId id) {
        return await(id.commit(trio.store(node).core(), PUT, new Caller()));
    }

    private Optional<Commit> resolve(NodeId node, WriteId id) {
        return await(id.resolve(trio.store(node).core(), PUT));
    }

    private static void assertUnknown(Runnable call) {
        assertThatThrownBy(call::run)
                .cause()
                .isInstanceOfSatisfying(
                        NotLeadingException.class,
                        lost -> assertThat(lost.perhapsDone()).isTrue());
    }

    private long versions() {
        return trio.store(first).get("key").orElseThrow().version().version();
    }

    private void replaceLeader() {
        trio.cutOnly(leader);
        trio.runUntil(() -> trio.leads(first) || trio.leads(second));
    }

    /// Lets the leader append a write of a node and lose the lead, but stay alive.
    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void writeUnderALeaderThatIsDeposed_isAnswered_andAppliedOnce(boolean isAtLeader, boolean survives) {
        long before = trio.store(leader).revision();
        trio.lose(envelope -> survives
                ? envelope.message() instanceof Message.AppendReply reply && reply.term() == term
                : envelope.message() instanceof Message.AppendEntries append && append.term() == term);

        Commit commit = await(trio.store(isAtLeader ? leader : first).commitAsync(PUT));

        assertThat(trio.node(first).status().term()).isGreaterThan(term);
        assertThat(commit.revision()).isEqualTo(before + 1);
        assertThat(versions()).isEqualTo(2);
    }

    @Test
    void writeAtALeaderThatStaysCutOff_isUnknown() {
        trio.cutOnly(leader);
        assertUnknown(() -> await(trio.store(leader).commitAsync(PUT)));
    }

    @Test
    void appliedWrite_isFoundAtEveryNode_butOnlyByItsAuthorAndWithItsKeys() {
        WriteId id = id();
        long revision = commit(first, id).orElseThrow().revision();
        assertUnknown(() -> commit(leader, id));
        replaceLeader();

        assertUnknown(() -> commit(first, id));
        assertThat(resolve(first, id).map(Commit::revision)).contains(revision);
        assertThat(resolve(second, id).map(Commit::revision)).contains(revision);
        assertThat(await(id.resolve(trio.store(first).core(), PUT.by("eve")))).isEmpty();
        assertThatThrownBy(() -> await(id.resolve(
                        trio.store(first).core(),
                        Transaction.of(Operation.put("other", "")).by("ada"))))
                .hasCauseInstanceOf(InvalidRequestException.class);
        assertThat(versions()).isEqualTo(2);
    }

    @Test
    void writeThatWasToldAsNotApplied_isNeverApplied_inThisTermOrALaterOne() {
        WriteId id = id();
        assertThat(resolve(first, id)).isEmpty();

        assertUnknown(() -> commit(leader, id));
        replaceLeader();
        assertThat(commit(first, id)).isEmpty();
        assertThat(versions()).isEqualTo(1);
    }

    @Test
    void idWithARevisionOfTheFuture_isNotApplied() {
        assertThat(commit(leader, new WriteId(7, 1, term, 1000))).isEmpty();
        assertThat(versions()).isEqualTo(1);
    }

    @Test
    void afterARestartOfAllNodes_theOutcomeIsUnknown() throws IOException {
        WriteId id = id();
        assertThat(commit(leader, id)).isPresent();
        for (NodeId node : List.of(leader, first, second)) {
            trio.restart(node);
        }

        assertUnknown(() -> resolve(first, id));
        assertUnknown(() -> commit(first, id));
    }
}
