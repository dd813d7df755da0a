package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.longboat.client.Multiplexing;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Invocation;
import dev.longboat.testkit.Linearizability;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.StoreAnswer;
import dev.longboat.testkit.StoreCall;
import dev.longboat.testkit.StoreCall.Step;
import dev.longboat.testkit.StoreCallModel;
import dev.longboat.testkit.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the histories of clients at a server that is killed under load again and again (V3)
/// with a single store that makes one call at a time. Writes that were acknowledged before a kill
/// must exist after it, and calls that were reported as not begun must have no effect. Any other
/// call must have happened completely or not at all, and no read may go back in time. Other tests
/// make sure that the check can fail.
@Tag("ci")
final class ServerHistoryTest {
    private static final int HISTORIES = 1;
    private static final int KILLS = Effort.of(2, 4);
    private static final int CLIENTS = 4;
    private static final int CALLS_EACH = 120;
    private static final Duration HISTORY_MAX = Duration.ofMinutes(5);

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AUTO")
    void answersOverKills_haveAnOrderThatExplainsThem(
            Multiplexing multiplexing, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        AtomicLong histories = new AtomicLong();
        AtomicLong calls = new AtomicLong();
        AtomicLong unknown = new AtomicLong();
        Seeds.of(ServerHistoryTest.class).run(HISTORIES, seed -> {
            List<Invocation<StoreCall, StoreAnswer>> history = record(
                    new RecordedKills(seed, KILLS, CLIENTS, CALLS_EACH, multiplexing),
                    directory,
                    RecordedKills.Mishap.NONE);
            requireOrder(seed, history);
            long unanswered =
                    history.stream().filter(each -> each.output().isEmpty()).count();
            System.out.printf(
                    "history %,d, seed %d: %,d kills, %,d calls, %,d of unknown outcome, in all %,d and %,d%n",
                    histories.incrementAndGet(),
                    seed,
                    KILLS,
                    history.size(),
                    unanswered,
                    calls.addAndGet(history.size()),
                    unknown.addAndGet(unanswered));
            assertThat(calls.get()).isGreaterThan(unknown.get());
        });
    }

    @Test
    @Tag("long")
    void staleReadAfterAKill_isFound(@TempDir Path directory) {
        List<Invocation<StoreCall, StoreAnswer>> history =
                record(new RecordedKills(1, 1, CLIENTS, 60, Multiplexing.NEVER), directory, RecordedKills.Mishap.NONE);
        check(history).requireLinearizable();
        Invocation<StoreCall, StoreAnswer> last = history.getLast();
        Step.Put stale =
                overwritten(history, last.output().orElseThrow().reads().getFirst());
        List<Invocation<StoreCall, StoreAnswer>> spoilt = new ArrayList<>(history);
        spoilt.add(new Invocation<>(
                CLIENTS + 1,
                StoreCall.of(new Step.Read(stale.key())),
                Optional.of(
                        new StoreAnswer(StoreAnswer.UNTOLD, true, List.of(List.of(stale.key() + "=" + stale.value())))),
                last.returned() + 1,
                last.returned() + 2));
        assertThat(check(spoilt)).isInstanceOf(Verdict.NotLinearizable.class);
    }

    /// After the second kill, the server gets the files from after the first. They are a complete
    /// store, but lack everything that was acknowledged since then.
    @Test
    @Tag("long")
    void writesThatAKillLost_areFound(@TempDir Path directory) {
        Path earlier = directory.resolve("earlier");
        List<Invocation<StoreCall, StoreAnswer>> history =
                record(new RecordedKills(1, 2, CLIENTS, 60, Multiplexing.NEVER), directory, (round, data) -> {
                    if (round == 0) {
                        copy(data, earlier);
                    } else {
                        delete(data);
                        copy(earlier, data);
                    }
                });
        assertThat(check(history)).isInstanceOf(Verdict.NotLinearizable.class);
        assertThat(HotKeys.opened(history.getLast().input())).contains("2");
    }

    /// Returns an acknowledged write whose value has been replaced since then.
    private static Step.Put overwritten(List<Invocation<StoreCall, StoreAnswer>> history, List<String> present) {
        return history.stream()
                .filter(each ->
                        each.output().isPresent() && each.input().guards().isEmpty())
                .map(each -> each.input().then().getFirst())
                .filter(Step.Put.class::isInstance)
                .map(Step.Put.class::cast)
                .filter(put -> !HotKeys.valueOf(put.key(), present).equals(Optional.of(put.value())))
                .findFirst()
                .orElseThrow();
    }

    private static List<Invocation<StoreCall, StoreAnswer>> record(
            RecordedKills kills, Path directory, RecordedKills.Mishap mishap) {
        return assertTimeoutPreemptively(
                HISTORY_MAX, () -> kills.record(directory.resolve("data-" + kills.seed()), mishap));
    }

    private static Verdict<StoreCall, StoreAnswer> check(List<Invocation<StoreCall, StoreAnswer>> history) {
        return Linearizability.of(new StoreCallModel(1)).check(history);
    }

    /// Checks a history. If it cannot be explained, it is written to a file, because its seed alone
    /// does not reproduce it.
    private static void requireOrder(long seed, List<Invocation<StoreCall, StoreAnswer>> history) throws IOException {
        Verdict<StoreCall, StoreAnswer> verdict = check(history);
        if (!(verdict instanceof Verdict.Linearizable)) {
            Path file = Files.createDirectories(Path.of("target", "histories")).resolve(seed + ".txt");
            Files.write(file, history.stream().map(Invocation::toString).toList());
            System.out.println("the history is in " + file.toAbsolutePath());
        }
        verdict.requireLinearizable();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted((one, other) -> other.compareTo(one)).toList()) {
                Files.delete(file);
            }
        }
    }
}
