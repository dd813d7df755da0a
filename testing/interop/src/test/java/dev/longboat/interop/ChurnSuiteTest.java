package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.testkit.Effort;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Puts millions of keys that no one uses twice, like the Events of Kubernetes. Their leases run
/// out, and the client compacts regularly. Disk space, memory and the cost of a list must stop
/// growing.
///
/// The client stays at most a few rounds ahead of what the server has forgotten. So what the server
/// must hold does not depend on the speed of the machine.
final class ChurnSuiteTest {
    private static final int ROUNDS = Effort.of(30, 100);
    private static final int ROUNDS_AHEAD_MAX = 4;
    private static final int ROUNDS_PER_SAMPLE = 5;
    private static final int KEYS_PER_ROUND = Effort.of(3_000, 20_000);
    private static final int KEYS_PER_LEASE = 1_000;
    private static final int KEYS_PER_TXN = 125;
    private static final int LASTING_KEYS = 100;
    private static final long TTL_SECONDS = 2;
    private static final long MIB = 1 << 20;
    private static final String PREFIX = "/registry/events/";
    private static final ByteString VALUE = ByteString.copyFrom(new byte[300]);

    private final Random random = new Random(1);

    private Servers servers;
    private ManagedChannel channel;
    private KVGrpc.KVBlockingStub kv;
    private long compacted;
    private long keysPut;

    /// What the server takes at one moment.
    ///
    /// @param heapBytes what is reachable, besides the memtables
    private record Sample(long diskBytes, long tableBytes, long heapBytes) {}

    /// A list of all keys.
    ///
    /// @param blocks how many blocks of tables were looked at meanwhile, by compactions too
    private record Listing(long keys, long blocks, double millis) {}

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        servers = Servers.start(Product.LONGBOAT, directory, 1, "--etcd-history=1s", "--memory=128MiB");
        channel = NettyChannelBuilder.forAddress("127.0.0.1", servers.first().port())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        kv = KVGrpc.newBlockingStub(channel);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        servers.close();
    }

    @Test
    void shortLivedKeys_withRegularCompaction_leaveNothingBehind() throws IOException {
        put(LASTING_KEYS, 0);
        System.out.println("   keys put      alive   disk MiB  tables MiB  heap MiB  list: blocks      ms");
        churn(ROUNDS / 10);
        Sample early = atRest();
        List<Sample> working = churn(ROUNDS - ROUNDS / 10);
        Sample late = atRest();

        requireLevel(working, Sample::diskBytes, 128 * MIB);
        requireLevel(working, Sample::tableBytes, 32 * MIB);
        requireLevel(working, Sample::heapBytes, 16 * MIB);
        assertThat(late.diskBytes()).isLessThan(early.diskBytes() + 128 * MIB);
        assertThat(late.heapBytes()).isLessThan(early.heapBytes() + 16 * MIB);
    }

    /// Requires that the last third of the samples stays about as low as the first.
    ///
    /// @param slack by how much the figure may swing, as files and memtables come and go
    private static void requireLevel(List<Sample> samples, ToLongFunction<Sample> figure, long slack) {
        int third = samples.size() / 3;
        long first = samples.stream().limit(third).mapToLong(figure).max().orElseThrow();
        long last =
                samples.reversed().stream().limit(third).mapToLong(figure).max().orElseThrow();
        assertThat(last).isLessThan(first + first / 2 + slack);
    }

    private List<Sample> churn(int rounds) throws IOException {
        List<Sample> samples = new ArrayList<>();
        List<Long> ends = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            for (int keys = 0; keys < KEYS_PER_ROUND; keys += KEYS_PER_LEASE) {
                put(KEYS_PER_LEASE, grant());
            }
            ends.add(compact());
            if (round % ROUNDS_PER_SAMPLE == 0) {
                samples.add(sample(""));
            }
            if (round > ROUNDS_AHEAD_MAX) {
                long end = ends.get(round - 1 - ROUNDS_AHEAD_MAX);
                until(() -> metric("longboat_revision_oldest") >= end
                        && metric("longboat_keys") <= (long) ROUNDS_AHEAD_MAX * KEYS_PER_ROUND + LASTING_KEYS);
            }
        }
        return samples;
    }

    /// Requires that the leases end, that the tables come to hold hardly more than the lasting
    /// keys, and that a list then reads a few blocks for each of these.
    private Sample atRest() throws IOException {
        until(() -> metric("longboat_leases") == 0);
        for (int i = 0; i < 2; i++) { // The last two revisions stay readable.
            kv.put(PutRequest.newBuilder().setKey(text("heartbeat")).build());
        }
        long end = compact();
        until(() -> metric("longboat_revision_oldest") >= end - 1
                && metric("longboat_tables_size_bytes") + metric("longboat_memtables_size_bytes") < 2 * MIB);
        assertThat(metric("longboat_keys")).isEqualTo(LASTING_KEYS + 1);
        until(() -> list().blocks() < 3 * LASTING_KEYS);
        return sample("  at rest");
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .until(condition);
    }

    private long grant() {
        return LeaseGrpc.newBlockingStub(channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .getID();
    }

    /// Puts new keys. If their lease ends meanwhile, on a slow machine, the rest get another one.
    private void put(int keys, long firstLease) {
        long lease = firstLease;
        for (int left = keys; left > 0; ) {
            int count = Math.min(left, KEYS_PER_TXN);
            try {
                kv.txn(newKeys(count, lease));
                left -= count;
                keysPut += count;
            } catch (StatusRuntimeException e) {
                assertThat(e).hasMessageContaining("requested lease not found");
                lease = grant();
            }
        }
    }

    private TxnRequest newKeys(int count, long lease) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            String name = "%snamespace-%d/pod.%016x".formatted(PREFIX, random.nextInt(20), random.nextLong());
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(text(name))
                            .setValue(VALUE)
                            .setLease(lease)));
        }
        return txn.build();
    }

    /// Compacts to the newest revision, and returns it.
    private long compact() {
        long revision = kv.range(
                        RangeRequest.newBuilder().setKey(text("heartbeat")).build())
                .getHeader()
                .getRevision();
        if (revision > compacted) {
            kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
            compacted = revision;
        }
        return revision;
    }

    private Listing list() throws IOException {
        long blocksBefore = blocksRead();
        long start = System.nanoTime();
        long alive = kv.range(RangeRequest.newBuilder()
                        .setKey(text(PREFIX))
                        .setRangeEnd(text(PREFIX + "~"))
                        .setKeysOnly(true)
                        .build())
                .getKvsCount();
        double millis = (System.nanoTime() - start) / 1e6;
        return new Listing(alive, blocksRead() - blocksBefore, millis);
    }

    private Sample sample(String remark) throws IOException {
        Listing listing = list();
        Sample sample = new Sample(
                Footprint.bytesOf(servers.first().data().toFile()), metric("longboat_tables_size_bytes"), heapBytes());
        System.out.printf(
                "%,11d %,10d %10.1f %11.1f %9.1f %,13d %7.1f%s%n",
                keysPut,
                listing.keys(),
                (double) sample.diskBytes() / MIB,
                (double) sample.tableBytes() / MIB,
                (double) sample.heapBytes() / MIB,
                listing.blocks(),
                listing.millis(),
                remark);
        return sample;
    }

    private long blocksRead() throws IOException {
        return metric("longboat_cache_hits_total{cache=\"block\"}")
                + metric("longboat_cache_misses_total{cache=\"block\"}");
    }

    /// The memtables are left out, because they fill and are flushed again and again. They are
    /// looked at before and after the count, and the larger size is taken.
    private long heapBytes() throws IOException {
        long before = metric("longboat_memtables_size_bytes");
        return Footprint.heapBytes(servers.first()) - Math.max(before, metric("longboat_memtables_size_bytes"));
    }

    private long metric(String name) throws IOException {
        try (InputStream page =
                URI.create(servers.first().url() + "/metrics").toURL().openStream()) {
            return lastNumber(new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .findFirst()
                    .orElseThrow(() -> new IOException("there is no metric " + name)));
        }
    }

    private static long lastNumber(String line) {
        return (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
