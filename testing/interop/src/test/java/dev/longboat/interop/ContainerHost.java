package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stands in for Docker and for a kubelet: runs containers of the [Image] in namespaces, on one
/// bridge and with one hosts file. It needs `scripts/isolated`, and the archive of `make dist`.
/// Confined to one thread.
///
/// It has no images, control groups, DNS server or published ports, and all files have one owner.
final class ContainerHost implements Closeable {
    private static final String NETWORK = "10.77.0.";

    private final Image image = Image.read();
    private final Path directory;
    private final Path hosts;
    private final Child bridge;
    private final List<Container> started = new ArrayList<>();
    private final Map<String, String> addresses = new HashMap<>(Map.of("localhost", "127.0.0.1"));

    /// A directory or file that a container sees. Immutable.
    record Mount(Path source, String target, boolean isReadOnly) {}

    /// How a container is started. Immutable.
    ///
    /// @param names its host name, and then further names by which it is found
    /// @param environment the variables besides those of the image
    record Spec(List<String> names, List<String> command, Map<String, String> environment, List<Mount> mounts) {}

    ContainerHost(Path directory) throws IOException {
        this.directory = directory;
        this.hosts = directory.resolve("hosts");
        String archive = "target/longboat-%s-linux-%s.tar.gz"
                .formatted(image.version(), command("uname").run("-m"));
        command("tar").run("-xzf", Program.checkout().resolve(archive).toString(), "-C", directory.toString());

        Path log = directory.resolve("bridge.log");
        String script = "ip link add name bridge0 up type bridge && ip address add " + NETWORK + "1/24 dev bridge0"
                + " && echo up && exec sleep infinity";
        this.bridge = command("unshare").with("--net", "sh", "-c", script).start(log);
        await().atMost(Container.WAIT).until(() -> !Files.readString(log).isEmpty());
    }

    Image image() {
        return image;
    }

    /// Returns the directory of a volume. A new one has `lost+found`, like a disk.
    Path volume(String name) throws IOException {
        Path volume = directory.resolve("volumes").resolve(name);
        Files.createDirectories(volume.resolve("lost+found"));
        return volume;
    }

    /// Starts a container with an address that none has had, and an empty `/tmp`.
    Container start(Spec spec) throws IOException {
        String address = NETWORK + (started.size() + 2);
        spec.names().forEach(name -> addresses.put(name, address));
        Files.writeString(
                hosts,
                addresses.entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
                        .collect(Collectors.joining()));

        Path own = Files.createDirectory(directory.resolve(spec.names().getFirst() + "@" + address));
        Stream<Mount> always = Stream.of(
                new Mount(directory.resolve("longboat-" + image.version()), "/opt/longboat", true),
                new Mount(hosts, "/etc/hosts", true),
                new Mount(Files.createDirectory(own.resolve("tmp")), "/tmp", false));
        String[] mounts = Stream.concat(always, spec.mounts().stream())
                .map(mount -> mount.source() + ":" + mount.target() + (mount.isReadOnly() ? ":ro" : ":rw"))
                .toArray(String[]::new);

        Map<String, String> variables = new HashMap<>(image.environment());
        variables.putAll(Map.of("LB_BALLAST", "0", "LB_HEAP", "256m", "LB_JAVA_OPTS", "-XX:TieredStopAtLevel=1"));
        variables.putAll(spec.environment());
        String[] environment = Stream.concat(
                        Stream.of("env", "-i"), variables.entrySet().stream().map(Object::toString))
                .toArray(String[]::new);

        Path script = Program.checkout().resolve("testing/interop/src/test/resources/container.sh");
        Path log = own.resolve("log");
        Child process = command("unshare")
                .with("--net", "--mount", "--uts", "sh", script.toString(), Long.toString(bridge.pid()), address)
                .with(spec.names().getFirst(), image.user(), own.resolve("root").toString())
                .with(mounts)
                .with("--")
                .with(environment)
                .with(spec.command().toArray(String[]::new))
                .start(log);
        Container container = new Container(process, address, List.of(environment), log);
        started.add(container);
        return container;
    }

    /// Returns `curl` as it runs on the host, from where a kubelet probes.
    Program curl() {
        return command("nsenter")
                .with("--target", Long.toString(bridge.pid()), "--net")
                .with("curl", "--silent", "--show-error", "--fail", "--noproxy", "*");
    }

    static Program command(String name) {
        return new Program(List.of(name));
    }

    @Override
    public void close() {
        started.forEach(Container::kill);
        bridge.close();
    }
}
