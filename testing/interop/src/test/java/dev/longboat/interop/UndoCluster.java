package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A Kubernetes whose past Longboat has: as its store, or as the live copy of its etcd. That etcd
/// takes only small transactions. Confined to one thread.
final class UndoCluster implements Closeable {
    private final Path directory;
    private final String compactionInterval;
    private final Deque<Closeable> parts = new ArrayDeque<>();
    private final Servers longboat;
    private final Servers store;
    private final ControlPlane plane;
    private final Program kube;
    private final Optional<Migration> copy;
    private KubernetesClient api;

    /// @param provider how the API server encrypts Secrets
    /// @param rules Longboat's options for shorter histories. With any, Kubernetes compacts often
    UndoCluster(Product product, Path directory, String provider, String... rules) throws IOException {
        this.directory = directory;
        this.compactionInterval = rules.length == 0 ? "5m" : "15s";
        try {
            longboat = kept(Servers.start(Product.LONGBOAT, directory.resolve("longboat"), 1, rules));
            boolean isCopy = product != Product.LONGBOAT;
            store = isCopy ? kept(Servers.start(product, directory.resolve("etcd"), 1, "--max-txn-ops=32")) : longboat;
            kube = Program.ours("lbclient").with("--port=" + longboat.first().nativePort(), "--timeout=2m", "kube");
            plane = kept(new ControlPlane(directory.resolve("kubernetes")));
            api = startApiServer(provider);
            plane.startControllers("--leader-elect=false", "--kube-api-qps=100", "--pvclaimbinder-sync-period=2s");
            copy = isCopy ? Optional.of(kept(new Migration(store, longboat, directory))) : Optional.empty();
            eventually("the controllers", () -> exists("/api/v1/namespaces/default/serviceaccounts/default"));
            awaitCopied();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private <T extends Closeable> T kept(T part) {
        parts.push(part);
        return part;
    }

    /// Returns a provider with keys of these names, each of one letter.
    static String aesgcm(String... keys) {
        return Stream.of(keys)
                .map(key -> "{name: " + key + ", secret: " + key.repeat(32) + "}")
                .collect(Collectors.joining(", ", "aesgcm: {keys: [", "]}"));
    }

    private KubernetesClient startApiServer(String provider) throws IOException {
        return plane.startApiServer(
                "--etcd-servers=" + store.urls(),
                "--etcd-compaction-interval=" + compactionInterval,
                plane.encryption(provider));
    }

    /// Starts the API server again with other keys, and without the controllers.
    void restart(String provider) throws IOException {
        plane.kill();
        api = startApiServer(provider);
    }

    KubernetesClient api() {
        return api;
    }

    boolean exists(String path) throws IOException, InterruptedException {
        return api.send("GET", path, "").statusCode() == 200;
    }

    String kubectl(String line) throws IOException {
        return plane.kubectl().run(line.split(" "));
    }

    void create(String yaml) throws IOException {
        plane.kubectl()
                .run(
                        "create",
                        "--validate=false",
                        "-f",
                        Files.writeString(directory.resolve("objects.yaml"), yaml)
                                .toString());
    }

    String helm(String line) throws IOException {
        return Program.tool("helm", "kubernetes-helm")
                .withVariables(Map.of(
                        "HOME",
                        directory.toString(),
                        "KUBECONFIG",
                        directory.resolve("kubernetes/kubeconfig").toString()))
                .run(line.split(" "));
    }

    private void awaitCopied() throws IOException {
        long revision = Migration.revision(store.first());
        copy.ifPresent(following -> following.awaitCopied(revision));
    }

    /// Returns Longboat's revision, once it has all that has happened.
    long revision() throws IOException {
        awaitCopied();
        return Migration.revision(longboat.first());
    }

    /// Runs `lbclient`.
    String lbclient(String line) throws IOException {
        return Program.ours("lbclient")
                .with("--port=" + longboat.first().nativePort(), "--timeout=2m")
                .run(line.split(" "));
    }

    /// Runs an action of `lbclient kube` that only reads.
    String read(String line) throws IOException {
        awaitCopied();
        return kube.run(line.split(" "));
    }

    /// Runs `restore` or `undo` against the store that Kubernetes uses.
    String takeBack(String line) throws IOException {
        return read(
                line + " --yes" + (copy.isPresent() ? " --into " + store.urls().replace("http:", "etcd:") : ""));
    }

    static void eventually(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .until(condition);
    }

    @Override
    public void close() throws IOException {
        for (Closeable part : parts) {
            part.close();
        }
    }
}
