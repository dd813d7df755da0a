package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.rig.Child;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// One server follows three members of etcd 3.5.16 through the faults of a trial, takes their
/// place, and is exported to three new ones.
final class FollowSuiteTest {
    private static final long SEED = 7;

    private final Random random = new Random(SEED);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void copy_throughKillsOfEveryPart_hasEachChangeOnce_andMovesBack() throws Exception {
        try (Servers etcd = Servers.start(Product.ETCD, directory.resolve("etcd"), 3);
                Servers longboat = Servers.start(Product.LONGBOAT, directory.resolve("longboat"), 1);
                Migration migration = new Migration(etcd, longboat, directory)) {
            Server source = etcd.all().getLast();
            Server copy = longboat.first();
            migration.awaitCopied(1);
            survivesFaults(etcd, copy, migration);
            assertThat(migration.log()).contains("keeps trying", "lag: ").doesNotContain("gap");
            assertThat(keys(copy, "version")).isNotEmpty().isEqualTo(keys(source, "version"));
            survivesCompaction(source, copy, migration);
            assertThat(migration.finish("--dry-run")).contains("revisions_behind=0");

            String lease = grant(source, "lock");
            long revision = Migration.revision(source);
            assertThat(migration.finish()).contains("keys_corrected=0", "leases=1");
            assertThat(migration.awaitEnd()).isZero();
            assertThat(Migration.revision(source)).isEqualTo(revision);
            assertTakesOver(copy, source, lease);

            List<String> moved = keys(source, "lease");
            etcd.all().forEach(Server::kill);
            try (Servers back = Servers.start(Product.ETCD, directory.resolve("back"), 3)) {
                assertThatThrownBy(() -> migration.exportTo(back))
                        .hasMessageContainingAll("exit code 12", "--bump-revision");
                migration.raiseRevision(back);
                assertThat(migration.exportTo(back)).contains("keys_present=" + moved.size(), "revision_raised=true");
                assertTakesOver(back.first(), copy, lease);
            }
        }
    }

    private void survivesFaults(Servers etcd, Server copy, Migration migration) throws Exception {
        Server source = etcd.all().getLast();
        for (int kill = 0; kill < 3; kill++) {
            migration.kill();
            long before = Migration.revision(source);
            write(source, 400);
            migration.resume();
            migration.awaitCopied(before + 1);
        }
        etcd.first().kill();
        source.awaitReady();
        migration.awaitCopied(write(source, 50));
        etcd.first().restart();

        Child hanging = etcd.all().get(1).process();
        hanging.freeze();
        source.awaitReady();
        migration.awaitCopied(write(source, 50));
        hanging.thaw();

        write(source, 50);
        copy.kill();
        long last = write(source, 50);
        copy.restart();
        migration.awaitCopied(last);
    }

    /// The only change in the gap is a delete at the revision of the compaction.
    private static void survivesCompaction(Server source, Server copy, Migration migration) throws IOException {
        String lease = grant(source, "session");
        migration.awaitCopied(Migration.revision(source));
        migration.kill();
        source.etcdctl().run("lease", "revoke", lease);
        long revision = Migration.revision(source);
        source.etcdctl().run("compact", "--physical", Long.toString(revision));
        migration.resume();
        migration.awaitCopied(revision);
        assertThat(migration.log()).contains("gap: etcd's revisions " + revision + " to " + revision);
        assertThat(keys(copy, "version")).isEqualTo(keys(source, "version"));
    }

    private static void assertTakesOver(Server next, Server former, String lease) throws IOException {
        assertThat(keys(next, "lease")).isEqualTo(keys(former, "lease"));
        assertThat(next.etcdctl().run("lease", "timetolive", lease, "--keys")).contains("TTL(3600s)", "[lock]");
        long revision = Migration.revision(former);
        assertThatThrownBy(() -> next.etcdctl().run("get", "lock", "--rev=" + revision))
                .hasMessageContaining("required revision has been compacted");
    }

    private static String grant(Server server, String key) throws IOException {
        String lease = Long.toHexString(
                Migration.json(server, "lease", "grant", "3600").path("ID").asLong());
        server.etcdctl().run("put", key, "held", "--lease=" + lease);
        return lease;
    }

    /// Makes random changes, with revisions of more keys than a transaction of Longboat holds,
    /// and enough bytes for etcd to send fragments. Returns the last revision.
    private long write(Server server, int count) throws IOException {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", server.port(), InsecureChannelCredentials.create())
                .build();
        try {
            for (int i = 0; i < count; i++) {
                KVGrpc.newBlockingStub(channel).txn(change());
            }
        } finally {
            channel.shutdownNow();
        }
        return Migration.revision(server);
    }

    private TxnRequest change() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int first = 1000 + random.nextInt(1000);
        int kind = random.nextInt(50);
        if (kind == 0) {
            txn.addSuccessBuilder()
                    .getRequestDeleteRangeBuilder()
                    .setKey(key(first))
                    .setRangeEnd(key(first + 300));
            return txn.build();
        }
        for (int i = 0; i < (kind < 5 ? 128 : 1); i++) {
            byte[] value = new byte[random.nextInt(2000)];
            random.nextBytes(value);
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(key(first + i))
                    .setValue(ByteString.copyFrom(value));
        }
        return txn.build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("key/" + number);
    }

    /// Returns each key but the import's own, with the hash of its value and one more field.
    private static List<String> keys(Server server, String field) throws IOException {
        return Migration.json(server, "get", "a", "--from-key")
                .path("kvs")
                .valueStream()
                .map(pair ->
                        pair.path("key") + " " + pair.path("value").toString().hashCode() + " " + pair.path(field))
                .toList();
    }
}
