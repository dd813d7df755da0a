package dev.longboat.bench.systems;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.Workload;
import dev.longboat.proto.keyvalue.GetRequest;
import dev.longboat.proto.keyvalue.GetResponse;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.keyvalue.SetRequest;
import dev.longboat.proto.keyvalue.SetResponse;
import dev.longboat.rig.BasicConnection;
import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Target;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A gRPC server that returns bytes and does no work for them, as the limit for our server.
/// Confined to the main thread, but for its calls.
@Command(name = "echo-server", hidden = true, description = "Answers calls of the basic interface, and stores nothing.")
public final class EchoServer extends KeyValueGrpc.KeyValueImplBase implements Callable<Integer> {
    private static final int REQUEST_BYTES_MAX = 256 << 20;
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int STOPPED = 128 + 15; // the exit code after SIGTERM

    @Option(names = "--port", paramLabel = "N", description = "Where it listens.")
    private int port;

    @Option(names = "--value-bytes", paramLabel = "N", description = "The length of every value that it answers.")
    private int valueBytes;

    private GetResponse answer = GetResponse.getDefaultInstance();

    /// Starts an echo server in a process of its own.
    static Target start(Path directory, Workload workload) throws IOException {
        int port = Ports.free();
        Path launcher = ServerSettings.ours().resolveSibling("lbbench");
        List<String> command =
                List.of(launcher.toString(), "echo-server", "--port=" + port, "--value-bytes=" + workload.valueBytes());
        Map<String, String> memory = Map.of("LB_JAVA_OPTS", "-Xmx2g -XX:MaxDirectMemorySize=1g");
        Child child =
                new Child(command, memory, Files.createDirectories(directory).resolve("log"));
        return new ServerProcess(
                        child, directory, port, STOPPED, "", (_, _) -> new BasicConnection("127.0.0.1:" + port))
                .awaited(Key.of("any"), ServerProcess.START_MAX);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        answer = GetResponse.newBuilder()
                .setFound(true)
                .setValue(ByteString.copyFrom(Dataset.anyValue(valueBytes)))
                .build();
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .directExecutor()
                .maxInboundMessageSize(REQUEST_BYTES_MAX)
                .initialFlowControlWindow(WINDOW_BYTES)
                .addService(this)
                .build()
                .start()
                .awaitTermination();
        return 0;
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> caller) {
        caller.onNext(answer);
        caller.onCompleted();
    }

    @Override
    public void set(SetRequest request, StreamObserver<SetResponse> caller) {
        caller.onNext(SetResponse.newBuilder().setSuccess(true).build());
        caller.onCompleted();
    }
}
