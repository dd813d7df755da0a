package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Lifetime;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Features;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows that a cluster stores the time of long leases, and that no lease ends early for it (RA8).
final class LeaseFeatureTest {
    private static final Key KEY = Key.of("code");
    private static final Duration TTL = Duration.ofSeconds(20);

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));

    LeaseFeatureTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    private Store leader() {
        return trio.store(trio.leader());
    }

    private void put(long lease) {
        leader().commit(Transaction.of(new Operation.Put(KEY, NewValue.of(new byte[1]), lease, TTL.toMillis())));
    }

    private void handOver() {
        NodeId next = trio.followers().getFirst();
        trio.await(trio.node(trio.leader()).reform(new Reform.HandOver(next)));
        trio.runUntil(() -> trio.leads(next));
    }

    @Test
    void longLease_endsAlthoughNoLeaderLastsAsLong() {
        put(1);
        long revision = leader().revision();
        for (int i = 0; i < 2; i++) {
            trio.pass(Duration.ofSeconds(8));
            handOver();
            assertThat(leader().revision()).isEqualTo(revision);
        }
        trio.pass(Duration.ofSeconds(8));
        assertThat(leader().get(KEY)).isEmpty();
    }

    @Test
    void put_countsStopsOnlyOnceAllNodesHaveTheFeature_andEarlierKeysKeepTheirTime() throws IOException {
        put(1);
        assertThat(trio.node(trio.leader()).featuresInUse().containsAll(Features.REAL_DEADLINES))
                .isFalse();
        trio.announceFeatures();
        leader().put(Operation.put("later", "").living(Lifetime.of(TTL)));
        trio.restartAll(Duration.ofHours(1));

        Store store = trio.store(trio.all().getFirst());
        assertThat(store.get("later")).isEmpty();
        assertThat(store.get(KEY)).isPresent();
    }

    @Test
    void renewalAtAFollower_countsForTheNextLeader() {
        put(1);
        trio.pass(Duration.ofSeconds(15));
        assertThat(trio.store(trio.followers().getLast()).renew(1)).contains(TTL);
        handOver();

        trio.pass(TTL.minusSeconds(1));
        assertThat(leader().get(KEY)).isPresent();
        trio.pass(Duration.ofSeconds(2));
        assertThat(leader().get(KEY)).isEmpty();
    }
}
