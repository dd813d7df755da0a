package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows what a node that is cut off answers by itself (RA11).
final class FreshReadsTest {
    private static final Key KEY = Key.of("key");
    private static final Duration BOUND = Duration.ofSeconds(2);
    private static final Freshness WITHIN = new Freshness.Within(BOUND);

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final Store leader = trio.store(trio.leader());
    private final NodeId lagging = trio.followers().getFirst();
    private final Store follower = trio.store(lagging);
    private final long old = leader.put("key", "old").revision();

    FreshReadsTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    void nodeThatIsCutOff_isStaleOnlyWithinTheBound_andNeverByDefault() {
        trio.await(follower.barrier());
        trio.cutOnly(lagging);
        leader.put("key", "new");

        assertThat(revisionRead(WITHIN)).isEqualTo(old);
        assertThat(follower.core().tryGet(KEY, View.NEWEST)).isInstanceOf(Lookup.Unconfirmed.class);
        trio.pass(BOUND);
        Lookup.Unconfirmed late = (Lookup.Unconfirmed) follower.core().tryGet(KEY, View.NEWEST, WITHIN);
        trio.await(late.later());
        assertThat(late.later().exceptionNow()).isInstanceOf(NotLeadingException.class);
    }

    @Test
    void nodeThatIsCutOff_answersOnlyRevisionsThatItHas() {
        trio.await(follower.barrier());
        trio.cutOnly(lagging);
        long newer = leader.put("key", "new").revision();

        assertThat(revisionRead(new Freshness.AtLeast(old))).isEqualTo(old);
        assertThat(follower.core().canAnswer(View.NEWEST, new Freshness.AtLeast(newer)))
                .isFalse();
        assertThat(follower.core().canAnswer(View.at(old), WITHIN)).isTrue();
        assertThat(follower.core().canAnswer(View.at(newer), WITHIN)).isFalse();
    }

    @Test
    void age_countsFromWhenTheBarrierWasAskedFor() {
        trio.cutOnly(lagging);
        CompletableFuture<Long> slow = follower.barrier();
        trio.pass(Duration.ofSeconds(1));
        trio.cutOnly();
        trio.await(slow);

        assertThat(follower.core().canAnswer(View.NEWEST, WITHIN)).isTrue();
        assertThat(follower.core().canAnswer(View.NEWEST, new Freshness.Within(Duration.ofMillis(900))))
                .isFalse();
    }

    @Test
    void nodeThatHasPassedNoBarrier_hasNoAge() {
        trio.catchUp(lagging, trio.leader());

        assertThat(follower.core().canAnswer(View.NEWEST, new Freshness.Within(Duration.ofDays(1_000_000))))
                .isFalse();
    }

    @Test
    void revertThatIsForeseen_seesAllThatWasAcknowledged() {
        trio.await(follower.barrier());
        trio.cutOnly(lagging);
        leader.put("key", "new");
        trio.cutOnly();

        assertThat(follower.foreseeRevert(KeyRange.only(KEY), old).changed()).isEqualTo(1);
    }

    private long revisionRead(Freshness wanted) {
        return ((Lookup.Found) follower.core().tryGet(KEY, View.NEWEST, wanted)).revision();
    }
}
