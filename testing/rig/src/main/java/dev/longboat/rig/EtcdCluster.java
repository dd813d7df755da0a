package dev.longboat.rig;

import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.NodeState.Role;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;

/// Three nodes of etcd on the loopback interface. Safe for concurrent use, if only one thread
/// starts and ends nodes.
public final class EtcdCluster extends Cluster {
    private EtcdCluster() {
        super(Peer.ETCD.stopped);
    }

    /// Founds a cluster, and waits until it is whole.
    ///
    /// @param changing changes the directory and the options of each node
    public static Cluster foundEtcd(Path directory, UnaryOperator<ServerSettings> changing) throws IOException {
        List<Integer> peerPorts = Ports.free(NODES);
        String members = members(i -> "http://127.0.0.1:" + peerPorts.get(i));
        return new EtcdCluster().begin(i -> {
            ServerSettings settings = changing.apply(settings(directory, i));
            int port = Ports.free();
            List<String> options = Peer.etcdOptions(port, peerPorts.get(i), settings.data());
            options.addAll(List.of("--name=" + name(i), "--initial-cluster=" + members));
            options.addAll(settings.arguments());
            return new Node(name(i), "127.0.0.1", port, settings.data(), Peer.ETCD.start(options, settings.log()));
        });
    }

    /// A node that has served a linearizable read knows the present leader.
    @Override
    NodeState state(Node node) {
        try (EtcdConnection connection = new EtcdConnection(node.endpoint())) {
            connection.read("any").join();
            Role role = connection.isToLeader() ? Role.LEADER : Role.FOLLOWER;
            return NodeState.newBuilder()
                    .setReady(true)
                    .setVoter(true)
                    .setRole(role)
                    .build();
        } catch (CompletionException | StatusRuntimeException e) {
            return NodeState.newBuilder().setTrouble(e.toString()).build();
        }
    }

    @Override
    public Connection connect(String door, int window) throws IOException {
        return new EtcdConnection(awaitWhole().endpoint());
    }
}
