package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.raft.internal.DamageReport;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A large value whose map is lost has no checksum by which it could be asked for. The store that a
/// snapshot has replaced still gives its copy, and never that of a write which was taken back
/// (RA15).
@Tag("ci")
final class FormerStoreTest {
    /// The number of a value with three pieces.
    private static final int LARGE = 100;

    private static final int KEYS = Damage.KEYS + 12;

    private final Damage damage = Damage.withOldValues();
    private final Trio trio = damage.trio();
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    FormerStoreTest() throws IOException {}

    @AfterEach
    void close() {
        damage.close();
    }

    /// Each row leaves one way to know that the entry with the value was committed.
    @ParameterizedTest
    @CsvSource({"true, true, false", "false, false, false", "false, true, true"})
    void lastGoodCopy_inAnEntryThatNoTableCovers_reachesAll(
            boolean isFollowed, boolean hasNewTerm, boolean hasOwnTime) {
        if (hasOwnTime) {
            trio.pass(Duration.ofSeconds(1));
        } else {
            freezeStamps();
        }
        damage.put(LARGE);
        if (isFollowed) {
            trio.store(leader).put("next", "value");
        }
        trio.catchUp(one, leader);
        trio.cutOnly(one);
        if (hasNewTerm) {
            trio.await(trio.node(leader).reform(new Reform.HandOver(other)));
            trio.runUntil(() -> trio.leads(other));
        }

        loseLargeValueAndReturn(one, leader, other);

        damage.assertHeals(KEYS);
        assertThat(trio.all()).allMatch(node -> damage.get(node, LARGE).equals(Damage.value(LARGE)));
    }

    @Test
    void valueThatWasTakenBack_isNoCopy_ofAnotherWithItsRevisionStampAndLength() {
        freezeStamps();
        trio.cutOnly(leader);
        var _ = trio.putAsync(
                leader, Damage.key(LARGE), "x".repeat(Damage.value(LARGE).length()));
        trio.runUntil(() -> !trio.leads(leader) && (trio.leads(one) || trio.leads(other)));
        damage.put(LARGE);

        loseLargeValueAndReturn(leader, one, other);

        damage.await(leader, DamageReport.State.VALUES_LOST);
        assertThat(damage.report(leader).description()).contains(Damage.key(LARGE));
        assertThat(damage.files(leader, "former-")).isNotEmpty();
    }

    /// Gives all later commits one time, as after a leader whose clock was ahead.
    private void freezeStamps() {
        trio.stepWall(Duration.ofDays(1));
        trio.store(leader).put("ahead", "value");
        trio.stepWall(Duration.ofDays(-1));
    }

    /// Lets some nodes lose the map of the large value. The one that is cut off takes their
    /// snapshot before it can be asked for the value.
    private void loseLargeValueAndReturn(NodeId away, NodeId... losers) {
        trio.pass(Duration.ofSeconds(6));
        for (NodeId node : losers) {
            damage.ofMap(node, LARGE);
            trio.store(node).core().scrub().start();
        }
        IntStream.range(Damage.KEYS, KEYS).forEach(damage::put);
        trio.cutOnly();
        trio.lose(envelope -> envelope.message() instanceof Message.Repair);
        trio.await(trio.node(away).exchanged());
        trio.lose(_ -> false);
    }
}
