package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.Installed;
import dev.longboat.testkit.SeaweedFs;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Three nodes with TLS, users and a quota, each on a file system of its own. They send an
/// encrypted backup to a bucket every second. Safe for concurrent use, if only one thread starts
/// and ends nodes.
final class SoakCluster implements Closeable {
    private static final int NODES = 3;
    private static final long DISK_BYTES = 2L << 30;
    private static final String PLACE = "s3://" + SeaweedFs.BUCKET + "/soak";

    private final Path directory;
    private final Certificates tls;
    private final List<LoopDisk> disks = new ArrayList<>();
    private final List<Server> servers = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    /// Makes the certificates, and starts nothing.
    SoakCluster(Path directory) throws IOException {
        this.directory = directory;
        this.tls = Certificates.issue(directory.resolve("certificates"), "root");
    }

    /// Starts the nodes on empty disks, and waits for them.
    void found(SeaweedFs bucket, int quotaMib) throws IOException {
        Path backupKey = directory.resolve("backup.key");
        Program.ours("lbclient").run("backup-key", backupKey.toString());
        String[] options = {
            "--cluster-secret-file=" + secret("cluster.secret"),
            "--root-password-file=" + secret("root.password"),
            "--backup-to=" + PLACE,
            "--found-from=" + PLACE,
            "--backup-every=1s",
            "--backup-key-file=" + backupKey,
            "--quota=" + quotaMib + "MiB",
            "--memory=128MiB",
            "--etcd-progress=5s"
        };
        Map<String, String> variables = new HashMap<>(bucket.variables());
        variables.put("LB_HEAP", "512m");
        Program.ours("lbserver").withVariables(variables).run("init-backups", "--backup-to=" + PLACE);
        List<Integer> ports = Ports.free(3 * NODES);
        List<Product.Node> nodes = IntStream.range(0, NODES)
                .mapToObj(i -> new Product.Node(
                        "n" + (i + 1), ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2), Optional.of(tls)))
                .toList();
        for (Product.Node node : nodes) {
            LoopDisk disk = new LoopDisk(LoopDisk.FileSystem.EXT4, DISK_BYTES, LoopDisk.Layer.NONE);
            disks.add(disk);
            disk.renew();
            Program command = Product.LONGBOAT.withTls(Product.LONGBOAT.server(node, nodes, disk.data()), tls);
            servers.add(new Server(
                    node,
                    command.with(options).withVariables(variables),
                    Files.createDirectories(directory.resolve(node.name()))));
            channels.add(connect(node));
        }
        awaitHealthy();
    }

    private Path secret(String name) throws IOException {
        Path file = directory.resolve(name);
        Program.of(Installed.program("openssl", "openssl")).run("rand", "-hex", "-out", file.toString(), "24");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private ManagedChannel connect(Product.Node node) throws IOException {
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(new File(tls.certificate("ca")))
                .keyManager(new File(tls.certificate("client")), new File(tls.key("client")))
                .build();
        return Grpc.newChannelBuilderForAddress("127.0.0.1", node.etcdPort(), credentials)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    List<Server> servers() {
        return List.copyOf(servers);
    }

    LoopDisk disk(Server server) {
        return disks.get(servers.indexOf(server));
    }

    Channel channel(Server server) {
        return channels.get(servers.indexOf(server));
    }

    /// Returns the options with which an API server of Kubernetes reaches the nodes.
    String[] storageOptions() {
        return new String[] {
            "--etcd-servers=" + servers.stream().map(Server::url).collect(Collectors.joining(",")),
            "--etcd-cafile=" + tls.certificate("ca"),
            "--etcd-certfile=" + tls.certificate("client"),
            "--etcd-keyfile=" + tls.key("client")
        };
    }

    Program lbclient() {
        return lbclient(servers);
    }

    Program lbclient(List<Server> known) {
        String url = known.stream()
                .map(server -> "127.0.0.1:" + server.nativePort())
                .collect(Collectors.joining(",", "longboat://", ""));
        return Program.ours("lbclient")
                .with("--url=" + url, "--timeout=2m")
                .withVariables(Map.of(
                        "LONGBOAT_CA",
                        tls.certificate("ca"),
                        "LONGBOAT_CERT",
                        tls.certificate("client"),
                        "LONGBOAT_CERT_KEY",
                        tls.key("client")));
    }

    /// Reads the metrics of a node, and returns them as a function of their names.
    ToDoubleFunction<String> metrics(Server server) throws IOException {
        String page = Program.of(Installed.program("curl", "curl"))
                .with("--silent", "--show-error", "--fail", "--noproxy", "*", "--max-time", "60", "--retry", "3")
                .with(
                        "--cacert",
                        tls.certificate("ca"),
                        "--cert",
                        tls.certificate("client"),
                        "--key",
                        tls.key("client"))
                .run(server.url() + "/metrics");
        return name -> page.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(
                        line -> Double.parseDouble(line.substring(name.length()).replace("Inf", "Infinity")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no metric " + name));
    }

    /// Lists the keys below a folder at one node. It waits for the end of an election.
    List<KeyValue> list(Server server, String folder) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(folder + "0"))
                .build();
        Deadline deadline = Deadline.after(1, TimeUnit.MINUTES);
        while (true) {
            try {
                return KVGrpc.newBlockingStub(channel(server))
                        .withDeadline(deadline)
                        .range(request)
                        .getKvsList();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }

    /// Starts the nodes that do not run, and waits until all serve and vote.
    void awaitHealthy() throws IOException {
        for (Server server : servers) {
            if (!server.process().isAlive()) {
                server.start();
            }
        }
        for (Server server : servers) {
            // A node that fetches a snapshot under load may need longer than a plain start.
            await("a ready " + server)
                    .atMost(Duration.ofMinutes(8))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptionsMatching(_ -> server.process().isAlive())
                    .untilAsserted(server::awaitReady);
            channels.forEach(ManagedChannel::resetConnectBackoff);
        }
        await("a healthy cluster")
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(
                        () -> assertThat(lbclient().run("cluster", "status")).contains("Healthy. One more"));
    }

    @Override
    public void close() throws IOException {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::close);
        for (LoopDisk disk : disks) {
            disk.close();
        }
    }
}
