package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.rig.EtcdApi;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// A server program with the etcd API, run with its default settings. Immutable.
///
/// @param lbserver that of any build; empty for etcd
/// @param javaOptions its `LB_JAVA_OPTS`
public record EtcdSystem(String name, Optional<Path> lbserver, String javaOptions) {
    public static final EtcdSystem ETCD = new EtcdSystem("etcd", Optional.empty(), "");

    private static final Duration START_MAX = Duration.ofMinutes(10);

    /// Starts a single server, and waits until it has served a read.
    ///
    /// @param directory has its data and its log
    public ServerProcess start(Path directory) throws IOException {
        ServerSettings usual = ServerSettings.below(Files.createDirectories(directory));
        ServerProcess server = lbserver.isEmpty()
                ? Peer.ETCD.launch(usual.data(), usual.log())
                : EtcdApi.launchLongboat(settings(usual), "0");
        return server.awaited(Key.of("absent"), START_MAX);
    }

    /// Returns the settings that run this build of Longboat.
    public ServerSettings settings(ServerSettings usual) {
        return usual.launcher(lbserver.orElseThrow()).with("LB_JAVA_OPTS", javaOptions);
    }
}
