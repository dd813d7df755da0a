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
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `lbclient export --to` fills an etcd. The etcd API of a second store stands for it.
final class ExportEtcdTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ServedStore etcd;
    private final ServedStore served;
    private final Store source;
    private final Store target;

    ExportEtcdTest(@TempDir Path directory) throws IOException {
        this.served = new ServedStore(directory.resolve("source"), OPTIONS);
        this.etcd = new ServedStore(directory.resolve("target"), OPTIONS);
        this.source = served.store();
        this.target = etcd.store();
        source.commit(Transaction.of(
                new Operation.Grant(77, HOUR), new Operation.Grant(78, HOUR - 1), new Operation.Grant(79, HOUR)));
        source.put("shop/a", "one");
        source.commit(Transaction.of(new Operation.Put(Key.of("lock/z"), NewValue.of(new byte[0]), 77, 0)));
        source.commit(Transaction.of(new Operation.Put(Key.of("lock/a"), NewValue.of(new byte[0]), 78, 0)));
    }

    @AfterEach
    void close() throws InterruptedException {
        etcd.close();
        served.close();
    }

    private int export(String... options) {
        return served.lbclient(
                Stream.concat(Stream.of("export", "--to", "etcd://127.0.0.1:" + etcd.port()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private KeyVersion version(String key) {
        return target.get(key).orElseThrow().version();
    }

    @Test
    void keysAndLeases_areCopied_withLocksInTheirOrder_andALowRevisionIsReported() {
        source.put(".longboat/import/checkpoint", "not copied");

        assertThat(export()).describedAs(served.err()).isEqualTo(12);

        assertThat(served.out()).contains("keys_copied=3", "leases=3", "revision_raised=false", "source_changed=false");
        assertThat(served.err())
                .contains("--bump-revision " + (source.revision() + 1_000_000_000) + " --mark-compacted");
        assertThat(target.get("shop/a").orElseThrow().value().text()).isEqualTo("one");
        assertThat(version("lock/a").lease()).isEqualTo(78);
        assertThat(target.lease(78).orElseThrow().lease().ttl()).isEqualTo(Duration.ofHours(1));
        assertThat(version("lock/z").createRevision())
                .isLessThan(version("lock/a").createRevision());
    }

    @Test
    void etcdWithOtherKeys_isRefused_unlessTheyAreOutsideThePrefix() {
        target.advanceRevision(1000);
        long revision = target.put("theirs", "kept").revision();
        target.trimTo(revision);

        assertThat(export()).isEqualTo(4);
        assertThat(served.err()).contains("'theirs'");
        assertThat(export("--rev", "2")).isEqualTo(2);
        assertThat(target.revision()).isEqualTo(revision);

        assertThat(export("shop/")).isZero();
        assertThat(served.out()).contains("keys_copied=1", "leases=0", "revision_raised=true");
    }

    @Test
    void valueTooLongForEtcd_isNamed_andTheExportResumes() {
        source.put("long", "x".repeat(1600 << 10));
        assertThat(export()).isEqualTo(4);
        assertThat(served.err()).contains("'long'", "--max-request-bytes");

        source.put("long", "short");
        assertThat(export()).describedAs(served.err()).isEqualTo(12);
        assertThat(served.out()).contains("keys_present=3", "keys_copied=1");
    }

    @Test
    void leaseThatEndsInEtcdBeforeTheEnd_failsTheExport() {
        etcd.before(KVGrpc.getPutMethod(), () -> target.revoke(77));

        assertThat(export()).isEqualTo(4);
        assertThat(served.err()).contains("the lease 77 has ended in etcd");
    }

    @Test
    void deleteAtTheServerMeanwhile_isReported() {
        target.advanceRevision(1000);
        target.trimTo(target.revision());
        etcd.before(KVGrpc.getTxnMethod(), () -> source.delete("shop/a"));

        assertThat(export()).isEqualTo(12);

        assertThat(served.out()).contains("keys_copied=3", "revision_raised=true", "source_changed=true");
        assertThat(served.err()).contains("written to during the export");
    }
}
