package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the simulation: it must find each [ClusterBug], with seeds in which it finds nothing
/// otherwise.
final class ClusterBugsTest {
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
    void plantedBug_isFound(ClusterBug bug) throws ReflectiveOperationException {
        Throwable found = catchThrowable(bug.plant()::run);

        assertThat(found).describedAs("what the simulation made of %s", bug).isInstanceOf(AssertionError.class);
        System.out.printf(
                "%-38s found %.130s%n", bug, String.valueOf(found.getMessage()).replace('\n', ' '));
        assertThat(Stream.iterate(found, Objects::nonNull, Throwable::getCause))
                .noneMatch(LinkageError.class::isInstance);
    }
}
