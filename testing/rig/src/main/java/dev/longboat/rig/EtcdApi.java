package dev.longboat.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts servers for clients of the etcd API. The port of each process is that of this API. Holds
/// no state.
public final class EtcdApi {
    private static final int ENDED_BY_SIGTERM = 128 + 15;

    private EtcdApi() {}

    /// Starts this build's `lbserver` with `--etcd-port`, and does not wait for it.
    ///
    /// @param directory has its data and its log
    public static ServerProcess launchLongboat(Path directory) throws IOException {
        return launchLongboat(ServerSettings.ours(), directory);
    }

    /// Like [#launchLongboat(Path)], with the `lbserver` of any build.
    public static ServerProcess launchLongboat(Path program, Path directory) throws IOException {
        return launchLongboat(program, directory, "off");
    }

    /// Like [#launchLongboat(Path, Path)], with a value for `--http-port`.
    public static ServerProcess launchLongboat(Path program, Path directory, String httpPort) throws IOException {
        return launchLongboat(ServerSettings.below(directory).launcher(program), httpPort);
    }

    /// Like [#launchLongboat(Path, Path, String)], with any settings but their options.
    public static ServerProcess launchLongboat(ServerSettings given, String httpPort) throws IOException {
        int port = Ports.free();
        ServerSettings settings = given.arguments("--etcd-port=" + port, "--http-port=" + httpPort);
        return launch(settings.command(0), settings, port, 0);
    }

    /// Starts a given `etcd` with the options of [Peer#ETCD], and does not wait for it.
    ///
    /// @param directory has its data and its log
    public static ServerProcess launchEtcd(Path program, Path directory) throws IOException {
        int port = Ports.free();
        ServerSettings settings = ServerSettings.below(directory);
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(Peer.ETCD.options(port, settings.data()));
        return launch(command, settings, port, ENDED_BY_SIGTERM);
    }

    private static ServerProcess launch(List<String> command, ServerSettings settings, int port, int stopped)
            throws IOException {
        Child child = new Child(command, settings.environment(), settings.log());
        return new ServerProcess(child, settings.data(), port, stopped, "", (_, _) -> Peer.ETCD.connect(port));
    }
}
