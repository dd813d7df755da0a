package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.Effort;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `lbclient` reads in the snapshots of a real etcd what that etcd itself reads.
final class SnapshotSuiteTest {
    private static final int TRANSACTIONS = Effort.of(25, 500);
    private static final int LEASE = 77;
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final Random random = new Random(1);
    private final List<ManagedChannel> channels = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void disconnect() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @ParameterizedTest
    @CsvSource({"etcd-tests,3.4", "etcd,3.5"})
    void everyKey_isReadAndImportedAsEtcdHasIt(String tool, String version) throws IOException {
        Program program = Program.tool("etcd", tool);
        assertThat(program.run("--version")).contains("Version: " + version);
        try (Server etcd = start(program)) {
            etcd.awaitReady();
            ManagedChannel channel = connect(etcd);
            KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
            assertThat(read(save(etcd, "empty.db"), 1)).isEmpty();
            var _ = LeaseGrpc.newBlockingStub(channel)
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(LEASE)
                            .setTTL(3600)
                            .build());
            long compacted = write(kv);
            var _ = kv.compact(CompactionRequest.newBuilder()
                    .setRevision(compacted)
                    .setPhysical(true)
                    .build());
            long newest = write(kv);
            Path file = save(etcd, "snapshot.db");

            for (long revision : List.of(compacted, (compacted + newest) / 2, newest)) {
                assertSame(read(file, revision), pairs(kv, revision));
            }
            assertThatThrownBy(() -> read(file, compacted - 1)).hasMessageContaining("" + compacted);
            List<KeyValue> expected = pairs(kv, newest);
            assertSame(read(bumped(file), newest + 1000), expected);
            checkImport(file, expected);
            System.out.printf(
                    "etcd %s: %d keys agree, in a snapshot of %d MB.%n",
                    version, expected.size(), Files.size(file) / 1_000_000);
        }
    }

    private Server start(Program etcd) throws IOException {
        List<Integer> ports = Ports.free(2);
        Product.Node node = new Product.Node("n1", ports.get(0), 0, ports.get(1), Optional.empty());
        String[] options = Product.ETCD.server(node, List.of(node), directory.resolve("data")).words().stream()
                .skip(1)
                .toArray(String[]::new);
        return new Server(node, etcd.with(options).with("--max-request-bytes=10000000"), directory);
    }

    private ManagedChannel connect(Server server) {
        channels.add(NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build());
        return channels.getLast();
    }

    private Path save(Server etcd, String name) throws IOException {
        etcd.etcdctl().run("snapshot", "save", directory.resolve(name).toString(), "--command-timeout=5m");
        return directory.resolve(name);
    }

    /// Returns the database of a member that is restored with a higher revision.
    private Path bumped(Path snapshot) throws IOException {
        Path data = directory.resolve("restored");
        Program.etcd("etcdutl")
                .with("snapshot", "restore", snapshot.toString())
                .run("--data-dir=" + data, "--bump-revision=1000", "--mark-compacted");
        return data.resolve("member/snap/db");
    }

    /// Puts and deletes binary keys, puts values of up to 6 MB, and returns the last revision.
    private long write(KVGrpc.KVBlockingStub kv) {
        for (int i = 0; i < TRANSACTIONS; i++) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            Stream.generate(() -> bytes(2)).distinct().limit(100).forEach(key -> txn.addSuccess(change(key)));
            var _ = kv.txn(txn.build());
        }
        long revision = 0;
        for (int size : List.of(4096, 70_000, 1_500_000, 1_500_000, 6_000_000)) {
            revision = kv.put(PutRequest.newBuilder()
                            .setKey(bytes(5000))
                            .setValue(bytes(size))
                            .build())
                    .getHeader()
                    .getRevision();
        }
        return revision;
    }

    private RequestOp.Builder change(ByteString key) {
        if (random.nextInt(5) == 0) {
            return RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        }
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(bytes(random.nextInt(500)))
                        .setLease(random.nextInt(50) == 0 ? LEASE : 0));
    }

    private ByteString bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static List<KeyValue> pairs(KVGrpc.KVBlockingStub kv, long revision) {
        return kv.range(RangeRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .setRevision(revision)
                        .build())
                .getKvsList();
    }

    private static List<KeyValue> read(Path file, long revision) throws IOException {
        return Program.ours("lbclient")
                .withVariables(Map.of("LB_JAVA_OPTS", "-Xmx64m"))
                .run("getprefix", "", "--backup=" + file, "--rev=" + revision, "--output=ndjson")
                .lines()
                .filter(line -> line.startsWith("{"))
                .map(SnapshotSuiteTest::pair)
                .toList();
    }

    private static KeyValue pair(String line) {
        JsonNode json = JsonMapper.shared().readTree(line);
        return KeyValue.newBuilder()
                .setKey(field(json, "key"))
                .setValue(field(json, "value"))
                .setModRevision(json.path("revision").asLong())
                .setCreateRevision(json.path("create_revision").asLong())
                .setVersion(json.path("version").asLong())
                .setLease(json.path("lease").asLong(0))
                .build();
    }

    private static ByteString field(JsonNode json, String name) {
        return json.has(name)
                ? ByteString.copyFromUtf8(json.path(name).asString())
                : ByteString.copyFrom(json.path(name + "_base64").binaryValue());
    }

    private void checkImport(Path file, List<KeyValue> expected) throws IOException {
        try (Servers servers = Servers.start(Product.LONGBOAT, directory.resolve("longboat"), 1)) {
            Server server = servers.first();
            Program.ours("lbclient").run("--port=" + server.nativePort(), "--timeout=2m", "import", file.toString());

            assertSame(unnumbered(pairs(KVGrpc.newBlockingStub(connect(server)), 0)), unnumbered(expected));
            assertThat(server.etcdctl().run("lease", "timetolive", Integer.toHexString(LEASE)))
                    .contains("TTL(3600s)");
        }
    }

    private static List<KeyValue> unnumbered(List<KeyValue> pairs) {
        return pairs.stream()
                .map(pair -> pair.toBuilder()
                        .clearModRevision()
                        .clearCreateRevision()
                        .clearVersion()
                        .build())
                .toList();
    }

    /// A failure shows only the first pair that differs.
    private static void assertSame(List<KeyValue> actual, List<KeyValue> expected) {
        assertThat(actual.size()).isEqualTo(expected.size()).isPositive();
        for (int i = 0; i < expected.size(); i++) {
            assertThat(actual.get(i)).isEqualTo(expected.get(i));
        }
    }
}
