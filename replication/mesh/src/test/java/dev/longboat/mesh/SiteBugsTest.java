package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the simulation: it must find each [SiteBug], with seeds in which it finds nothing
/// otherwise.
final class SiteBugsTest {
    /// Returns all bugs in a long run (`make sim TEST=sites-bugs`), and otherwise three that show
    /// soon.
    static List<SiteBug> hunted() {
        return Integer.getInteger("longboat.count") != null
                ? List.of(SiteBug.values())
                : List.of(
                        SiteBug.LAST_TO_COME_WINS,
                        SiteBug.PURGE_LEAVES_NO_TOMBSTONE,
                        SiteBug.GAP_IN_THE_NEWS_IS_OVERLOOKED);
    }

    @ParameterizedTest
    @EnumSource
    void everyBug_canStillBePlanted(SiteBug bug) throws ReflectiveOperationException {
        assertThat(bug.plant()).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("hunted")
    @Tag("ci")
    void plantedBug_isFound(SiteBug bug) throws ReflectiveOperationException {
        Throwable found = catchThrowable(bug.plant()::run);

        assertThat(found).describedAs("what the simulation made of %s", bug).isInstanceOf(AssertionError.class);
        System.out.printf("%-34s found %.130s%n", bug, found.getMessage());
        assertThat(Stream.iterate(found, Objects::nonNull, Throwable::getCause))
                .noneMatch(LinkageError.class::isInstance);
    }
}
