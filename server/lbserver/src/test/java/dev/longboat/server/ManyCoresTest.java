package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.client.LongboatClient;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.testkit.HangTimeout;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: little memory is enough on a host with many cores. Method: processes that see those cores,
/// and one long call after the other, each on a new connection and so on the next event loop.
@Tag("ci")
final class ManyCoresTest {
    private final Path directory;

    ManyCoresTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /// The sizes are those that the launcher chooses for 256 MiB and for 1 GiB.
    @ParameterizedTest
    @CsvSource({"64, 80m, 38m, 40MiB, 1000000", "192, 256m, 192m, 128MiB, 1400000"})
    void server_answersEveryCall(int cores, String heap, String network, String memory, int valueBytes)
            throws IOException {
        ServerChild.Machine machine = ServerChild.Machine.of(heap, network, "unlimited");
        try (ServerChild server =
                ServerChild.startWithCores(cores, machine, directory, "--memory=" + memory, "--etcd-port=0")) {
            for (int i = 0; i < cores; i++) {
                putAndGet(etcdPort(server), valueBytes - i);
            }
            assertThat(server.log()).doesNotContain("network buffers");
        }
    }

    @Test
    void connectionThatGetsNoBuffer_isLogged() throws IOException {
        ServerChild.Machine machine = ServerChild.Machine.of("512m", "9m", "unlimited");
        try (ServerChild server = ServerChild.start(machine, directory, "--etcd-port=0", "--etcd-request-max=10MiB")) {
            assertThatThrownBy(() -> putAndGet(etcdPort(server), 10_000_000))
                    .isInstanceOf(StatusRuntimeException.class);

            assertThat(server.log()).contains("the network buffers are used up");
        }
    }

    private static int etcdPort(ServerChild server) {
        Matcher port = Pattern.compile("etcd.*127\\.0\\.0\\.1:(\\d+)").matcher(String.join("\n", server.screen()));
        assertThat(port.find()).as("%s", server.screen()).isTrue();
        return Integer.parseInt(port.group(1));
    }

    private static void putAndGet(int port, int valueBytes) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            KVGrpc.KVBlockingStub kv =
                    KVGrpc.newBlockingStub(channel).withDeadlineAfter(HangTimeout.SECONDS, TimeUnit.SECONDS);
            ByteString key = ByteString.copyFromUtf8("key");
            ByteString value = ByteString.copyFromUtf8("v".repeat(valueBytes));
            var _ = kv.put(PutRequest.newBuilder().setKey(key).setValue(value).build());
            ByteString read = kv.range(RangeRequest.newBuilder().setKey(key).build())
                    .getKvs(0)
                    .getValue();
            assertThat(read.equals(value)).isTrue();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void javaClient_completesEveryCall() throws Exception {
        try (ServerChild server = ServerChild.start(directory.resolve("data"))) {
            Path log = directory.resolve("log");
            Process program = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElse("java"),
                            "-XX:ActiveProcessorCount=192",
                            "-Xmx768m",
                            "-XX:MaxDirectMemorySize=64m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Reconnecting.class.getName(),
                            server.endpoint())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertThat(program.waitFor()).as("%s", Files.readString(log)).isZero();
            } finally {
                program.destroyForcibly();
            }
        }
    }

    /// A program that opens a client for each put. One more keeps the shared threads alive.
    static final class Reconnecting {
        private Reconnecting() {}

        public static void main(String[] arguments) {
            try (LongboatClient _ = LongboatClient.connect(arguments[0])) {
                for (int i = 0; i < 100; i++) {
                    try (LongboatClient client = LongboatClient.connect(arguments[0])) {
                        client.put("key", "v".repeat(500_000));
                        var _ = client.get("key").orElseThrow();
                    }
                }
            }
        }
    }
}
