package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that a new leader does not begin with work for every lease. It would be silent meanwhile,
/// and be deposed by one that does the same (RA9).
final class ManyLeasesTest {
    private static final int LEASES = 5000;
    private static final int AT_ONCE = 20;

    /// Longer leases keep the time that they have left.
    private static final Duration TTL = Duration.ofSeconds(10);

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));

    ManyLeasesTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    @Tag("ci")
    void newLeader_givesAllShortLeasesTheirWholeTime_withoutLookingAtEach() {
        grantAll(trio.store(trio.leader()));
        trio.pass(TTL.dividedBy(4));
        NodeId next = trio.followers().getFirst();
        Store store = trio.store(next);
        long before = trio.clockReadings();

        trio.await(trio.node(trio.leader()).reform(new Reform.HandOver(next)));
        trio.runUntil(() -> trio.leads(next));

        assertThat(trio.clockReadings() - before).isLessThan(LEASES / 2);
        trio.pass(TTL.minusSeconds(1));
        assertThat(store.statistics().leases()).isEqualTo(LEASES);
        assertThat(store.renew(1)).contains(TTL);
        trio.runUntil(() -> store.statistics().leases() == 1);
        assertThat(store.lease(1)).isPresent();
    }

    private static void grantAll(Store store) {
        for (long first = 1; first <= LEASES; first += AT_ONCE) {
            List<Operation> grants = LongStream.range(first, first + AT_ONCE)
                    .<Operation>mapToObj(id -> new Operation.Grant(id, TTL.toMillis()))
                    .toList();
            store.commit(new Transaction(List.of(), grants, List.of()));
        }
    }
}
