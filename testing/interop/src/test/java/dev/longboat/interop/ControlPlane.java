package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A `kube-apiserver` and a `kube-controller-manager`, run by `scripts/kube`. Confined to one
/// thread.
final class ControlPlane implements Closeable {
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private final Path directory;
    private final int port = Ports.free();
    private final Program kube;
    private final List<Child> processes = new ArrayList<>();

    /// Makes the keys and the settings in a directory, and starts nothing.
    ControlPlane(Path directory) throws IOException {
        this.directory = directory;
        this.kube = Program.script("kube").with(directory.toString());
        kube.run("init", Integer.toString(port));
    }

    /// Starts an API server that compacts its store often, and waits until it is ready.
    ///
    /// @param storage the options that say how it reaches etcd
    KubernetesClient startApiServer(String... storage) throws IOException {
        Child server = kube.with("apiserver", "--etcd-compaction-interval=20s")
                .with(storage)
                .start(directory.resolve("apiserver.log"));
        processes.add(server);
        await("a ready API server")
                .atMost(START_MAX)
                .pollInterval(Duration.ofSeconds(1))
                .failFast("The API server has ended; its log is in " + directory, () -> !server.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client().text("/readyz").equals("ok"));
        return client();
    }

    /// Returns the option with which an API server stores Secrets through a provider.
    String encryption(String provider) throws IOException {
        Path encryption = Files.writeString(directory.resolve("encryption.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{%s}]}]
                """.formatted(provider));
        return "--encryption-provider-config=" + encryption;
    }

    private KubernetesClient client() throws IOException {
        String token = Files.readString(directory.resolve("tokens.csv")).split(",", 2)[0];
        return new KubernetesClient(port, directory.resolve("apiserver.crt"), token);
    }

    /// Starts the controllers. They keep their lead while a store restarts on a busy machine.
    void startControllers(String... options) throws IOException {
        processes.add(kube.with("controller-manager")
                .with("--leader-elect-lease-duration=180s", "--leader-elect-renew-deadline=150s")
                .with(options)
                .start(directory.resolve("controller-manager.log")));
    }

    Program kubectl() {
        return kube.with("kubectl");
    }

    /// Returns the lines that both programs have logged so far.
    List<String> log() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(directory.resolve("apiserver.log")));
        lines.addAll(Files.readAllLines(directory.resolve("controller-manager.log")));
        return lines;
    }

    /// Returns whether all programs that were started still run.
    boolean isAlive() {
        return processes.stream().allMatch(Child::isAlive);
    }

    /// Kills the programs. They can be started again.
    void kill() {
        processes.reversed().forEach(Child::close);
        processes.clear();
    }

    @Override
    public void close() {
        kill();
    }
}
