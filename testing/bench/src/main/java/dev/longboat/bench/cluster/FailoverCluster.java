package dev.longboat.bench.cluster;

import com.google.protobuf.ByteString;
import dev.longboat.bench.etcd.EtcdKvClient;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdCluster;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.function.Consumer;

/// Three nodes with their default settings, for experiments that end the leader. Nodes are named
/// by their index. Confined to the main thread.
interface FailoverCluster {
    /// A connection. Safe for concurrent use.
    ///
    /// @param put writes a key, and throws if that fails
    record Client(Consumer<String> put, Runnable closing) implements AutoCloseable {
        @Override
        public void close() {
            closing.run();
        }
    }

    /// Waits until all nodes serve, and returns the leader.
    int awaitLeader() throws IOException;

    /// Connects a client that can outlive this leader.
    Client connect(int leader);

    void stop(int node) throws IOException;

    void kill(int node);

    /// Starts a node that has ended, and waits until it is ready.
    void restart(int node) throws IOException;

    /// Our cluster, with the Java client given all nodes.
    record Longboat(Cluster cluster) implements FailoverCluster {
        @Override
        public int awaitLeader() throws IOException {
            return cluster.nodes().indexOf(cluster.awaitWhole());
        }

        @Override
        public Client connect(int leader) {
            LongboatClient client = LongboatClient.connect(cluster.endpoints());
            return new Client(key -> client.put(key, key), client::close);
        }

        @Override
        public void stop(int node) throws IOException {
            cluster.nodes().get(node).process().stop(0);
        }

        @Override
        public void kill(int node) {
            cluster.nodes().get(node).process().kill();
        }

        @Override
        public void restart(int node) throws IOException {
            cluster.nodes().get(node).start();
            cluster.nodes().get(node).awaitReady();
        }
    }

    /// A cluster of etcd. Its client is at a follower, and so need not find another node.
    record Etcd(EtcdCluster cluster) implements FailoverCluster {
        @Override
        public int awaitLeader() throws IOException {
            for (int i = 0; i < Cluster.NODES; i++) {
                try (EtcdKvClient _ = new EtcdKvClient(cluster.node(i).port())) {
                    // It has made a linearizable read, so the node knows the present leader.
                }
            }
            return cluster.leader();
        }

        @Override
        public Client connect(int leader) {
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            "127.0.0.1",
                            cluster.node((leader + 1) % Cluster.NODES).port())
                    .usePlaintext()
                    .build();
            return new Client(key -> put(channel, ByteString.copyFromUtf8(key)), channel::shutdownNow);
        }

        private static void put(ManagedChannel channel, ByteString key) {
            var _ = KVGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(ClientOptions.DEFAULTS.deadline())
                    .put(EtcdKvClient.putOp(key, key).getRequestPut());
        }

        @Override
        public void stop(int node) throws IOException {
            cluster.node(node).stop();
        }

        @Override
        public void kill(int node) {
            cluster.node(node).kill();
        }

        @Override
        public void restart(int node) throws IOException {
            cluster.restart(node);
        }
    }
}
