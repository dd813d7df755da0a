package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.proto.v1.AdminGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `lbclient import --follow` keeps a live copy of an etcd, and `--finish` ends that. The etcd API
/// of a second store stands for the etcd.
@Tag("ci")
final class FollowEtcdTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);
    private static final String CHECKPOINT = ".longboat/import/checkpoint";
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ServedStore etcd;
    private final ServedStore served;
    private final Store source;
    private final Store target;
    private final List<BackgroundRun> runs = new ArrayList<>();

    FollowEtcdTest(@TempDir Path directory) throws IOException {
        this.etcd = new ServedStore(directory.resolve("source"), OPTIONS);
        this.served = new ServedStore(directory.resolve("target"), OPTIONS);
        this.source = etcd.store();
        this.target = served.store();
        source.commit(Transaction.of(new Operation.Grant(77, HOUR), new Operation.Grant(78, HOUR)));
        source.put("shop/a", "one");
        source.put("other", "two");
        lock("lock/z", 77);
    }

    @AfterEach
    void close() throws InterruptedException {
        runs.forEach(BackgroundRun::close);
        etcd.close();
        served.close();
    }

    private void lock(String key, long lease) {
        source.commit(Transaction.of(new Operation.Put(Key.of(key), NewValue.of(new byte[0]), lease, 0)));
    }

    private void putAtOneRevision(int keys) {
        source.commit(Transaction.of(IntStream.range(0, keys)
                .mapToObj(i -> new Operation.Put(Key.of("many/" + i), NewValue.of(new byte[1])))
                .toArray(Operation[]::new)));
    }

    private String[] command(String mode, String... options) {
        return Stream.concat(Stream.of("import", "etcd://127.0.0.1:" + etcd.port(), mode), Stream.of(options))
                .toArray(String[]::new);
    }

    private BackgroundRun start(String... options) {
        runs.add(new BackgroundRun(served, command("--follow", options)));
        return runs.getLast();
    }

    private BackgroundRun caughtUp(BackgroundRun run) {
        run.until(() -> value(CHECKPOINT).startsWith("stage=following revision=" + source.revision() + " "));
        return run;
    }

    private int finish(String... options) {
        return served.lbclient(command("--finish", options));
    }

    private KeyVersion version(String key) {
        return target.get(key).orElseThrow().version();
    }

    private String value(String key) {
        return target.get(key).map(pair -> pair.value().text()).orElse("absent");
    }

    @Test
    void changes_areCopiedOnceOverARestart_andLeasesBeginWithTheFinish() {
        caughtUp(start()).close();
        assertThat(version("shop/a").revision()).isGreaterThan(source.revision() + 1_000_000_000);
        source.put("shop/a", "second");
        source.put("shop/a", "third");
        source.delete("other");
        putAtOneRevision(3);
        BackgroundRun run = caughtUp(start());
        lock("lock/a", 78);
        long revision = source.revision();
        caughtUp(run);

        assertThat(version("shop/a").version()).isEqualTo(3);
        assertThat(value("other")).isEqualTo("absent");
        assertThat(version("many/0").revision()).isEqualTo(version("many/2").revision());
        assertThat(version("lock/z").lease()).isZero();
        assertThat(target.core().compactedRevision()).isGreaterThan(revision);

        long before = target.revision();
        assertThat(finish()).describedAs(served.err()).isZero();
        assertThat(served.out()).contains("keys_compared=6", "keys_corrected=0", "leases=2");
        assertThat(run.exitCode()).describedAs(run.output()).isZero();
        assertThat(version("lock/z").lease()).isEqualTo(77);
        assertThat(version("lock/z").createRevision())
                .isLessThan(version("lock/a").createRevision());
        assertThat(target.lease(78).orElseThrow().lease().ttl()).isEqualTo(Duration.ofHours(1));
        assertThat(target.core().compactedRevision()).isGreaterThan(before);
        assertThat(source.revision()).isEqualTo(revision);

        target.put("shop/a", "in use");
        assertThat(start("--replace", "--all").exitCode()).isEqualTo(4);
        assertThat(served.lbclient(command("--replace", "--all"))).isEqualTo(4);
        assertThat(finish("--replace", "--all")).isZero();
        assertThat(value("shop/a")).isEqualTo("in use");
        source.delete("many/1");
        assertThat(finish()).isEqualTo(4);
        source.put("straggler", "lost");
        assertThat(finish()).isEqualTo(4);
        assertThat(served.err()).contains("'straggler' was written to etcd after");
    }

    @Test
    void revisionOfManyTransactions_thatBrokeOff_resumesAtItsNextEvent() {
        caughtUp(start()).close();
        putAtOneRevision(300);
        caughtUp(start()).close();
        long firstPart = version("many/0").revision();
        // Leaves the keys and the checkpoint as the first of the three transactions did.
        assertThat(served.lbclient("revert", "--all", "--rev", Long.toString(firstPart)))
                .describedAs(served.err())
                .isZero();
        assertThat(start().untilItSays("somebody else has changed").exitCode()).isEqualTo(4);
        target.put(
                CHECKPOINT,
                value(CHECKPOINT)
                        .replaceAll(
                                "version=\\d+",
                                "version=" + (version(CHECKPOINT).version() + 1)));
        assertThat(value(CHECKPOINT)).contains("events=124");

        caughtUp(start());

        assertThat(IntStream.range(0, 300).mapToObj(i -> version("many/" + i).version()))
                .containsOnly(1L);
    }

    @Test
    void compactionOfTheSource_isReportedAsAGap_andLocksKeepTheirOrder() {
        lock("lock/a", 78);
        caughtUp(start()).close();
        long left = source.revision();
        source.delete("other");
        source.delete("lock/z");
        lock("lock/z", 77);
        source.trimTo(source.put("new", "three").revision());

        assertThat(caughtUp(start()).output()).contains("revisions " + (left + 1) + " to " + source.revision());

        assertThat(List.of(value("other"), value("new"))).containsExactly("absent", "three");
        assertThat(version("shop/a").version()).isEqualTo(1);
        assertThat(version("lock/a").createRevision())
                .isLessThan(version("lock/z").createRevision());
    }

    @Test
    void gap_isNamedByReadsAcrossIt_andByNoOthers() {
        caughtUp(start()).close();
        String before = Long.toString(target.revision());
        assertThat(warnsOfGap("history", "other")).isFalse();
        source.put("other", "never seen");
        source.put("other", "result");
        source.trimTo(source.put("new", "three").revision());
        caughtUp(start()).close();
        String after = Long.toString(target.revision());
        String within = Long.toString(version("other").revision());

        assertThat(warnsOfGap("history", "other")).isTrue();
        assertThat(warnsOfGap("diff", "other")).isTrue();
        assertThat(warnsOfGap("get", "other", "--rev", within)).isTrue();
        assertThat(warnsOfGap("revert", "other", "--rev", before, "--dry-run")).isTrue();
        assertThat(warnsOfGap("get", "other")).isFalse();
        assertThat(warnsOfGap("get", "other", "--rev", before)).isFalse();
        assertThat(warnsOfGap("get", "other", "--rev", after)).isFalse();
        assertThat(warnsOfGap("history", "other", "--rev", before)).isFalse();
        assertThat(warnsOfGap("revert", "other", "--rev", after, "--dry-run")).isFalse();
    }

    private boolean warnsOfGap(String... command) {
        assertThat(served.lbclient(command)).describedAs(served.err()).isZero();
        return served.err().contains("has a gap from");
    }

    @Test
    void deleteBySomebodyElse_whileNoImportRuns_stopsEveryStep_untilItIsReplaced() {
        caughtUp(start()).close();
        assertThat(finish("--dry-run")).describedAs(served.err()).isZero();
        target.delete("other");

        assertThat(start().untilItSays("somebody else has changed 'other'").exitCode())
                .isEqualTo(4);
        assertThat(finish()).isEqualTo(4);
        assertThat(finish("--dry-run")).isEqualTo(4);
        assertThat(served.err()).contains("differ from etcd's: 1, such as 'other'");

        start("--replace", "--all").until(() -> value("other").equals("two"));
    }

    @Test
    void etcdThatHasUsedItsRevisionsAgain_stopsTheImport() {
        caughtUp(start()).close();
        long reused = source.put("other", "of another history").revision();
        target.put(
                CHECKPOINT,
                value(CHECKPOINT)
                        .replaceAll("revision=\\d+", "revision=" + reused)
                        .replaceAll(
                                "version=\\d+",
                                "version=" + (version(CHECKPOINT).version() + 1)));

        assertThat(start().untilItSays("not the one that was copied").exitCode())
                .isEqualTo(4);
    }

    @Test
    void finish_whoseLeaseEnds_leavesTheCopyToTheFollower() {
        BackgroundRun run = caughtUp(start());
        etcd.before(
                LeaseGrpc.getLeaseLeasesMethod(),
                () -> target.revoke(version(".longboat/import/lock").lease()));

        assertThat(finish()).isEqualTo(4);
        source.put("other", "later");

        caughtUp(run);
        assertThat(value("other")).isEqualTo("later");
    }

    @Test
    void wrongCommands_changeNothing() {
        long revision = target.put("mine", "kept").revision();

        assertThat(start().untilItSays("already has keys, such as 'mine'").exitCode())
                .isEqualTo(4);
        assertThat(start("--dry-run").exitCode()).isEqualTo(2);
        assertThat(finish()).isEqualTo(4);
        assertThat(served.lbclient("import", "-", "--follow")).isEqualTo(2);
        assertThat(target.revision()).isEqualTo(revision);
    }

    @Test
    void putBySomebodyElse_stopsTheImport_onlyUnderItsPrefix() {
        BackgroundRun run = start("--prefix", "shop/").untilItSays("lag: 0 revisions");
        target.put("mine", "kept");
        long revision = source.put("other", "not copied").revision();
        run.until(() -> value(CHECKPOINT + ":shop/").contains("revision=" + revision + " "));
        target.put("shop/b", "foreign");

        assertThat(run.untilItSays("somebody else has changed 'shop/b'").exitCode())
                .isEqualTo(4);
        assertThat(value("other")).isEqualTo("absent");
    }

    @Test
    void secondImport_takesOver_unlessItIsOfAnotherEtcd() {
        BackgroundRun first = caughtUp(start());
        BackgroundRun second = start();
        assertThat(first.untilItSays("has taken over").exitCode()).isEqualTo(4);

        assertThat(served.lbclient("import", "etcd://127.0.0.1:" + served.port(), "--follow"))
                .isEqualTo(4);
        assertThat(served.err()).contains("another etcd");
        source.put("other", "later");
        caughtUp(second);
        assertThat(version("other").version()).isEqualTo(2);
    }

    @Test
    void serverThatHasForgottenItsPast_isComparedAgain() {
        caughtUp(start()).close();
        target.delete("other");
        target.trimTo(target.revision());

        start().untilItSays("the copy is complete").close();
        assertThat(value("other")).isEqualTo("two");

        target.trimTo(target.put("other", "foreign").revision());
        assertThat(start().untilItSays("somebody else has changed 'other'").exitCode())
                .isEqualTo(4);
    }

    @Test
    void finish_whileEtcdIsWrittenTo_isRefused_andTheFollowerGoesOn() {
        BackgroundRun run = caughtUp(start());
        etcd.before(LeaseGrpc.getLeaseLeasesMethod(), () -> source.put("other", "late"));

        assertThat(finish()).isEqualTo(4);
        assertThat(served.err()).contains("still written to, for example 'other'");
        caughtUp(run).close();

        served.before(AdminGrpc.getAdvanceRevisionMethod(), () -> source.delete("other"));
        assertThat(finish()).isEqualTo(4);
        assertThat(served.err()).contains("still written to");
    }

    @Test
    void finish_withoutAFollower_catchesUp_andAllowsForLeasesThatEnd() {
        caughtUp(start()).close();
        source.put("other", "again");
        source.put("other", "last");
        etcd.before(KVGrpc.getTxnMethod(), () -> source.revoke(77));

        assertThat(finish()).describedAs(served.err()).isZero();

        assertThat(version("other").version()).isEqualTo(3);
        assertThat(value("lock/z")).isEqualTo("absent");
    }

    @Test
    void repeatedFinish_allowsForLeasesThatEnd_ifEtcdListsNoLeases() {
        source.commit(Transaction.of(new Operation.Put(Key.of("master"), NewValue.of(new byte[1]), 78, 0)));
        etcd.omitListedLeases();
        caughtUp(start()).close();
        assertThat(finish()).describedAs(served.err()).isZero();
        assertThat(version("master").lease()).isEqualTo(78);

        source.revoke(78);
        assertThat(finish()).describedAs(served.err()).isZero();
        source.delete("other");
        assertThat(finish()).isEqualTo(4);
    }

    @Test
    void finish_thatBrokeOffAfterTheLeasesBegan_losesNoKeyToThem() {
        lock("lock/a", 78);
        caughtUp(start()).close();
        served.fullAfter(AdminGrpc.getCompactMethod(), 1);
        assertThat(finish()).isEqualTo(5);
        served.fullAfter(AdminGrpc.getCompactMethod(), 100);
        target.revoke(77);
        assertThat(value("lock/z")).isEqualTo("absent");

        caughtUp(start());

        assertThat(version("lock/a").lease()).isZero();
        assertThat(version("lock/z").createRevision())
                .isLessThan(version("lock/a").createRevision());
    }
}
