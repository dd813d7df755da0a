package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Prints how long `lbclient kube changes` and `undo` take after a day of heartbeats of 100 nodes,
/// and checks only their counts. A real API server writes two versions of each kind. Their bytes
/// are then put again under many names, a hundred to a revision, to fit a day into a minute.
final class KubeTimesSuiteTest {
    private static final int NODES = 100;
    private static final int OBJECTS = 1000;
    private static final int TICKS_PER_HOUR = 360;
    private static final int HOURS = Integer.getInteger("longboat.hours", 24);

    private final Map<String, List<ByteString>> samples = new HashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void changesOfAnHour_andAThousandObjects_areCounted() throws Exception {
        try (Servers etcd = Servers.start(Product.ETCD, directory.resolve("etcd"), 1);
                Servers longboat = Servers.start(Product.LONGBOAT, directory.resolve("longboat"), 1)) {
            KVGrpc.KVBlockingStub source = connect(etcd);
            KVGrpc.KVBlockingStub store = connect(longboat);
            takeSamples(etcd, source);
            put(source, "deployments/default", OBJECTS, 0);
            Program kube =
                    Program.ours("lbclient").with("--port=" + longboat.first().nativePort(), "-o", "raw", "kube");
            try (Migration copy = new Migration(etcd, longboat, directory)) {
                Callable<Long> revision = () -> {
                    copy.awaitCopied(Migration.revision(etcd.first()));
                    return Migration.revision(longboat.first());
                };
                undo("into etcd", source, kube.with("--into", etcd.urls().replace("http:", "etcd:")), revision);
                copy.finish();
            }
            beat(store, (HOURS - 1) * TICKS_PER_HOUR);
            long anHourAgo = Migration.revision(longboat.first());
            beat(store, TICKS_PER_HOUR);
            put(store, "deployments/default", NODES, 1);
            for (int run = 0; run < 3; run++) {
                timed("get of one object", kube.with("get", "deploy/sample"));
                assertThat(timed("changes of an hour", kube.with("changes", "--after-rev=" + anHourAgo))
                                .lines())
                        .filteredOn(line -> line.contains("\t"))
                        .hasSize(NODES)
                        .allMatch(line -> line.endsWith("spec.replicas"));
            }
            put(store, "deployments/default", NODES, 0);
            undo("on Longboat", store, kube, () -> Migration.revision(longboat.first()));
        }
    }

    private void undo(String where, KVGrpc.KVBlockingStub store, Program kube, Callable<Long> revision)
            throws Exception {
        Program undo = kube.with("undo", "--yes", "--after-rev=" + revision.call());
        put(store, "deployments/default", OBJECTS, 1);
        revision.call();
        assertThat(timed("undo of 1,000 edits " + where, undo))
                .contains("reading the history: ", "restored: 1000 of 1000");

        undo = kube.with("undo", "--yes", "--after-rev=" + revision.call());
        store.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(key("deployments/default/n"))
                .setRangeEnd(key("deployments/default/o"))
                .build());
        revision.call();
        assertThat(timed("undo of 1,000 deletions " + where, undo)).contains("restored: 1000 of 1000");
    }

    /// A tick is ten seconds. Each node renews its Lease in every tick, has an Event and a Pod with
    /// a new status every minute, and a new status of its own every five.
    private void beat(KVGrpc.KVBlockingStub store, int ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            put(store, "leases/default", NODES, tick);
            if (tick % 6 == 0) {
                put(store, "events/default", NODES, tick / 6);
                put(store, "pods/default", NODES, tick / 6);
            }
            if (tick % 30 == 0) {
                put(store, "minions", NODES, tick / 30);
            }
        }
    }

    private void put(KVGrpc.KVBlockingStub store, String folder, int count, int version) {
        ByteString value = Objects.requireNonNull(samples.get(folder)).get(version % 2);
        IntStream.range(0, count)
                .mapToObj(i -> RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(key(folder + "/n" + i))
                                .setValue(value))
                        .build())
                .gather(Gatherers.windowFixed(NODES))
                .forEach(puts -> assertThat(store.txn(TxnRequest.newBuilder()
                                        .addAllSuccess(puts)
                                        .build())
                                .getSucceeded())
                        .isTrue());
    }

    private void takeSamples(Servers etcd, KVGrpc.KVBlockingStub source) throws Exception {
        record Sample(String folder, String path, String fields, String patch) {}
        String containers = "'containers': [{'name': 'main', 'image': 'none', 'args': ['" + "x".repeat(1500) + "']}]";
        String images = String.join(",", Collections.nCopies(50, "{'names': ['" + "x".repeat(120) + "']}"));
        try (ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            KubernetesClient api =
                    plane.startApiServer("--etcd-servers=" + etcd.urls(), "--disable-admission-plugins=ServiceAccount");
            for (Sample sample : List.of(
                    new Sample(
                            "leases/default",
                            "/apis/coordination.k8s.io/v1/namespaces/default/leases",
                            "'spec': {'holderIdentity': 'a'}",
                            "{'spec': {'leaseTransitions': 1}}"),
                    new Sample(
                            "events/default",
                            "/api/v1/namespaces/default/events",
                            "'involvedObject': {'namespace': 'default'}",
                            "{'count': 2}"),
                    new Sample(
                            "minions",
                            "/api/v1/nodes",
                            "'status': {'images': [" + images + "]}",
                            "{'status': {'phase': 'Running'}}"),
                    new Sample(
                            "pods/default",
                            "/api/v1/namespaces/default/pods",
                            "'spec': {" + containers + "}",
                            "{'status': {'phase': 'Running'}}"),
                    new Sample(
                            "deployments/default",
                            "/apis/apps/v1/namespaces/default/deployments",
                            "'spec': {'selector': {'matchLabels': {'a': 'b'}}, 'template': {'metadata': {'labels': {'a': 'b'}}, 'spec': {"
                                    + containers + "}}}",
                            "{'spec': {'replicas': 0}}"))) {
                RangeRequest read = RangeRequest.newBuilder()
                        .setKey(key(sample.folder() + "/sample"))
                        .build();
                api.call(
                        "POST",
                        sample.path(),
                        ("{'metadata': {'name': 'sample'}, " + sample.fields() + "}").replace('\'', '"'));
                ByteString first = source.range(read).getKvs(0).getValue();
                api.call(
                        "PATCH",
                        sample.path() + (sample.patch().contains("status") ? "/sample/status" : "/sample"),
                        sample.patch().replace('\'', '"'));
                samples.put(
                        sample.folder(),
                        List.of(first, source.range(read).getKvs(0).getValue()));
            }
        }
    }

    private KVGrpc.KVBlockingStub connect(Servers servers) {
        channels.add(NettyChannelBuilder.forAddress("127.0.0.1", servers.first().port())
                .usePlaintext()
                .build());
        return KVGrpc.newBlockingStub(channels.getLast());
    }

    private static ByteString key(String key) {
        return ByteString.copyFromUtf8("/registry/" + key);
    }

    private static String timed(String what, Program program) throws IOException {
        long begun = System.nanoTime();
        String output = program.run();
        System.out.printf(
                "lbclient kube, %s: %d ms.%n",
                what, Duration.ofNanos(System.nanoTime() - begun).toMillis());
        return output;
    }
}
