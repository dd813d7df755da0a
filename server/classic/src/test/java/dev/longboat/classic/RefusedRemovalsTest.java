package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a removal that cannot go on says so, removes nothing, and holds nothing afterwards (C6).
/// Method: it lacks room, meets other writes or a failing disk, or is left by its caller.
final class RefusedRemovalsTest {
    private final ClassicServer server = ClassicServer.withATable();
    private final GuardedStore store = server.resources.access().withoutCredentials();
    private final ConnectionBudget connectionBudget = server.resources.budget().open();
    private final Removals removals =
            new Removals(() -> store, server.resources.readers().steps(connectionBudget), connectionBudget);

    @AfterEach
    void nothingStaysHeld() {
        try (server) {
            server.closeAndAssertNothingIsHeld();
        }
    }

    private static Operation purge(Key key) {
        return new Operation.Purge(KeyRange.only(key));
    }

    private PurgedRange everything(Executor steps, Runnable signal) {
        return new PurgedRange(
                store,
                new Removals(() -> store, steps, connectionBudget),
                new byte[0],
                new byte[] {'z'},
                () -> {},
                signal);
    }

    private static void assertIsNotAppliedForLackOfRoom(Throwable thrown) {
        Failure failure = ((RefusedException) thrown).failure();
        assertThat(failure.reason()).isEqualTo(ErrorReason.OVERLOADED);
        assertThat(failure.metadata()).containsEntry("applied", "no");
    }

    @Test
    void keyThatChangesAllTheTime_isGivenUp() {
        server.store.put("key", "first");
        CompletableFuture<Removed> removal = removals.remove(List.of(Key.of("key")), key -> {
            server.store.put("key", "newer");
            return purge(key);
        });
        assertThatThrownBy(() -> removal.get(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .hasMessageContaining("others changed the same keys 100 times");
    }

    @Test
    void removalOnAFailingDisk_isToldAsUnknown() {
        server.store.put("key", "value");
        server.disk.plan(Fault.nth(CallKind.WRITE, 1, FaultEffect.inputOutput()).under("journal/"));
        Throwable thrown = catchThrowable(removals.remove(List.of(Key.of("key")), RefusedRemovalsTest::purge)::join);
        assertThat(Failures.ofWrite(thrown).metadata()).containsEntry("applied", "unknown");
    }

    @Test
    void valueWithoutRoom_isNotRemoved() {
        server.store.put("key", "v".repeat(100_000));
        server.exhaustBudget();
        assertThatThrownBy(removals.remove(List.of(Key.of("key")), RefusedRemovalsTest::purge)::join)
                .cause()
                .satisfies(RefusedRemovalsTest::assertIsNotAppliedForLackOfRoom);
        assertThat(server.store.get("key")).isPresent();
    }

    @Test
    void rangeWhoseKeysHaveNoRoom_isNotRemoved() {
        server.store.put("k".repeat(10_000), "value");
        server.exhaustBudget();
        try (PurgedRange range = everything(server.readers, () -> {})) {
            assertIsNotAppliedForLackOfRoom(catchThrowable(range::next));
        }
        assertThat(server.store.statistics().keys()).isOne();
    }

    /// C7. Five of these keys fill a chunk.
    @Test
    void rangeThatIsLeftByItsCaller_losesOnlyTheChunkThatHasBegun() {
        IntStream.range(0, 7).forEach(i -> server.store.put(i + "k".repeat(60_000), "value"));
        CompletableFuture<Runnable> step = new CompletableFuture<>();
        CompletableFuture<Boolean> purged = new CompletableFuture<>();
        try (PurgedRange range = everything(step::complete, () -> purged.complete(true))) {
            assertThat(range.next()).isEmpty();
            assertThat(range.isWaiting()).isTrue();
            assertThat(range.isInTheWay()).isFalse();
        }
        step.join().run();
        purged.join();
        assertThat(server.store.statistics().keys()).isEqualTo(2);
    }
}
