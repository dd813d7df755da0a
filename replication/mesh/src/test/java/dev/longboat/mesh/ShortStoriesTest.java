package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.mesh.ShortStory.Action;
import dev.longboat.mesh.ShortStory.Step;
import dev.longboat.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Enumerates what three sites can do to a key in a few steps after a conflict. Each removal must
/// settle what it hides (E24), and random steps rarely find one that does not. [StoryBatch]
/// explains the scripts.
///
/// It opens a conflict among three sites, and then tries every sequence of two puts, deletes,
/// purges, trims, erases or reverts, and every sequence of three at two of the sites. Its scripts
/// vary when updates are exchanged and whether the key is shared. The sites must agree on values,
/// versions and conflicts, and keep each last put.
final class ShortStoriesTest {
    private static final int STORIES_AT_ONCE = 108;

    private static final String LOSER_WRITES_AGAIN = "b:put a:put b:put ";
    private static final String THREE_KNOWN_RIVALS = "c:put b:put a:put sync ";
    private static final String WINNER_IS_DELETED = "c:put sync a:put b:put b:delete ";

    static Stream<String> twoSteps() {
        return Stream.of("unshare ? ? share", "unshare ? share sync ?", "? ?", "? sync ?")
                .limit(Effort.of(1, Integer.MAX_VALUE))
                .flatMap(ending -> Stream.of(LOSER_WRITES_AGAIN, THREE_KNOWN_RIVALS, WINNER_IS_DELETED)
                        .map(opening -> opening + ending));
    }

    static Stream<String> threeSteps() {
        return Stream.of(
                        LOSER_WRITES_AGAIN + "? sync ? sync ?",
                        LOSER_WRITES_AGAIN + "? sync ? ?",
                        THREE_KNOWN_RIVALS + "? ? sync ?",
                        THREE_KNOWN_RIVALS + "unshare ? ? ? share",
                        WINNER_IS_DELETED + "? sync ? ?")
                .limit(Effort.of(1, Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("twoSteps")
    @Tag("ci")
    void anyTwoStepsOfThreeSites_leaveAllEqualAndKeepLastPuts(String script) {
        check(script, sequences(2, "a", "b", "c"));
    }

    @ParameterizedTest
    @MethodSource("threeSteps")
    @Tag("ci")
    void anyThreeStepsOfTwoSites_leaveAllEqualAndKeepLastPuts(String script) {
        check(script, sequences(3, "a", "b"));
    }

    private static List<List<Step>> sequences(int length, String... sites) {
        if (length == 0) {
            return List.of(List.of());
        }
        List<List<Step>> all = new ArrayList<>();
        for (List<Step> shorter : sequences(length - 1, sites)) {
            for (String site : sites) {
                for (Action action : Action.values()) {
                    all.add(Stream.concat(shorter.stream(), Stream.of(new Step(site, action)))
                            .toList());
                }
            }
        }
        return all;
    }

    private static void check(String script, List<List<Step>> sequences) {
        List<String> violations = IntStream.range(0, sequences.size())
                .mapToObj(i -> new ShortStory(Key.of("story/" + i), sequences.get(i)))
                .gather(Gatherers.windowFixed(STORIES_AT_ONCE))
                .flatMap(stories -> play(script, stories).stream())
                .toList();

        assertThat(violations).describedAs(script).isEmpty();
    }

    private static List<String> play(String script, List<ShortStory> stories) {
        try (LoggedBugs _ = new LoggedBugs();
                StoryBatch batch = new StoryBatch(stories)) {
            return batch.play(script);
        }
    }
}
