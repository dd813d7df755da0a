package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.disk.Disk;
import dev.longboat.raft.internal.DamageReport;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node with other damage than in values fetches a sound store (RA16, RA17).
@Tag("ci")
final class StoreRepairTest {
    private final Damage damage = Damage.withOldValues();
    private final Trio trio = damage.trio();
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    StoreRepairTest() throws IOException {}

    @AfterEach
    void close() {
        damage.close();
    }

    @Test
    void write_thatMeetsTheLeadersDamagedTable_isMadeByTheNextLeader() {
        damage.ofTable(leader);

        trio.store(one).put(Damage.IN_A_TABLE, "new");

        assertThat(trio.leader()).isNotEqualTo(leader);
        damage.assertHeals(Damage.KEYS);
        assertThat(damage.report(leader).storesRepaired()).isEqualTo(1);
    }

    @Test
    void follower_thatHasLostTheNameOfAnAuthor_showsNoOtherName() throws IOException {
        trio.store(leader)
                .commit(Transaction.of(Operation.put("signed", "value")).by("Ada Lovelace"));
        long revision = trio.store(leader).revision();
        IntStream.range(0, Damage.KEYS).forEach(damage::put);
        trio.catchUp(one, leader);
        damage.ofTable(one, "Ada Lovelace");

        trio.restart(one);

        assertThatThrownBy(() -> trio.store(one).get(Key.of("signed"), View.at(revision)))
                .isInstanceOf(CorruptionException.class);
        damage.assertHeals(Damage.KEYS);
        assertThat(trio.store(one).get("signed").orElseThrow().version().author())
                .isEqualTo("Ada Lovelace");
    }

    @Test
    void follower_thatTheMajorityNeeds_confirmsWritesWhileItFetches() {
        trio.cutOnly(other);
        damage.ofTable(one);
        trio.store(one).core().scrub().start();
        CompletableFuture<Void> exchanged = trio.node(one).exchanged();
        trio.runUntil(() -> trio.node(one).status().copiedBytes() > 0);

        trio.lose(envelope -> envelope.message() instanceof Message.SnapshotReply);
        for (int i = 0; i < 6; i++) {
            damage.put(Damage.KEYS + i);
        }
        long before = trio.store(leader).put(Damage.key(Damage.KEYS), "undone").revision() - 1;
        trio.store(leader).revert(KeyRange.prefix(Damage.key(Damage.KEYS)), before);
        assertThat(exchanged).isNotDone();
        trio.lose(envelope -> envelope.message() instanceof Message.AppendEntries append
                && !append.entries().isEmpty());
        trio.await(exchanged);

        trio.lose(_ -> false);
        trio.cutOnly(leader); // Only the repaired node has these writes now.
        trio.runUntil(() -> trio.leads(one));
        trio.cutOnly();
        damage.assertHeals(Damage.KEYS + 6);
    }

    @Test
    void snapshot_withADamagedTable_isLeftForThatOfASoundNode() throws IOException {
        damage.ofTable(leader);

        NodeId learner = trio.addLearner(false);

        assertThat(damage.report(learner).state()).isEqualTo(DamageReport.State.NONE);
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void snapshot_thatHasJustReplacedTheStore_survivesAPowerCut() throws IOException {
        trio.cutOnly(one);
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, Damage.KEYS + 12).forEach(damage::put);
        CompletableFuture<Void> exchanged = trio.node(one).exchanged();
        trio.cutOnly();
        trio.await(exchanged);
        long revision = trio.store(one).revision();

        trio.cutOnly(one);
        trio.restore(one, trio.disk(one).crash(CrashChoice.dropAll()));

        assertThat(damage.report(one).state()).isEqualTo(DamageReport.State.NONE);
        assertThat(trio.store(one).revision()).isEqualTo(revision);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/IDENTITY", ".man", ".tbl", ".seg"})
    void snapshot_thatLosesAFileBeforeItIsOpened_endsNoNode(String kind) {
        trio.cutOnly(one);
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, Damage.KEYS + 12).forEach(damage::put);
        List<String> own = damage.files(one, kind);
        CompletableFuture<Void> exchanged = trio.node(one).exchanged();

        trio.cutOnly();
        trio.runUntil(() -> !own.containsAll(damage.files(one, kind)));
        assertThat(exchanged).isNotDone();
        damage.files(one, kind).stream()
                .filter(file -> !own.contains(file))
                .forEach(trio.disk(one).atRest()::remove);

        for (int i = 0; i < 30 && !exchanged.isDone(); i++) {
            trio.pass(Duration.ofSeconds(30)); // Without a manifest the tables seem damaged, which costs a pause.
        }
        damage.assertHeals(Damage.KEYS + 12);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void laggingNode_takesADamagedTable_onlyIfTheSoundVoterStaysAway(boolean comesBack) {
        trio.cutOnly(one);
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, Damage.KEYS + 12).forEach(damage::put);
        damage.ofTable(leader);

        trio.cutOnly(other);
        trio.pass(Duration.ofSeconds(30));

        assertThat(damage.report(one).state()).isEqualTo(DamageReport.State.NONE);
        if (comesBack) {
            trio.cutOnly();
            damage.assertHeals(Damage.KEYS + 12);
        } else {
            for (long millis = 0; millis < UnsoundNodes.AWAITED_MILLIS; millis += 30_000) {
                trio.pass(Duration.ofSeconds(30));
            }
            damage.put(Damage.KEYS + 12);
            assertThat(damage.files(one, "former-")).isNotEmpty();
        }
    }

    @Test
    void damagedTables_atAllNodes_areKept_andStopNeitherWritesNorAJoin() throws IOException {
        for (NodeId node : trio.all()) {
            damage.ofTable(node);
            trio.store(node).core().scrub().start();
        }
        trio.pass(Duration.ofSeconds(10));
        long term = trio.node(one).status().term();

        damage.put(Damage.KEYS);
        NodeId learner = trio.addLearner(false);
        trio.pass(Duration.ofSeconds(10));

        assertThat(damage.get(learner, Damage.KEYS)).isEqualTo(Damage.value(Damage.KEYS));
        assertThat(trio.node(one).status().term()).isEqualTo(term);
        assertThat(trio.all())
                .map(damage::report)
                .allMatch(report -> report.state() == DamageReport.State.NO_SOUND_STORE
                        && report.storesRepaired() == 0
                        && report.description().contains("key/1"));
    }

    @ParameterizedTest
    @CsvSource({
        "IDENTITY,flipped",
        "IDENTITY,removed",
        ".man,flipped",
        ".man,removed",
        ".man,unreadable",
        ".tbl,flipped",
        ".tbl,removed",
        ".tbl,unreadable",
        ".seg,flipped",
        ".seg,removed",
        ".seg,unreadable"
    })
    void store_thatDoesNotOpen_isReplaced(String kind, String fault) throws IOException {
        SimDisk disk = trio.disk(one).crash(CrashChoice.keepAll());
        String file = damage.files(one, kind).getLast();
        switch (fault) {
            case "flipped" -> disk.atRest().flipBit(file, 3);
            case "removed" -> disk.atRest().remove(file);
            default ->
                disk.plan(Fault.nth(CallKind.READ, 1, new FaultEffect.InputOutput(false))
                        .under(file)
                        .forGood());
        }

        trio.restore(one, disk);

        assertThat(trio.node(one).isSetBack()).isTrue();
        assertThat(damage.report(one).description()).contains("cannot open");
        damage.assertHeals(Damage.KEYS);
        assertThat(trio.node(one).isSetBack()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void damage_inAConfirmedEntry_electsNobodyWhoLacksIt_evenAfterARestart(boolean isLast) throws IOException {
        damage.put(Damage.KEYS);
        trio.pass(Duration.ofSeconds(1));
        trio.cutOnly(other);
        damage.put(Damage.KEYS + 1);
        trio.pass(Duration.ofSeconds(isLast ? 0 : 1)); // A mark follows it soon.
        SimDisk disk = trio.disk(one).crash(CrashChoice.dropAll());
        Damage.ofValue(disk.atRest(), Damage.KEYS + 1);

        trio.cutOnly(leader);
        trio.restore(one, disk);
        trio.restart(one);
        trio.pass(Duration.ofSeconds(20));

        assertThat(damage.report(one).description()).contains(isLast ? "may have lost entries" : "cannot open");
        assertThat(List.of(one, other)).noneMatch(trio::leads);
        trio.cutOnly();
        damage.assertHeals(Damage.KEYS + 2);
    }

    @Test
    void damagedEnds_atTwoNodes_healWithoutALeader() throws IOException {
        damage.put(Damage.KEYS);
        trio.pass(Duration.ofSeconds(1));
        damage.put(Damage.KEYS + 1);
        for (NodeId node : List.of(leader, one)) {
            SimDisk disk = trio.disk(node).crash(CrashChoice.dropAll());
            Damage.ofValue(disk.atRest(), Damage.KEYS + 1);
            trio.restore(node, disk);
            assertThat(trio.node(node).isSetBack()).isTrue();
        }

        damage.assertHeals(Damage.KEYS + 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"IDENTITY", ".tbl"})
    void twoStoresThatDoNotOpen_healFromTheThird_withoutALeader(String kind) throws IOException {
        for (NodeId node : List.of(leader, one)) {
            trio.disk(node).atRest().flipBit(damage.files(node, kind).getLast(), 3);
            trio.restart(node);
        }
        trio.restart(other);

        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void twoStoresThatDoNotOpen_areNotReplacedByOneThatLacksTheirLastWrite() throws IOException {
        trio.cutOnly(other);
        damage.put(Damage.KEYS);
        for (NodeId node : List.of(leader, one)) {
            damage.files(node, "IDENTITY").forEach(trio.disk(node).atRest()::remove);
            trio.restart(node);
        }

        trio.cutOnly();
        trio.pass(Duration.ofSeconds(30));

        assertThat(trio.all()).noneMatch(trio::leads);
    }

    @Test
    void leaderWhoseDataDiffers_handsOver_lendsNothing_andKeepsItsStore() throws IOException {
        CompletableFuture<Void> exchanged = trio.node(leader).exchanged();
        trio.cutOnly(other);
        trio.node(leader).noteDiffers(true);
        damage.files(one, "IDENTITY").forEach(trio.disk(one).atRest()::remove);
        trio.restart(one);
        trio.pass(Duration.ofSeconds(20));
        assertThat(trio.node(one).isSetBack()).isTrue();

        trio.cutOnly();

        trio.runUntil(() -> !trio.node(one).isSetBack());
        trio.node(leader).noteDiffers(false); // Otherwise its keys could not be looked at.
        damage.assertHeals(Damage.KEYS);
        assertThat(trio.leader()).isNotEqualTo(leader);
        assertThat(exchanged).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderWhoseDataDiffers_failsWrites_whileItsMajorityNeedsASnapshot(boolean isStoreLost) throws IOException {
        trio.cutOnly(one);
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, Damage.KEYS + 12).forEach(damage::put);
        if (isStoreLost) {
            damage.files(one, "IDENTITY").forEach(trio.disk(one).atRest()::remove);
            trio.restart(one);
        }
        trio.node(leader).noteDiffers(true);
        trio.cutOnly(other);
        trio.pass(Duration.ofSeconds(10));

        assertThatExceptionOfType(NotLeadingException.class)
                .isThrownBy(() -> damage.put(Damage.KEYS + 12))
                .matches(NotLeadingException::perhapsDone);
        trio.pass(Duration.ofSeconds(20));
        assertThatExceptionOfType(NotLeadingException.class)
                .isThrownBy(() -> trio.store(leader).put("refused", ""))
                .matches(refusal -> !refusal.perhapsDone());

        trio.cutOnly();
        trio.runUntil(() -> trio.leads(other));
        trio.node(leader).noteDiffers(false);
        damage.assertHeals(Damage.KEYS + 12);
        assertThat(trio.store(other).get("refused")).isEmpty();
    }

    /// The leader keeps its office, because both answer it. But it cannot confirm itself to them
    /// until one of them has taken its first entry.
    @ParameterizedTest
    @CsvSource({"cut, cut", "missing, cut", "identity, identity"})
    void followers_markedBeforeANewLeaderHasCommitted_heal(String first, String second) throws IOException {
        damage.put(Damage.KEYS);
        trio.pass(Duration.ofSeconds(1));
        List<NodeId> elected = new ArrayList<>();
        trio.lose(envelope -> envelope.message() instanceof Message.AppendEntries append
                && !append.entries().isEmpty()
                && elected.add(envelope.from()));
        trio.restart(leader);
        trio.runUntil(() -> !elected.isEmpty());
        List<NodeId> followers =
                trio.all().stream().filter(node -> !elected.contains(node)).toList();
        for (NodeId follower : followers) {
            SimDisk disk = trio.disk(follower).crash(CrashChoice.dropAll());
            String segment = damage.files(follower, ".seg").getLast();
            switch (follower.equals(followers.getFirst()) ? first : second) {
                case "missing" -> disk.atRest().remove(segment);
                case "identity" ->
                    disk.atRest().flipBit(damage.files(follower, "IDENTITY").getLast(), 3);
                default -> disk.atRest().resize(segment, disk.atRest().bytes(segment).length - 7);
            }
            trio.restore(follower, disk);
            assertThat(damage.report(follower).state()).isEqualTo(DamageReport.State.NEEDS_STORE);
        }

        trio.lose(_ -> false);

        damage.assertHeals(Damage.KEYS + 1);
    }

    @Test
    void newestSegment_cutWhereNoWriteEnds_costsTheVote() throws IOException {
        damage.put(Damage.KEYS + 1);
        SimDisk disk = trio.disk(one).crash(CrashChoice.dropAll());
        String segment = damage.files(one, ".seg").getLast();
        disk.atRest().resize(segment, disk.atRest().bytes(segment).length - Disk.BLOCK_BYTES - 7);

        trio.restore(one, disk);

        assertThat(trio.node(one).isSetBack()).isTrue();
        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void tornWrite_costsNoVote() throws IOException {
        damage.put(Damage.KEYS + 1);
        SimDisk disk = trio.disk(one).crash(CrashChoice.dropAll());
        String segment = damage.files(one, ".seg").getLast();
        int sector = disk.atRest().bytes(segment).length - 4 * SimDisk.SECTOR_BYTES;
        disk.atRest().resize(segment, sector);

        trio.restore(one, disk);

        assertThat(trio.store(one).core().leftOut()).isPresent();
        assertThat(trio.node(one).isSetBack()).isFalse();
    }

    @Test
    void stores_ofWhichNoneOpens_repairEachOthersEntries() throws IOException {
        try (Damage small = new Damage(new Trio(Damage.OPTIONS))) {
            IntStream.range(0, 3).forEach(small::put);
            small.trio().pass(Duration.ofSeconds(1));
            int number = 0;
            for (NodeId node : small.trio().all()) {
                small.ofValue(node, number++);
                small.trio().restart(node);
                assertThat(small.report(node).description()).contains("cannot open");
            }

            small.assertHeals(3);
        }
    }

    @Test
    void segment_thatIsRemovedWhileItsEntryIsFetched_endsNoNode() throws IOException {
        try (Damage small = new Damage(new Trio(Damage.OPTIONS))) {
            IntStream.range(0, 3).forEach(small::put);
            small.trio().pass(Duration.ofSeconds(1));
            NodeId first = small.trio().all().getFirst();
            String segment = small.ofValue(first, 0);
            small.trio().restart(first);
            small.trio().lose(envelope -> {
                if (envelope.message() instanceof Message.Repair(RepairMessage.FrameReply _)) {
                    small.files(first, segment).forEach(small.trio().disk(first).atRest()::remove);
                }
                return envelope.message() instanceof Message.RaftRpc; // So there is no leader.
            });

            small.trio().runUntil(() -> small.files(first, segment).isEmpty());
            small.trio().pass(Duration.ofSeconds(1));

            small.trio().lose(_ -> false);
            small.assertHeals(3);
        }
    }

    @Test
    void soleFounder_whoseStoreDoesNotOpen_neverLeadsAnEmptyOne() throws IOException {
        try (Trio alone = new Trio(Damage.OPTIONS, new SimDisk())) {
            NodeId founder = alone.leader();
            alone.disk(founder).atRest().remove("store-1/IDENTITY");

            alone.restart(founder);
            alone.pass(Duration.ofSeconds(10));

            assertThat(alone.leads(founder)).isFalse();
            assertThat(alone.node(founder).isSetBack()).isTrue();
        }
    }

    @Test
    void standIn_ofAnIdleCluster_fetchesFromALeaderThatIsNoFounder() throws IOException {
        try (Trio grown = new Trio(Damage.OPTIONS, new SimDisk())) {
            NodeId founder = grown.leader();
            grown.store(founder).put("key", "value");
            for (int i = 0; i < 2; i++) {
                NodeId joined = grown.addLearner(false);
                grown.pass(Duration.ofSeconds(2));
                grown.await(grown.node(founder).reform(new Reform.Promote(joined)));
            }
            grown.cutOnly(founder);
            grown.pass(Duration.ofSeconds(10));
            grown.disk(founder).atRest().remove("store-1/IDENTITY");
            grown.restart(founder);
            grown.pass(Duration.ofSeconds(1));

            grown.cutOnly();
            grown.pass(Duration.ofSeconds(10));

            assertThat(grown.node(founder).isSetBack()).isFalse();
            assertThat(grown.store(founder).get("key")).isPresent();
        }
    }

    @Test
    void node_withoutItsVote_rejoinsUnderANewId() throws IOException {
        trio.disk(one).atRest().remove(NodeFile.NAME);

        NodeId renewed = trio.renew(one);
        trio.await(trio.node(leader).reform(new Reform.Remove(one)));
        trio.await(trio.node(leader).reform(new Reform.Add(renewed)));

        damage.assertHeals(Damage.KEYS);
    }

    @Test
    void vote_thatTheScrubFindsDamaged_isWrittenAnew() {
        byte[] whole = trio.disk(one).atRest().bytes(NodeFile.NAME);
        trio.disk(one).atRest().flipBit(NodeFile.NAME, 200);

        trio.store(one).core().scrub().start();
        trio.pass(Duration.ofSeconds(1));

        assertThat(trio.disk(one).atRest().bytes(NodeFile.NAME)).isEqualTo(whole);
    }
}
