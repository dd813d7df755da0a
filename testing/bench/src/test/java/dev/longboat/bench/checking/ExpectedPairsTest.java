package dev.longboat.bench.checking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Value;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests that a client enters the answers that it gets, and accepts only what it has written (F1).
/// A checker that accepts errors would prove nothing.
final class ExpectedPairsTest {
    private static final Answer DONE = new Answer.Done(1);

    private final Tally tally = new Tally();
    private final ExpectedPairs pairs = new ExpectedPairs("p/", ExpectedPairsTest::value, tally);

    private static Value value(String key, long number) {
        return Value.of(key + " by write " + number);
    }

    @Test
    void writtenPair_isFoundAsItWasWrittenLast() {
        set("p/1", DONE);
        set("p/1", DONE);
        assertThat(isRight("p/1", Optional.of(value("p/1", 1)))).isFalse();
        assertThat(isRight("p/1", Optional.empty())).isFalse();
        assertThat(isRight("p/1", Optional.of(value("p/1", 2)))).isTrue();
        assertThat(isRight("p/2", Optional.empty())).isTrue();
    }

    @Test
    void keys_areThoseThatAreThere_inOrder() {
        set("p/2", DONE);
        set("p/1", DONE);
        assertThat(areRight("p/1", "p/2")).isTrue();
        assertThat(areRight("p/2", "p/1")).isFalse();
        assertThat(areRight("p/1")).isFalse();
        pairs.cleared();
        assertThat(areRight("p/1")).isFalse();
        assertThat(areRight()).isTrue();
    }

    @Test
    void writeThatWasRefused_orChangedNothing_mayNotBeFound() {
        set("p/1", new Answer.Refused("full"));
        set("p/1", new Answer.Done(1, false));
        assertThat(isRight("p/1", Optional.of(value("p/1", 1)))).isFalse();
        assertThat(isRight("p/1", Optional.of(value("p/1", 2)))).isFalse();
        assertThat(isRight("p/1", Optional.empty())).isTrue();
        assertThat(tally.refusals()).isEqualTo(1);
    }

    @Test
    void writesOfTheSameBytes_leaveNoDoubt() {
        ExpectedPairs same = new ExpectedPairs("p/", (_, _) -> Value.of("x"), tally);
        List<Change> set = List.of(Change.set("p/1", Value.of("x")));
        same.ledger().intend(1, set);
        same.ledger().intend(2, set);
        same.found("p/1", Optional.of(Value.of("x")));
        assertThat(same.inDoubt()).isZero();
    }

    @Test
    void writeOfUnknownOutcome_mayBeFound_andIsThenThere() {
        set("p/1", new Answer.Unknown("silence"));
        assertThat(pairs.inDoubt()).isEqualTo(1);
        assertThat(isRight("p/1", Optional.of(value("p/1", 1)))).isTrue();
        assertThat(isRight("p/1", Optional.empty())).isFalse();
        assertThat(tally.doubts()).isEqualTo(1);
    }

    private void set(String key, Answer answer) {
        assertThat(pairs.settle(pairs.set(new Answering(answer), key))).isEqualTo(answer);
    }

    private boolean isRight(String key, Optional<Value> found) {
        int before = tally.violations().size();
        pairs.found(key, found);
        return tally.violations().size() == before;
    }

    private boolean areRight(String... keys) {
        int before = tally.violations().size();
        pairs.foundKeys(List.of(keys));
        return tally.violations().size() == before;
    }

    /// A connection that gives the same answer to every write.
    private record Answering(Answer answer) implements Connection {
        @Override
        public CompletableFuture<Answer> write(List<Change> changes) {
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public CompletableFuture<Optional<Held>> read(String key) {
            throw new AssertionError(key);
        }

        @Override
        public void close() {}
    }
}
