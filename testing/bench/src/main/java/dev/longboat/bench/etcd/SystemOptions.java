package dev.longboat.bench.etcd;

import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options that choose each [EtcdSystem] of an experiment. Confined to the main thread.
public final class SystemOptions {
    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Some of longboat and etcd (default both), and NAME=FILE for the lbserver of any build.")
    private List<String> names = List.of("longboat", "etcd");

    @Option(
            names = "--server-options",
            paramLabel = "WORDS",
            description =
                    "Options for the Java of the servers alone (default: LB_JAVA_OPTS, which this program gets too).")
    private String javaOptions = System.getenv().getOrDefault("LBBENCH_SERVER_OPTS", "");

    /// Returns the chosen systems, in their order.
    public List<EtcdSystem> chosen() {
        List<EtcdSystem> systems = names.stream().map(this::system).toList();
        if (systems.isEmpty()
                || systems.stream().map(EtcdSystem::name).distinct().count() < systems.size()) {
            throw new IllegalArgumentException("--systems needs one or more different names");
        }
        return systems;
    }

    private EtcdSystem system(String text) {
        if (text.equals(EtcdSystem.ETCD.name())) {
            return EtcdSystem.ETCD;
        }
        if (!text.matches("longboat|(?!etcd=)\\w[\\w.-]*=.+")) {
            throw new IllegalArgumentException("--systems: '" + text + "' is not longboat, etcd or NAME=FILE");
        }
        String[] parts = text.split("=", 2);
        Path lbserver = parts.length == 1 ? ServerSettings.ours() : Path.of(parts[1]);
        if (!Files.isRegularFile(lbserver) || !Files.isExecutable(lbserver)) {
            throw new IllegalArgumentException("--systems: " + lbserver + " is no program");
        }
        return new EtcdSystem(parts[0], Optional.of(lbserver.toAbsolutePath()), javaOptions);
    }

    /// Returns why a chosen system cannot run here; empty when all can.
    public Optional<String> missing() {
        return chosen().contains(EtcdSystem.ETCD)
                ? Peer.ETCD.missing().map(why -> why + ". Run scripts/etcd-tool etcd.")
                : Optional.empty();
    }

    /// Returns the system at which this program warms itself up. etcd is best, as it has no JIT.
    public EtcdSystem forWarmUp() {
        return Peer.ETCD.missing().isEmpty() ? EtcdSystem.ETCD : chosen().getFirst();
    }
}
