package dev.longboat.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Answer;
import dev.longboat.testkit.Invocation;
import dev.longboat.testkit.KeyAnswer;
import dev.longboat.testkit.KeyCall;
import dev.longboat.testkit.KeyModel;
import dev.longboat.testkit.Linearizability;
import dev.longboat.testkit.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that the audit finds each way in which a cluster can break its promises (F5), and that it
/// decides random histories as the search of the testkit does.
final class HistoryCheckerTest {
    private static final String KEY = "k";
    private static final Version FIRST = new Version(KEY, 1, 1);
    private static final Version SECOND = new Version(KEY, 2, 2);
    private static final Answer UNKNOWN = new Answer.Unknown("killed");

    private static Call write(long begun, long ended, long number, Answer answer) {
        return new Call.Write(new Call.Span("c", begun, ended), KEY, number, OptionalLong.empty(), answer);
    }

    private static Call done(long begun, long ended, Version version) {
        return write(begun, ended, version.write(), new Answer.Done(version.revision()));
    }

    private static Call read(long begun, long ended, Version found) {
        return new Call.Read(new Call.Span("c", begun, ended), found);
    }

    private static List<String> violations(List<Version> held, Call... calls) {
        Tally tally = new Tally();
        HistoryChecker.check(List.of(calls), held, tally);
        return tally.violations().stream()
                .map(each -> each.replaceAll("(:| \\[).*", ""))
                .toList();
    }

    @Test
    void readDuringAWrite_mayFindEitherVersion() {
        assertThat(violations(
                        List.of(FIRST, SECOND),
                        done(0, 1, FIRST),
                        done(2, 9, SECOND),
                        read(3, 6, SECOND),
                        read(4, 7, FIRST)))
                .isEmpty();
    }

    @Test
    void writeOfUnknownOutcome_mayHappenLateOrNever() {
        assertThat(violations(
                        List.of(FIRST, SECOND), write(0, 1, 2, UNKNOWN), write(0, 1, 3, UNKNOWN), done(2, 3, FIRST)))
                .isEmpty();
    }

    @Test
    void lostWrite_isFound_evenIfItWasOverwritten() {
        assertThat(violations(List.of(SECOND), done(0, 1, FIRST), done(2, 3, SECOND)))
                .containsExactly("an acknowledged write is lost");
    }

    @Test
    void writeAtAnotherRevision_isLost() {
        assertThat(violations(List.of(new Version(KEY, 2, 1)), done(0, 1, FIRST)))
                .containsExactly("an acknowledged write is lost");
    }

    @Test
    void staleRead_isFound() {
        assertThat(violations(List.of(FIRST, SECOND), done(0, 1, FIRST), done(2, 3, SECOND), read(4, 5, FIRST)))
                .containsExactly("a stale read");
        assertThat(violations(List.of(FIRST), done(0, 1, FIRST), read(2, 3, Version.none(KEY))))
                .containsExactly("a stale read");
    }

    @Test
    void readBehindAnotherRead_isStale() {
        assertThat(violations(
                        List.of(FIRST), write(0, 1, 1, UNKNOWN), read(2, 3, FIRST), read(4, 5, Version.none(KEY))))
                .containsExactly("a stale read");
    }

    @Test
    void readOfAWriteThatWasTakenBack_isFound() {
        assertThat(violations(List.of(), write(0, 1, 1, UNKNOWN), read(2, 3, FIRST)))
                .containsExactly("a read found what the store does not hold");
    }

    @Test
    void refusedWriteThatIsThere_isFound() {
        assertThat(violations(List.of(FIRST), write(0, 1, 1, new Answer.Unreached("no leader"))))
                .containsExactly("a refused write was applied");
    }

    @Test
    void writeThatIsThereTwice_isFound() {
        assertThat(violations(List.of(FIRST, new Version(KEY, 2, 1)), write(0, 1, 1, UNKNOWN)))
                .containsExactly("a write was applied twice");
    }

    @Test
    void versionOfNoWrite_isFound() {
        assertThat(violations(List.of(new Version(KEY, 1, Version.NO_WRITE)))).containsExactly("no client wrote");
    }

    @Test
    void swapOfAnotherVersion_isFound() {
        Call swap = new Call.Write(new Call.Span("c", 0, 3), KEY, 2, OptionalLong.of(0), new Answer.Done(2));
        assertThat(violations(List.of(FIRST, SECOND), done(0, 1, FIRST), swap))
                .containsExactly("a write was applied against its condition");
    }

    @Test
    void randomHistories_areDecidedAsTheSearchDecidesThem() {
        int linearizable = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            List<Version> held = List.of(FIRST, SECOND, new Version(KEY, 3, 3));
            List<Call> calls = randomCalls(held, new Random(seed));
            boolean expected = Linearizability.of(new KeyModel())
                            .check(calls.stream()
                                    .map(HistoryCheckerTest::invocation)
                                    .toList())
                    instanceof Verdict.Linearizable;
            assertThat(violations(held, calls.toArray(Call[]::new)).isEmpty())
                    .as("seed %d: %s", seed, calls)
                    .isEqualTo(expected);
            linearizable += expected ? 1 : 0;
        }
        assertThat(linearizable).isBetween(200, 1_800);
    }

    /// Returns a write and a read of each version, at about the right times. The last write may
    /// have got no answer.
    private static List<Call> randomCalls(List<Version> held, Random random) {
        List<Call> calls = new ArrayList<>();
        for (Version version : held) {
            long begun = 2 * (10 * version.revision() + random.nextInt(20));
            long ended = begun + 1 + 2L * random.nextInt(12);
            boolean isUnknown = version.equals(held.getLast()) && random.nextBoolean();
            calls.add(isUnknown ? write(begun, ended, version.write(), UNKNOWN) : done(begun, ended, version));
            long asked = begun + 2L * (random.nextInt(20) - 4);
            calls.add(read(asked, asked + 1 + 2L * random.nextInt(12), version));
        }
        return calls;
    }

    private static Invocation<KeyCall, KeyAnswer> invocation(Call call) {
        Call.Span span = call.span();
        return switch (call) {
            case Call.Read read -> {
                Version found = read.found();
                KeyAnswer answer = new KeyAnswer(true, found.revision(), Optional.of("v" + found.write()));
                yield new Invocation<>(
                        0, new KeyCall.Get(Long.MAX_VALUE), Optional.of(answer), span.begun(), span.ended());
            }
            case Call.Write write -> {
                KeyCall put = new KeyCall.Put("v" + write.number());
                if (write.answer() instanceof Answer.Done done) {
                    KeyAnswer answer = new KeyAnswer(true, done.revision(), Optional.empty());
                    yield new Invocation<>(0, put, Optional.of(answer), span.begun(), span.ended());
                }
                yield new Invocation<>(0, put, Optional.empty(), span.begun(), Invocation.NEVER);
            }
        };
    }
}
