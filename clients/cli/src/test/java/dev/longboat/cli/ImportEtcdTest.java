package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Authorization;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.access.Role;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogQuery;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.LongboatGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `lbclient import` copies a running etcd. The etcd API of a second store stands for it.
@Tag("ci")
final class ImportEtcdTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ServedStore etcd;
    private final ServedStore served;
    private final Store source;
    private final Store target;

    ImportEtcdTest(@TempDir Path directory) throws IOException {
        this.etcd = new ServedStore(directory.resolve("source"), OPTIONS);
        this.served = new ServedStore(directory.resolve("target"), OPTIONS);
        this.source = etcd.store();
        this.target = served.store();
        source.put("shop/z", "first");
        source.put("shop/a", "second");
        source.put("other", "third");
        source.put("shop/z", "changed");
    }

    @AfterEach
    void close() throws InterruptedException {
        etcd.close();
        served.close();
    }

    private int importing(String... options) {
        return importingAs("", options);
    }

    private int importingAs(String user, String... options) {
        Stream<String> verb = Stream.of("import", "etcd://" + user + "127.0.0.1:" + etcd.port());
        return served.lbclient(Stream.concat(verb, Stream.of(options)).toArray(String[]::new));
    }

    private KeyVersion version(String key) {
        return target.get(key).orElseThrow().version();
    }

    private String value(String key) {
        return target.get(key).orElseThrow().value().text();
    }

    @Test
    void keysAndLeases_areCopiedInTheOrderOfTheirCreation_pastEveryRevisionOfTheSource() {
        source.advanceRevision(5_000_000_000_000_000L);
        source.commit(Transaction.of(new Operation.Grant(77, HOUR), new Operation.Grant(78, HOUR)));
        source.commit(Transaction.of(new Operation.Put(Key.of("lock"), NewValue.of(new byte[0]), 77, 0)));

        assertThat(importing()).describedAs(served.err()).isZero();

        assertThat(served.out()).contains("keys_copied=4", "leases=2", "source_changed=false");
        assertThat(value("shop/z")).isEqualTo("changed");
        assertThat(Stream.of("shop/z", "shop/a", "other", "lock")
                        .map(key -> version(key).createRevision()))
                .isSorted()
                .doesNotHaveDuplicates()
                .allMatch(revision -> revision > source.revision());
        assertThat(version("lock").lease()).isEqualTo(77);
        assertThat(target.lease(78).orElseThrow().lease().ttl()).isEqualTo(Duration.ofHours(1));
        assertThat(target.core().compactedRevision()).isEqualTo(target.revision());
    }

    @Test
    void import_isOneChangeWithItsMessage() {
        target.put("stray", "1");

        assertThat(importing("--replace", "--all", "-m", "moved"))
                .describedAs(served.err())
                .isZero();

        LogEntry last = target.log(LogQuery.of(KeyRange.all())).entries().getFirst();
        assertThat(last.message()).isEqualTo("moved");
        assertThat(last.revision()).isGreaterThan(last.change());
        assertThat(served.err()).contains("lbclient undo " + last.change());
        assertThat(served.lbclient("undo", "" + last.change()))
                .describedAs(served.err())
                .isZero();
        assertThat(value("stray")).isEqualTo("1");
        assertThat(target.statistics().keys()).isOne();
    }

    @Test
    void revisions_fitIntoTheFourteenDigitsThatClientsInLuaSend() {
        assertThat(importing()).describedAs(served.err()).isZero();

        assertThat(target.revision()).isBetween(source.revision() + 1_000_000_000, 99_999_999_999_999L);
    }

    @Test
    void manyKeys_areCopiedInPages_withProgress() {
        source.commit(Transaction.of(IntStream.range(0, 10_000)
                .mapToObj(i -> new Operation.Put(Key.of("many/" + i), NewValue.of(new byte[1])))
                .toArray(Operation[]::new)));

        assertThat(importing("--prefix", "many/")).describedAs(served.err()).isZero();

        assertThat(served.err()).contains("10000 of 10000 keys, 100 %");
        assertThat(target.statistics().keys()).isEqualTo(10_000);
    }

    @Test
    void dryRun_countsAndChangesNothing() {
        assertThat(importing("--dry-run", "--prefix", "shop/")).isZero();

        assertThat(served.out()).contains("keys_to_copy=2");
        assertThat(target.revision()).isEqualTo(1);
    }

    @Test
    void keysThatDiffer_refuseTheImport_unlessOutsideThePrefixOrReplaced() {
        target.put("mine", "kept");
        target.put("shop/a", "another");
        target.put("shop/gone", "only here");

        assertThat(importing("--prefix", "shop/")).isEqualTo(4);
        assertThat(served.err()).contains("'shop/a'", "--replace");
        assertThat(target.revision()).isEqualTo(4);

        assertThat(importing("--replace")).isEqualTo(2);
        assertThat(served.err()).contains("name their --prefix, or give --all");
        assertThat(importing("--prefix", "shop/", "--replace")).isZero();
        assertThat(List.of(value("mine"), value("shop/a"))).containsExactly("kept", "second");
        assertThat(target.get("shop/gone")).isEmpty();
        assertThat(target.get("other")).isEmpty();
    }

    @Test
    void equalKeyWithAnOldRevision_isWrittenAgain() {
        target.put("other", "third");

        assertThat(importing()).isZero();

        assertThat(version("other").revision()).isGreaterThan(source.revision());
    }

    @Test
    void interruptedImport_resumes_andWritesNoKeyTwice() {
        source.commit(Transaction.of(new Operation.Grant(77, HOUR)));
        source.commit(Transaction.of(new Operation.Put(Key.of("lock"), NewValue.of(new byte[0]), 77, 0)));
        served.fullAfter(LongboatGrpc.getGrantLeaseMethod(), 0);
        assertThat(importing()).isEqualTo(5);
        assertThat(served.err()).contains("resumes when it is repeated");

        served.fullAfter(LongboatGrpc.getGrantLeaseMethod(), 100);
        assertThat(importing()).describedAs(served.err()).isZero();
        assertThat(served.out()).contains("keys_present=3", "keys_copied=1");

        long revision = target.revision();
        assertThat(importing()).describedAs(served.err()).isZero();
        assertThat(target.revision()).isEqualTo(revision);
    }

    @Test
    void leaseOfAnEarlierRunThatEndsMeanwhile_stopsTheImport_whichThenCopiesItsKeys() {
        source.commit(Transaction.of(new Operation.Grant(77, HOUR)));
        source.commit(Transaction.of(new Operation.Put(Key.of("lock"), NewValue.of(new byte[0]), 77, 0)));
        assertThat(importing()).isZero();
        served.before(AdminGrpc.getAdvanceRevisionMethod(), () -> target.revoke(77));

        assertThat(importing()).describedAs(served.out()).isNotZero();
        assertThat(served.err()).contains("resumes when it is repeated");
        assertThat(importing()).describedAs(served.err()).isZero();
        assertThat(version("lock").lease()).isEqualTo(77);
    }

    @Test
    void writeToTheSourceMeanwhile_isNotCopied_andIsReported() {
        etcd.before(KVGrpc.getTxnMethod(), () -> source.put("other", "late"));

        assertThat(importing()).isZero();

        assertThat(value("other")).isEqualTo("third");
        assertThat(served.err()).contains("etcd was written to during the import");
        assertThat(served.out()).contains("source_changed=true");
    }

    @Test
    void compactionOfTheSourceMeanwhile_stopsTheImport() {
        served.before(
                AdminGrpc.getAdvanceRevisionMethod(),
                () -> source.trimTo(source.put("other", "late").revision()));

        assertThat(importing()).isEqualTo(5);
        assertThat(served.err()).contains("was compacted during the import");
    }

    @Test
    void sourceWithUsers_needsALogin_whichIsRepeatedWhenItsTokenEnds() {
        String password = "correct horse";
        etcd.access().putUser(Principal.EVERYBODY, "root", Optional.of(password), Optional.of(List.of(Role.ROOT)));
        Authorization shared = Authorization.of("Bearer "
                + etcd.access()
                        .accounts()
                        .login("root", password, Origin.of(null), Optional.empty())
                        .token());
        served.before(
                AdminGrpc.getAdvanceRevisionMethod(),
                () -> etcd.access().logout(etcd.access().by(shared).principal(), shared));

        assertThat(importing()).isEqualTo(9);
        assertThat(served.err()).contains("etcd://USER@");
        served.piping("wrong\n".getBytes(StandardCharsets.UTF_8));
        assertThat(importingAs("root@", "--password-file", "-")).isEqualTo(9);
        served.piping((password + "\n").getBytes(StandardCharsets.UTF_8));
        assertThat(importingAs("root@", "--password-file", "-"))
                .describedAs(served.err())
                .isZero();
        assertThat(value("other")).isEqualTo("third");
    }

    @Test
    void badSource_isRefused_andAPasswordInItIsNotRepeated() {
        assertThat(served.lbclient("import", "etcd://127.0.0.1:99999")).isEqualTo(2);
        assertThat(importingAs("root:secret@")).isEqualTo(2);
        assertThat(served.err()).doesNotContain("secret");
        assertThat(importing("--source-ca", "no-such.crt")).isEqualTo(10);
    }
}
