package dev.longboat.bench.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.sites.SiteSnapshot.Put;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Shows that the checker of sites finds each way to be wrong (F6).
final class AcknowledgedWritesTest {
    private static final Put WINNER = new Put("k", 1, "oslo-1");
    private static final Put LOSER = new Put("k", 1, "bergen-1");
    private static final Put NEXT = new Put("k", 2, "oslo-2");
    private static final Map<Long, Set<Put>> VIEWS = views(WINNER, NEXT);
    private static final Set<List<Put>> CONFLICTS = Set.of(List.of(WINNER, LOSER));
    private static final Set<Put> KEPT = Set.of(WINNER, LOSER, NEXT);
    private static final SiteSnapshot RIGHT = new SiteSnapshot(VIEWS, CONFLICTS, KEPT);

    private final AcknowledgedWrites writes = new AcknowledgedWrites("");

    @Test
    void equalSites_withEveryPut_pass() {
        KEPT.forEach(writes::wrote);
        writes.deleted(LOSER);
        assertThat(check(RIGHT, RIGHT)).isEmpty();
    }

    @Test
    void put_thatAllSitesHaveLost_isFound() {
        writes.wrote(LOSER);
        SiteSnapshot forgetful = new SiteSnapshot(VIEWS, Set.of(), Set.of(WINNER, NEXT));
        assertThat(check(forgetful, forgetful))
                .containsExactlyInAnyOrder(
                        "a lacks the acknowledged k = bergen-1 (ordinal 1)",
                        "b lacks the acknowledged k = bergen-1 (ordinal 1)");
    }

    @Test
    void put_underAnotherOrdinal_isFound() {
        writes.wrote(new Put("k", 3, NEXT.value()));
        assertThat(check(RIGHT, RIGHT)).hasSize(2);
    }

    @Test
    void delete_thatAllSitesHaveLost_isFound() {
        writes.deleted(NEXT);
        assertThat(check(RIGHT, RIGHT)).contains("a shows the deleted k = oslo-2 (ordinal 2)");
    }

    @Test
    void otherNewestVersion_isFound() {
        assertThat(check(RIGHT, new SiteSnapshot(views(WINNER, WINNER), CONFLICTS, KEPT)))
                .contains("a has k = oslo-2 (ordinal 2) as the newest, and b not");
    }

    @Test
    void otherVersionUpToAnOrdinal_isFound() {
        assertThat(check(RIGHT, new SiteSnapshot(views(LOSER, NEXT), CONFLICTS, KEPT)))
                .contains("b has k = bergen-1 (ordinal 1) up to 1, and a not");
    }

    @Test
    void otherWinnerOfAConflict_isFound() {
        assertThat(check(RIGHT, new SiteSnapshot(VIEWS, Set.of(List.of(LOSER, WINNER)), KEPT)))
                .hasSize(2)
                .allMatch(violation -> violation.contains("the conflict"));
    }

    private static Map<Long, Set<Put>> views(Put first, Put newest) {
        return Map.of(1L, Set.of(first), SiteSnapshot.NEWEST, Set.of(newest));
    }

    private List<String> check(SiteSnapshot a, SiteSnapshot b) {
        Tally tally = new Tally();
        writes.check(Map.of("a", a, "b", b), tally);
        return tally.violations();
    }
}
