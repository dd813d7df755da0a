package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.rig.Ports;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Starts an API server over 1 GB of Secrets, which it reads in one Range, on a server that is
/// sized as the launcher sizes it for 1 GiB.
@Timeout(1800)
final class SecretsSuiteTest {
    private static final int SECRETS = 1000;
    private static final int SECRET_BYTES = 1_000_000;
    private static final String PATH = "/api/v1/namespaces/default/secrets";

    /// The default of Kubernetes. A compaction must not overtake the API server's first list, which
    /// takes a minute on a busy machine: it would list again, and end its watches.
    private static final String USUAL_COMPACTION = "--etcd-compaction-interval=5m";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void apiServer_overAGigabyteOfSecrets_startsAndWatches() throws Exception {
        List<Integer> ports = Ports.free(3);
        Product.Node node = new Product.Node("n1", ports.get(0), ports.get(1), ports.get(2), Optional.empty());
        Program small = new Program(List.of("env", "LB_HEAP=256m", "LB_DIRECT=192m"))
                .with(Product.underTest()
                        .server(node, List.of(node), directory.resolve("data"))
                        .words()
                        .toArray(String[]::new));
        try (Server server = new Server(node, small, directory);
                ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            server.awaitReady();
            String storage = "--etcd-servers=" + server.url();
            create(plane.startApiServer(storage), "secret-0000");
            plane.kill();
            multiply(server);

            long begun = System.nanoTime();
            KubernetesClient api = plane.startApiServer(storage, USUAL_COMPACTION);
            Duration start = Duration.ofNanos(System.nanoTime() - begun);

            JsonNode list = api.get(PATH + "?limit=1").path("metadata");
            assertThat(list.path("remainingItemCount").asInt()).isEqualTo(SECRETS - 1);
            try (Stream<JsonNode> events = api.watch(PATH + "?watch=true&resourceVersion="
                    + list.path("resourceVersion").asString())) {
                create(api, "new");
                assertThat(events.findFirst()
                                .orElseThrow()
                                .at("/object/metadata/name")
                                .asString())
                        .isEqualTo("new");
            }
            long peakMib = peakMib(server);
            System.out.printf(
                    "An API server over 1 GB of Secrets was ready in %d s; the store took %d MiB at most.%n",
                    start.toSeconds(), peakMib);
            if (Product.underTest() == Product.LONGBOAT) {
                assertThat(peakMib).isLessThan(1024);
            }
        }
    }

    private static void create(KubernetesClient api, String name) throws IOException, InterruptedException {
        byte[] data = new byte[SECRET_BYTES];
        new Random(1).nextBytes(data);
        api.call(
                "POST",
                PATH,
                "{\"metadata\": {\"name\": \"%s\"}, \"data\": {\"d\": \"%s\"}}"
                        .formatted(name, Base64.getEncoder().encodeToString(data)));
    }

    /// Stores copies of the first Secret under other names, a hundred at a time on one connection.
    private static void multiply(Server server) throws Exception {
        ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
        try {
            ByteString key = ByteString.copyFromUtf8("/registry/secrets/default/secret-0000");
            ByteString value = KVGrpc.newBlockingStub(channel)
                    .range(RangeRequest.newBuilder().setKey(key).build())
                    .getKvs(0)
                    .getValue();
            Queue<Future<?>> puts = new ArrayDeque<>();
            for (int i = 1; i < SECRETS; i++) {
                puts.add(KVGrpc.newFutureStub(channel)
                        .put(PutRequest.newBuilder()
                                .setKey(renamed(key, i))
                                .setValue(renamed(value, i))
                                .build()));
                while (puts.size() > (i < SECRETS - 1 ? 100 : 0)) {
                    puts.remove().get();
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static ByteString renamed(ByteString bytes, int number) {
        return ByteString.copyFrom(
                bytes.toString(StandardCharsets.ISO_8859_1).replace("secret-0000", "secret-%04d".formatted(number)),
                StandardCharsets.ISO_8859_1);
    }

    private static long peakMib(Server server) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + server.process().pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .findFirst()
                .orElseThrow();
    }
}
