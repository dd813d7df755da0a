package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that a transaction which looks up many keys on the disk deposes no leader, and that a
/// leader with a slow disk is replaced nevertheless (RA9).
@Tag("ci")
final class LongEvaluationTest {
    private static final int KEYS = 2000;
    private static final Duration READ = Duration.ofMillis(10);

    /// With so little memory, a store caches nothing.
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny().withMemoryBytes(2 << 20)));

    private final NodeId leader = trio.leader();
    private final NodeId follower = trio.followers().getFirst();
    private final long term = trio.node(leader).status().term();
    private Runnable everySecond = () -> {};

    LongEvaluationTest() throws IOException {}

    @BeforeEach
    void fill() {
        for (int first = 0; first < KEYS; first += 20) {
            List<Operation> puts = IntStream.range(first, first + 20)
                    .<Operation>mapToObj(i -> Operation.put(key(i), "value"))
                    .toList();
            trio.store(leader).commit(new Transaction(List.of(), puts, List.of()));
        }
        trio.pass(Duration.ofSeconds(1));
    }

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    void threeSecondsOfLookups_deposeNoLeader() {
        CompletableFuture<Commit> done = lookUpFor(Duration.ofSeconds(3));

        assertThat(done).isCompleted();
        assertThat(trio.node(follower).status().term()).isEqualTo(term);
        assertThat(trio.leads(leader)).isTrue();
    }

    @Test
    void tenSecondsOfLookups_endTheLead() {
        var _ = lookUpFor(Duration.ofSeconds(10));

        assertThat(trio.node(follower).status().term()).isGreaterThan(term);
    }

    @Test
    void leaseThatIsRenewedInTime_outlastsTheLookups() {
        Store store = trio.store(follower);
        long lease = store.grant(Duration.ofSeconds(3)).id();
        List<CompletableFuture<Optional<Duration>>> renewals = new ArrayList<>();
        everySecond = () -> renewals.add(store.core().renewAsync(lease, LeaseRights.ALL));

        var _ = lookUpFor(Duration.ofMillis(3500));

        assertThat(trio.node(follower).status().term()).isEqualTo(term);
        assertThat(renewals).isNotEmpty().allMatch(renewal -> renewal.join().isPresent());
        assertThat(store.lease(lease)).isPresent();
        trio.pass(Duration.ofSeconds(3));
        assertThat(store.lease(lease)).isEmpty();
    }

    private CompletableFuture<Commit> lookUpFor(Duration time) {
        AtomicInteger left = new AtomicInteger(Math.toIntExact(time.dividedBy(READ)));
        Runnable slowly = () -> {
            if (left.decrementAndGet() >= 0) {
                if (left.get() % 100 == 0) {
                    everySecond.run();
                }
                trio.keepBusy(leader, READ);
            }
        };
        trio.disk(leader)
                .plan(Fault.nth(CallKind.READ, 1, new FaultEffect.Delay(slowly)).forGood());
        List<Operation> gets = IntStream.range(0, KEYS)
                .<Operation>mapToObj(i -> Operation.get(key(i * 37 % KEYS)))
                .toList();
        CompletableFuture<Commit> done = trio.store(follower).commitAsync(new Transaction(List.of(), gets, List.of()));
        trio.await(done);
        trio.disk(leader).clearFaults();
        assertThat(left.get()).isNotPositive();
        trio.pass(Duration.ofSeconds(1));
        return done;
    }

    private static String key(int number) {
        return number + "k".repeat(200);
    }
}
