package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import dev.longboat.testkit.Property;
import dev.longboat.testkit.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the simulation: it must find each [ClusterBug], with seeds in which it finds nothing
/// otherwise. Some bugs show in one of thousands of seeds, so the search begins with the seed that
/// `seeds/ClusterBug.properties` has for the bug, and goes on with those of [ClusterTest].
final class ClusterBugsTest {
    private static final int SEEDS_MAX = 400;

    /// Returns all bugs in a long run (`make sim TEST=cluster-bugs`), and otherwise three that show
    /// soon.
    static List<ClusterBug> hunted() {
        return Integer.getInteger("longboat.count") != null
                ? List.of(ClusterBug.values())
                : List.of(
                        ClusterBug.VOTE_IS_NOT_SYNCED,
                        ClusterBug.START_COMMITS_WHAT_IT_FINDS,
                        ClusterBug.FOLLOWER_READS_BEFORE_IT_HAS_APPLIED);
    }

    @ParameterizedTest
    @EnumSource
    void everyBug_canStillBePlanted(ClusterBug bug) throws ReflectiveOperationException {
        assertThat(bug.plant()).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("hunted")
    @Tag("ci")
    void plantedBug_isFound(ClusterBug bug) throws Exception {
        Property planted = bug.plant();
        int count = 0;
        for (long seed : seedsFor(bug)) {
            count++;
            Throwable found = catchThrowable(() -> planted.holds(seed));
            if (found == null) {
                continue;
            }
            String message = String.valueOf(found.getMessage()).replace('\n', ' ');
            System.out.printf("%-39s found after %4d seeds, by %d: %.100s%n", bug, count, seed, message);
            assertThat(found).describedAs("what seed %d made of %s", seed, bug).isInstanceOf(AssertionError.class);
            assertThat(Stream.iterate(found, Objects::nonNull, Throwable::getCause))
                    .noneMatch(LinkageError.class::isInstance);
            assertThatCode(() -> bug.holds(seed))
                    .describedAs("seed %d without %s", seed, bug)
                    .doesNotThrowAnyException();
            return;
        }
        fail("none of %d seeds has shown %s", count, bug);
    }

    private static List<Long> seedsFor(ClusterBug bug) throws IOException {
        Properties known = new Properties();
        try (InputStream file = ClusterBug.class.getResourceAsStream("/seeds/ClusterBug.properties")) {
            known.load(file);
        }
        List<Long> seeds = new ArrayList<>(Seeds.of(ClusterTest.class).seeds(SEEDS_MAX));
        if (known.containsKey(bug.name()) && Long.getLong("longboat.seed") == null) {
            seeds.addFirst(Long.valueOf(known.getProperty(bug.name())));
        }
        return seeds;
    }
}
