package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Transaction;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.cli.verbs.etcd.EtcdIntoOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.StoreRestore;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdUrl;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyHistory;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import dev.longboat.etcdproto.internal.copy.EtcdRevert;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Obstacle;
import dev.longboat.etcdproto.internal.copy.EtcdSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A live copy that cannot prove that it is continuous compares itself with etcd, and `lbclient
/// kube` works across the jump. The etcd API of a second store stands for the etcd.
@Tag("ci")
final class JumpedCopyTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);
    private static final String CHECKPOINT = ".longboat/import/checkpoint:/registry/";
    private static final String A = "/registry/configmaps/kube-system/a";
    private static final String B = "/registry/configmaps/kube-system/b";
    private static final String LEASES = "/registry/leases/";
    private static final String LEASE = LEASES + "kube-system/leader";
    private static final String FRAGILE = "fragile".repeat(300);

    private final Path directory;
    private final ServedStore source;
    private final Store etcd;
    private final String url;
    private final List<BackgroundRun> runs = new ArrayList<>();
    private ServedStore copy;
    private int generation;

    JumpedCopyTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        source = new ServedStore(directory.resolve("etcd"), OPTIONS);
        copy = new ServedStore(data(0), OPTIONS);
        etcd = source.store();
        url = "etcd://127.0.0.1:" + source.port();
        etcd.put("/registry/namespaces/kube-system", object(""));
        etcd.put(A, object("old"));
        catchUp();
    }

    @AfterEach
    void close() throws InterruptedException {
        runs.forEach(BackgroundRun::close);
        source.close();
        copy.close();
    }

    private static String object(String text) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"Any\",\"metadata\":{\"uid\":\"u\"},\"data\":{\"p\":\"" + text
                + "\"}}";
    }

    private static String value(Store store, String key) {
        return store.get(key).map(pair -> pair.value().text()).orElse("absent");
    }

    private Path data(int number) {
        return directory.resolve("copy" + number);
    }

    private BackgroundRun follow() {
        runs.add(new BackgroundRun(copy, "import", url, "--follow", "--prefix", "/registry/"));
        return runs.getLast();
    }

    private String catchUp() {
        try (BackgroundRun run = follow()) {
            return run.untilItSays("lag: 0 revisions").output();
        }
    }

    private void assertStops(String why) {
        BackgroundRun run = follow();
        run.until(() -> run.output().contains(why) || run.output().contains("lag: "));
        assertThat(run.output()).contains(why);
        assertThat(run.exitCode()).isEqualTo(4);
    }

    private String lbclient(int exitCode, String line) {
        assertThat(copy.lbclient(line.split(" "))).as(copy.err()).isEqualTo(exitCode);
        return copy.out() + copy.err();
    }

    private String undo(int exitCode, String span) {
        return lbclient(exitCode, "kube undo " + span + " --yes --into " + url);
    }

    private String finish() {
        return lbclient(0, "import " + url + " --finish --prefix /registry/");
    }

    /// Loses every value that is [#FRAGILE].
    private void salvage() throws Exception {
        copy.close();
        try (Stream<Path> segments = Files.list(data(generation).resolve("journal"))) {
            for (Path segment : segments.toList()) {
                Files.writeString(
                        segment, Files.readString(segment, ISO_8859_1).replace("fragile", "damaged"), ISO_8859_1);
            }
        }
        StoreRecovery.salvage(data(generation), data(++generation), _ -> {}, _ -> {});
        copy = new ServedStore(data(generation), OPTIONS);
    }

    private Path lastBackup() throws InterruptedException {
        Path backup = directory.resolve("backup" + generation);
        copy.store().backup(backup);
        copy.close();
        return backup;
    }

    private void restore(Path backup, OptionalLong bump) throws IOException {
        StoreRestore.restore(backup, data(++generation), bump, _ -> {});
        copy = new ServedStore(data(generation), OPTIONS);
    }

    private void restoreAsOf(Instant time) throws Exception {
        StoreRestore.restoreAsOf(
                FinishedBackup.at(lastBackup()), data(++generation), time, OptionalLong.empty(), _ -> {});
        copy = new ServedStore(data(generation), OPTIONS);
    }

    private static Instant nextSecond() {
        Instant next = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 1);
        await().until(() -> Instant.now().isAfter(next));
        return next;
    }

    /// Moves the checkpoint to etcd's newest revision, and copies nothing.
    private void claimToBeCurrent() {
        long version = copy.store().get(CHECKPOINT).orElseThrow().version().version();
        copy.store()
                .put(
                        CHECKPOINT,
                        value(copy.store(), CHECKPOINT)
                                .replaceAll("revision=\\d+", "revision=" + etcd.revision())
                                .replaceAll(
                                        "checked=\\d+",
                                        "checked=" + copy.store().revision())
                                .replaceAll("version=\\d+", "version=" + (version + 1)));
    }

    /// Takes the changes after a revision out of a key's history, as damage to a table would.
    private void loseChanges(String key, long after) {
        for (long revision = copy.store().revision(); revision > after; revision--) {
            copy.store().commit(Transaction.of(new Operation.Erase(Key.of(key), revision)));
        }
    }

    private void copyFragile(String... keys) {
        NewValue fragile = NewValue.of(object(FRAGILE).getBytes(ISO_8859_1));
        etcd.commit(Transaction.of(Stream.of(keys)
                .map(key -> new Operation.Put(Key.of(key), fragile))
                .toArray(Operation[]::new)));
        catchUp();
    }

    private void outdateAAndLoseB() throws Exception {
        copyFragile(A, B);
        salvage();
        assertThat(List.of(value(copy.store(), A), value(copy.store(), B))).containsExactly(object("old"), "absent");
    }

    @Test
    void salvagedCopy_undoesNothingUntilItIsRepaired_andThenWithTheRightValues() throws Exception {
        outdateAAndLoseB();
        assertThat(undo(5, "--since 1h")).contains("not yet compared");
        etcd.delete(A);
        etcd.delete(B);

        assertThat(catchUp()).contains("keys that were repaired: 2");

        assertThat(undo(0, "--since 1h")).contains("2 of 2", "has a gap");
        assertThat(List.of(value(etcd, A), value(etcd, B))).containsOnly(object(FRAGILE));
        assertThat(catchUp()).doesNotContain("comparing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "compaction of etcd", "trim", "earlier release", "earlier release and trim"})
    void repair_isNeverUndone(String meanwhile) throws Exception {
        outdateAAndLoseB();
        if (meanwhile.contains("compaction")) {
            etcd.trimTo(etcd.put("other", "").revision());
        }
        if (meanwhile.contains("release")) {
            claimToBeCurrent();
        }
        if (meanwhile.contains("trim")) {
            copy.store().trimTo(copy.store().revision());
        }

        catchUp();
        assertThat(undo(5, "--since 1h")).contains("writes no object");

        assertThat(List.of(value(etcd, A), value(copy.store(), A), value(copy.store(), B)))
                .containsOnly(object(FRAGILE));
    }

    private EtcdConnection connect() throws IOException {
        return new EtcdConnection(EtcdUrl.parse(url), "", Optional.empty(), "");
    }

    /// Takes a key back to a revision as `--in-etcd` does, and returns what was in the way.
    private List<Obstacle> takeBack(String key, long moment, boolean isUndo) throws IOException {
        try (EtcdConnection connection = connect();
                LongboatClient client = LongboatClient.connect("127.0.0.1:" + copy.port())) {
            CopyHistory history = EtcdIntoOptions.history(
                    new ServerSource(client), new CopiedKeys(ByteString.copyFromUtf8("/registry/")));
            EtcdRevert revert = new EtcdRevert(
                    EtcdEditor.of(connection, new EtcdSource(connection)),
                    history,
                    history.checkpoint(0).orElseThrow(),
                    isUndo ? EtcdRevert.Kind.WHOLE_UNDO : EtcdRevert.Kind.REVERT);
            ByteString wire = ByteString.copyFromUtf8(key);
            long revision = history.versions().get(wire, moment).isPresent() ? moment : 0;
            revert.plan(List.of(new EtcdRevert.Candidate(wire, etcd.get(key).isPresent(), revision)), moment);
            revert.write();
            return List.copyOf(revert.left().values());
        }
    }

    private long revisionOf(String key) {
        return copy.store().get(key).orElseThrow().version().revision();
    }

    private String restoreA(int exitCode, long revision) {
        return lbclient(exitCode, "kube restore cm a -n kube-system --at-rev " + revision + " --yes --into " + url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "delete, copied",
                "put, copied, compacted",
                "delete, compacted",
                "put, compacted",
                "delete",
                "delete, copied, flushed",
                "delete, compacted, flushed"
            })
    void standInForALostVersion_isNotWrittenToEtcd(String next) throws Exception {
        long old = revisionOf(A);
        copyFragile(A, B);
        long moment = copy.store().revision();
        if (next.contains("delete")) {
            etcd.delete(A);
        } else {
            etcd.put(A, object("third"));
        }
        etcd.put(B, object("third"));
        List<String> expected = List.of(value(etcd, A), value(etcd, B));
        if (next.contains("copied")) {
            catchUp();
        }
        if (next.contains("flushed")) { // Then only values are lost, and not their whole revision.
            lbclient(0, "vacuum");
        }
        salvage();
        if (next.contains("compacted")) {
            etcd.trimTo(etcd.put("other", "").revision());
        }
        catchUp();

        for (String key : List.of(A, B)) {
            assertThat(takeBack(key, moment, true)).containsExactly(Obstacle.STAND_IN);
            assertThat(takeBack(key, moment, false)).containsExactly(Obstacle.STAND_IN);
        }
        if (!next.equals("delete")) { // There the repair has fetched the version before the delete.
            assertThat(undo(5, "cm a -n kube-system --after-rev " + moment)).contains("may have lost");
        }
        if (next.contains("delete")) {
            assertThat(restoreA(5, moment)).contains("may have lost", "has revision " + old);
        }
        assertThat(List.of(value(etcd, A), value(etcd, B))).isEqualTo(expected);

        if (next.contains("delete")) {
            restoreA(0, old);
        } else {
            assertThat(takeBack(A, old, false)).isEmpty();
        }
        assertThat(value(etcd, A)).isEqualTo(object("old"));
    }

    @Test
    void versionBeforeAnErasedOne_andOneAfterALostOne_comeBack() throws Exception {
        copyFragile(B);
        etcd.put(A, object("leaked"));
        etcd.put(B, object("last"));
        catchUp();
        long leaked = revisionOf(A);
        etcd.delete(A);
        etcd.delete(B);
        catchUp();
        copy.store().commit(Transaction.of(new Operation.Erase(Key.of(A), leaked)));
        lbclient(0, "vacuum");
        salvage();
        catchUp();

        undo(0, "--since 1h");

        assertThat(List.of(value(etcd, A), value(etcd, B))).containsExactly(object("old"), object("last"));
    }

    @Test
    void revert_leavesAKeyThatHasGotALeaseSince() throws IOException {
        long moment = copy.store().revision();
        try (EtcdConnection connection = connect()) {
            long lease = connection
                    .call(
                            LeaseGrpc.getLeaseGrantMethod(),
                            LeaseGrantRequest.newBuilder().setTTL(3600).build())
                    .getID();
            var _ = connection.call(
                    KVGrpc.getPutMethod(),
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(A))
                            .setValue(ByteString.copyFromUtf8("holder"))
                            .setLease(lease)
                            .build());
        }
        catchUp();

        assertThat(takeBack(A, moment, false)).containsExactly(Obstacle.LEASE);
        assertThat(value(etcd, A)).isEqualTo("holder");
    }

    @Test
    void finish_repairsToo_andNothingFollowsAfterIt() throws Exception {
        outdateAAndLoseB();
        Instant before = nextSecond();
        assertThat(finish()).contains("keys that were repaired: 2");

        restore(lastBackup(), OptionalLong.empty());
        assertThat(value(copy.store(), A)).isEqualTo(object(FRAGILE));
        assertStops("this import is finished");
        restoreAsOf(before);
        assertStops("so the import stops");
    }

    @Test
    void finishedCopy_thatHasLostItsLastCheckpoint_doesNotFollow() throws Exception {
        finish();
        loseChanges(
                CHECKPOINT, copy.store().get(CHECKPOINT).orElseThrow().version().revision() - 1);
        salvage();

        assertStops("so the import stops");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostCheckpoints_areNotTakenForLocalWrites(boolean areAllLost) throws Exception {
        long kept = areAllLost
                ? copy.store().get(CHECKPOINT).orElseThrow().version().createRevision() - 1
                : copy.store().revision();
        etcd.put(A, object("second"));
        catchUp();
        loseChanges(CHECKPOINT, kept);
        salvage();
        etcd.put(A, object("third"));

        catchUp();

        assertThat(value(copy.store(), A)).isEqualTo(object("third"));
    }

    @Test
    void keyThatASalvageBroughtBack_isDeleted_andNoUndoRestoresIt() throws Exception {
        etcd.delete(A);
        claimToBeCurrent();
        salvage();

        catchUp();
        assertThat(undo(5, "--since 1h")).contains("writes no object");

        assertThat(lbclient(0, "kube deleted")).doesNotContain("configmap");
        assertThat(List.of(value(etcd, A), value(copy.store(), A))).containsOnly("absent");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void localWrite_onEitherSideOfAJump_stopsTheCopy(boolean isBefore) throws Exception {
        copy.store().put(isBefore ? A : "other", "mine");
        salvage();
        copy.store().put(isBefore ? "other" : A, "mine");

        assertStops("somebody else has changed '" + A);
        assertThat(value(copy.store(), A)).isEqualTo("mine");

        new BackgroundRun(copy, "import", url, "--follow", "--prefix", "/registry/", "--replace")
                .untilItSays("lag: 0")
                .close();
        assertThat(catchUp()).doesNotContain("comparing");
        assertThat(value(copy.store(), A)).isEqualTo(object("old"));
    }

    @Test
    void timeInAnOutage_isRefusedForItsObjects_alsoAfterEveryKindOfJump() throws Exception {
        Instant before = nextSecond();
        catchUp();
        etcd.put(A, object("rotated"));
        etcd.put(B, object("added"));
        Instant time = nextSecond();
        await().until(() -> Instant.now().isAfter(time.plusSeconds(2)));
        etcd.put(A, object("accident"));
        catchUp();
        String named = revisionOf(B) + " (configmap kube-system/b)";

        assertThat(undo(4, "--since 1h --until " + time)).contains("outage", named);
        assertThat(lbclient(4, "kube restore cm b -n kube-system --yes --as-of " + time + " --into " + url))
                .contains(named);
        List.of("secrets --since " + time, "--dry-run --since " + before).forEach(harmless -> undo(0, harmless));
        assertThat(lbclient(0, "kube changes")).contains("had an outage");
        assertThat(lbclient(0, "kube get cm a -n kube-system --as-of " + time)).contains("had an outage");
        restore(lastBackup(), OptionalLong.empty());
        salvage();
        catchUp();
        assertThat(undo(4, "--since " + time)).contains(named);
        restoreAsOf(before);
        catchUp();
        assertThat(undo(4, "--since " + time)).contains(named);
    }

    @Test
    void leases_areKnownAfterASalvageAndARestore_thoughEtcdHasCompacted() throws Exception {
        long lease = etcd.grant(Duration.ofHours(1)).id();
        etcd.commit(Transaction.of(new Operation.Put(Key.of(B), NewValue.of(new byte[1]), lease)));
        catchUp();
        long held = copy.store().revision();
        salvage();
        restore(lastBackup(), OptionalLong.empty());
        etcd.delete(B);
        catchUp();
        etcd.trimTo(etcd.revision());
        assertThat(takeBack(B, held, false)).containsExactly(Obstacle.LEASE);
        finish();
        assertThat(copy.store().get(".longboat/import/lease/" + B)).isEmpty();
    }

    @Test
    void restoreAsOf_isRepaired_andIsNoChangeOfKubernetes() throws Exception {
        Instant then = nextSecond();
        etcd.put(A, object("new"));
        etcd.put(B, object("new"));
        catchUp();
        long backedUp = copy.store().revision();
        restoreAsOf(then);
        restore(lastBackup(), OptionalLong.empty());

        assertThat(catchUp()).contains("keys that were repaired: 2");

        assertThat(List.of(value(copy.store(), A), value(copy.store(), B))).containsOnly(object("new"));
        assertThat(lbclient(0, "kube changes --after-rev " + backedUp)).doesNotContain("configmap");
    }

    @Test
    void kube_worksAcrossSeveralJumps_andFromATimeWithinOne() throws Exception {
        etcd.put("/registry/configmaps/kube-system/earlier", object(""));
        catchUp();
        long lost = copy.store().revision() + 100;
        restore(lastBackup(), OptionalLong.empty());
        catchUp();
        Path backup = lastBackup();
        Instant away = nextSecond();
        restore(backup, OptionalLong.of(5000));
        etcd.delete(A);
        catchUp();

        for (String command : List.of("changes", "deleted", "changes --since " + away, "deleted --since " + away)) {
            assertThat(lbclient(0, "kube " + command)).contains("configmap");
        }
        copy.store().backup(directory.resolve("later"));
        assertThat(lbclient(0, "kube changes --since " + away + " --backup " + directory.resolve("later")))
                .contains("configmap")
                .doesNotContain("earlier");
        assertThat(undo(4, "--after-rev " + lost)).contains("REVISION_LOST");
        assertThat(lbclient(0, "kube restore cm a -n kube-system --yes --into " + url))
                .contains("1 of 1");
        assertThat(value(etcd, A)).isEqualTo(object("old"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "/registry/namespaces/kube-system"})
    void restoredEtcd_whoseEventAtTheCheckpointProvesNothing_stopsTheCopy(String lastKey) {
        etcd.put(lastKey, object(""));
        catchUp();
        etcd.put(A, object("of another history"));
        etcd.put(lastKey, object(""));
        claimToBeCurrent();
        etcd.put("other", "");

        assertThat(undo(5, "--since 1h")).contains("lags");
        assertStops("not the one that was copied");
        assertThat(value(copy.store(), A)).isEqualTo(object("old"));
    }

    /// Lets a Lease change, and has the copy forget its whole past.
    private void forgetLeases() {
        etcd.put(LEASE, object("renewed at " + etcd.revision()));
        catchUp();
        copy.store().configureRetentionRules(List.of(RetentionRule.of(LEASES, Duration.ofMinutes(1))));
        copy.store().put("elsewhere", "later");
        copy.store().trimTo(Key.of(LEASES), copy.store().revision());
    }

    @Test
    void forgottenPrefix_costsTheOtherKeysNoChangeAtARestart() {
        forgetLeases();
        etcd.put(A, object("between"));
        etcd.put(A, object("new"));

        assertThat(catchUp()).contains("has forgotten");

        assertThat(lbclient(0, "history " + A)).contains("between", "new").doesNotContain("gap");
    }

    @Test
    void forgottenPrefix_thatHidesAForeignDelete_isRepairedWithAGap() {
        forgetLeases();
        copy.store().delete(LEASE);
        copy.store().trimTo(Key.of(LEASES), copy.store().revision());

        catchUp();

        assertThat(value(copy.store(), LEASE)).isEqualTo(value(etcd, LEASE));
        assertThat(lbclient(0, "kube changes")).contains("has a gap");
    }

    @Test
    void forgottenPrefix_doesNotStopTheRepairAfterARestoreAsOf() throws Exception {
        Instant then = nextSecond();
        etcd.put(A, object("new"));
        forgetLeases();
        StoreRestore.restoreAsOfSkippingForgotten(
                FinishedBackup.at(lastBackup()), data(++generation), then, OptionalLong.empty(), _ -> {}, _ -> {});
        copy = new ServedStore(data(generation), OPTIONS);
        assertThat(value(copy.store(), A)).isEqualTo(object("old"));

        catchUp();

        assertThat(value(copy.store(), A)).isEqualTo(object("new"));
    }

    @Test
    void salvageOfKubernetesOwnStore_restoresAnEarlierVersionOnlyByItsRevision() throws Exception {
        finish();
        long old = copy.store().put(B, object("old")).revision();
        copy.store().put(B, object(FRAGILE));
        copy.store().delete(B);
        salvage();

        assertThat(lbclient(5, "kube restore cm b -n kube-system --yes")).contains("may have lost", "revision " + old);
        lbclient(5, "kube undo --yes --after-rev " + old);
        assertThat(value(copy.store(), B)).isEqualTo("absent");

        lbclient(0, "kube restore cm b -n kube-system --yes --rev " + old);
        assertThat(value(copy.store(), B)).isEqualTo(object("old"));
    }
}
