package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreClock;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows that a cluster keeps unseen writes , and that a corrected clock reaches all nodes.
final class SiteFeaturesTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final List<NodeId> all =
            Stream.concat(trio.followers().stream(), Stream.of(trio.leader())).toList();

    SiteFeaturesTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    void site_keepsUnseenWrites_atAllNodes() {
        Store leader = trio.store(trio.leader());
        var _ = SiteStore.begin(leader, "hub");
        String unseen = "long".repeat(9000);
        leader.put("k", unseen);
        Update better = new Update(Key.of("k"), Update.Kind.PUT, new Rank(5, 1, "shop", 0), "(shop)");
        leader.commit(Transaction.of(new Operation.Merge(better, NewValue.of(new byte[1]), 0))
                .by(SiteStore.authorOf(better, "shop")));
        trio.pass(Duration.ofSeconds(1));

        for (NodeId id : all) {
            assertThat(Conflicts.choose(
                            trio.store(id), better.key(), rank -> rank.site().equals("hub")))
                    .map(it -> it.value().text())
                    .contains(unseen);
        }
    }

    @Test
    void correctionAtAFollower_reachesAllNodes() {
        Store follower = trio.store(all.getFirst());
        spoil(follower);

        assertThat(StoreClock.of(follower).correct()).isGreaterThan(Duration.ofHours(23));
        follower.put("k", "");
        trio.pass(Duration.ofSeconds(1));

        assertThat(all).allMatch(id -> StoreClock.of(trio.store(id)).ahead().isZero());
    }

    /// Moves the commit time a day ahead, by the request with which a correction moves it back.
    private static void spoil(Store store) {
        long tomorrow = StoreClock.of(store).now().plus(Duration.ofDays(1)).toEpochMilli();
        var _ = store.put(
                Key.of(Keyspace.SITES, "T"),
                ByteBuffer.allocate(Long.BYTES).putLong(tomorrow).array());
    }
}
