package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.raft.internal.DamageReport;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Damaged values are fetched from other nodes, do not spread, and are named if they are lost
/// (RA15, RA18).
@Tag("ci")
final class ValueRepairTest {
    private final Damage damage = Damage.withOldValues();
    private final Trio trio = damage.trio();
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    ValueRepairTest() throws IOException {}

    @AfterEach
    void close() {
        damage.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void read_ofADamagedValue_getsIt_thoughANodeIsDown(int number) {
        damage.ofValue(one, number);
        trio.cutOnly(other);

        assertThat(damage.get(one, number)).isEqualTo(Damage.value(number));

        trio.cutOnly();
        damage.assertHeals(Damage.KEYS);
        assertThat(damage.report(one))
                .extracting(DamageReport::valuesRepaired, DamageReport::filesRepaired, DamageReport::storesRepaired)
                .containsExactly(1L, 1L, 0L);
    }

    @Test
    void everyNode_withDamageInAnotherValue_heals() {
        int number = 0;
        for (NodeId node : trio.all()) {
            damage.ofValue(node, number++);
            trio.store(node).core().scrub().start();
            assertThat(damage.report(node).state()).isEqualTo(DamageReport.State.REPAIRING_VALUES);
        }

        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void missingSegment_withTheMapsOfLargeValues_isFoundByAStart() throws IOException {
        trio.disk(one).atRest().remove(damage.ofValue(one, 0));
        trio.restart(one);

        assertThat(damage.report(one).files()).hasSize(1);
        damage.assertHeals(Damage.KEYS);
        assertThat(damage.report(one).storesRepaired()).isZero();
    }

    @Test
    void unreadableSegment_isReplaced() {
        trio.disk(one)
                .plan(Fault.nth(CallKind.READ, 1, new FaultEffect.InputOutput(false))
                        .under(damage.ofValue(one, 1))
                        .forGood());

        assertThat(damage.get(one, 1)).isEqualTo(Damage.value(1));
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void transaction_thatComparesADamagedValue_succeeds_beforeTheNextOfItsCaller() {
        damage.ofValue(leader, 1);
        Caller caller = new Caller();
        Condition same = Condition.on(Key.of(Damage.key(1)))
                .value(Condition.Is.EQUAL, Damage.value(1).getBytes(StandardCharsets.UTF_8));
        Operation put = new Operation.Put(Key.of("result"), NewValue.of(new byte[1]));

        CompletableFuture<Commit> first =
                trio.store(one).core().commitAsync(Transaction.when(same).then(put), caller);
        CompletableFuture<Commit> second = trio.store(one).core().commitAsync(Transaction.of(put), caller);
        trio.await(CompletableFuture.allOf(first, second));

        assertThat(first.join().changed()).isTrue();
        assertThat(first.join().revision()).isLessThan(second.join().revision());
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void revert_toADamagedVersion_bringsItBack() {
        long before = trio.store(leader).put(Damage.key(1), "newer").revision() - 1;
        damage.ofValue(leader, 1);

        trio.store(leader).revert(KeyRange.prefix(Damage.key(1)), before);

        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void snapshot_withADamagedValue_isRepairedAtBothEnds() throws IOException {
        damage.ofValue(leader, 1);

        trio.addLearner(false);

        damage.assertHeals(Damage.KEYS);
    }

    /// Cuts a node off until it needs a snapshot, with twelve more keys.
    private void leaveBehind(NodeId node) {
        trio.cutOnly(node);
        trio.pass(Duration.ofSeconds(6));
        for (int i = 0; i < 12; i++) {
            damage.put(Damage.KEYS + i);
        }
    }

    /// The leader finds damage in its newest segment itself, and the follower that in older ones.
    @ParameterizedTest
    @ValueSource(ints = {0, 300_000})
    void uncommittedValue_whoseOnlyCopyIsDamaged_isNotAcknowledged_throughASnapshot(int padding) {
        leaveBehind(one);
        trio.cutOnly(one, other);
        NewValue value = NewValue.of((Damage.value(100) + "x".repeat(padding)).getBytes(StandardCharsets.UTF_8));
        CompletableFuture<Commit> write = trio.store(leader)
                .core()
                .commitAsync(Transaction.of(new Operation.Put(Key.of("new"), value)), new Caller());
        trio.pass(Duration.ofMillis(50));
        damage.ofValue(leader, 100);

        trio.cutOnly(other);
        trio.runUntil(write::isDone);

        assertThat(write).isCompletedExceptionally();
        trio.cutOnly();
        damage.assertHeals(Damage.KEYS + 12);
        assertThat(trio.store(trio.leader()).get("new")).isEmpty();
    }

    @Test
    void backup_ofAStoreThatASnapshotReplaces_isNotCalledDamaged() {
        try (Image image = trio.store(one).core().image()) {
            ImageFile segment = image.files().stream()
                    .filter(file -> file.kind() == ImageFile.Kind.SEGMENT)
                    .findFirst()
                    .orElseThrow();
            leaveBehind(one);
            trio.cutOnly();
            trio.await(trio.node(one).exchanged());

            assertThatThrownBy(() -> image.read(segment, 0, ByteBuffer.allocate(1)))
                    .isInstanceOf(StoreClosedException.class);
            assertThatThrownBy(() -> image.damageIn(segment, 0, segment.bytes()))
                    .isInstanceOf(StoreClosedException.class);
        }
    }

    @Test
    void lastGoodCopy_inAStoreThatASnapshotReplaces_reachesAll() {
        leaveBehind(one);
        damage.ofValue(leader, 1);
        damage.ofValue(other, 1);

        trio.cutOnly();
        trio.await(trio.node(one).exchanged());

        trio.store(other).core().scrub().start();
        damage.assertHeals(Damage.KEYS + 12);
    }

    @Test
    void lastGoodCopy_inAStoreThatDoesNotOpen_reachesAll() throws IOException {
        damage.ofValue(leader, 1);
        damage.ofValue(other, 1);
        damage.files(one, ".man").forEach(trio.disk(one).atRest()::remove);

        trio.restart(one);

        trio.store(other).core().scrub().start();
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void valueWithoutAGoodCopy_isNamed_stopsNoJoin_andEndsWithAPurge() throws IOException {
        trio.all().forEach(node -> damage.ofValue(node, 1));

        assertThatThrownBy(() -> damage.get(one, 1))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContainingAll(Damage.key(1), "erase");
        NodeId learner = trio.addLearner(false);
        trio.restart(one);

        assertThat(damage.report(one).state()).isNotEqualTo(DamageReport.State.NONE);
        for (NodeId node : trio.all()) {
            damage.await(node, DamageReport.State.VALUES_LOST);
            assertThat(damage.report(node).description())
                    .contains(Damage.key(1))
                    .doesNotContain(Damage.key(2));
        }
        assertThat(damage.get(learner, 2)).isEqualTo(Damage.value(2));

        trio.store(leader).commit(Transaction.of(new Operation.Purge(KeyRange.prefix(Damage.key(1)))));
        damage.put(1);
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void lostValue_comesBack_withTheNodeThatHasIt() {
        trio.cutOnly(other);
        damage.ofValue(leader, 5);
        damage.ofValue(one, 5);
        trio.store(one).core().scrub().start();
        damage.await(one, DamageReport.State.VALUES_LOST);

        trio.cutOnly();

        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void damagedGarbage_atEveryNode_isNoLoss() {
        trio.all().forEach(node -> damage.ofValue(node, 1));
        damage.put(1);
        trio.store(leader).trimTo(trio.store(leader).revision());
        trio.pass(Duration.ofSeconds(1));

        trio.all().forEach(node -> trio.store(node).core().scrub().start());

        trio.runUntil(() -> damage.report(one).state() != DamageReport.State.REPAIRING_VALUES);
        assertThat(damage.report(one).state()).isEqualTo(DamageReport.State.NONE);
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void diskThatKeepsFailing_isReported_alsoAfterARestart_andItsReadsStillWork() throws IOException {
        int rounds = 0;
        while (damage.report(one).state() == DamageReport.State.NONE && rounds++ <= RepairHistory.SERIES_MAX) {
            damage.ofValue(one, 1);
            trio.store(one).core().scrub().start();
            trio.pass(Duration.ofSeconds(1));
        }
        trio.restart(one);
        trio.pass(Duration.ofSeconds(10));

        assertThat(rounds).isEqualTo(RepairHistory.SERIES_MAX + 1);
        assertThat(damage.report(one).state()).isEqualTo(DamageReport.State.DISK_FAILING);
        assertThat(damage.get(one, 1)).isEqualTo(Damage.value(1));
    }
}
