package dev.longboat.bench.etcd;

import dev.longboat.api.Key;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdApi;
import dev.longboat.rig.EtcdCluster;
import dev.longboat.rig.Node;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/// A server or a cluster of [QuietExperiment], with its default settings. Confined to the main
/// thread.
///
/// @param port that of the etcd API; in a cluster, at a follower
record QuietSystem(String name, Target target, int port) {
    /// Starts a server of ours. It has a console, like that of a user.
    static QuietSystem server(String name, Path lbserver, Path directory) throws IOException {
        return awaited(name, EtcdApi.launchLongboat(lbserver, directory, "0"));
    }

    private static QuietSystem awaited(String name, ServerProcess server) throws IOException {
        return new QuietSystem(name, server.awaited(Key.of("absent"), ServerProcess.START_MAX), server.port());
    }

    static QuietSystem cluster(String name, Path lbserver, Path directory) throws IOException {
        List<Integer> ports = Ports.free(Cluster.NODES);
        Iterator<Integer> unused = ports.iterator();
        Cluster cluster = Cluster.found(
                directory,
                (ServerSettings usual) -> usual.launcher(lbserver).arguments("--etcd-port=" + unused.next()));
        Node follower = cluster.others(cluster.awaitWhole()).getFirst();
        return new QuietSystem(name, cluster, ports.get(cluster.nodes().indexOf(follower)));
    }

    static QuietSystem etcdServer(Path directory) throws IOException {
        return awaited(AgedReport.ETCD, Peer.ETCD.launch(directory.resolve("data"), directory.resolve("log")));
    }

    static QuietSystem etcdCluster(Path directory) throws IOException {
        EtcdCluster etcd = EtcdCluster.found(directory);
        return new QuietSystem(
                AgedReport.ETCD,
                etcd,
                etcd.node((etcd.leader() + 1) % Cluster.NODES).port());
    }
}
