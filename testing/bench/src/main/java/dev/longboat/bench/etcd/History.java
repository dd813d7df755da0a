package dev.longboat.bench.etcd;

import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/// What a server of Kubernetes has stored before it is measured: all Pods and Leases, and then the
/// writes of some minutes. Immutable.
record History(int nodes, int minutes, Mix mix) {
    private static final int EVENT_SECONDS = 3600;

    /// What is written during those minutes: only Leases, or every [Kind].
    enum Mix {
        HEARTBEATS,
        ALL
    }

    /// Writes everything, as fast as the server takes it. An Event is deleted after an hour.
    void fill(int port) {
        List<Kind> kinds = mix == Mix.ALL ? List.of(Kind.values()) : List.of(Kind.LEASE);
        try (EtcdClient client = new EtcdClient(port);
                TxnBatches batches = new TxnBatches(client, 128, 8)) {
            for (int pod = 0; pod < nodes * Kind.PODS_PER_NODE; pod++) {
                batches.add(EtcdClient.putOp(Kind.POD.key(pod), Kind.POD.value(pod)));
            }
            LongStream.range(0, nodes).forEach(write -> batches.add(Kind.LEASE.put(nodes, write)));
            for (long second = 0; second < minutes * 60L; second++) {
                for (Kind kind : kinds) {
                    writesIn(kind, second).forEach(write -> batches.add(kind.put(nodes, write)));
                }
                if (mix == Mix.ALL && second >= EVENT_SECONDS) {
                    writesIn(Kind.EVENT, second - EVENT_SECONDS)
                            .forEach(event -> batches.add(EtcdClient.deleteOp(Kind.EVENT.key(event))));
                }
            }
        }
    }

    /// Returns the numbers of the writes in one second. They follow those of the first Leases.
    private LongStream writesIn(Kind kind, long second) {
        return LongStream.range(nodes + kind.writes(nodes, second), nodes + kind.writes(nodes, second + 1));
    }

    /// Returns the options that choose this history.
    @Override
    public String toString() {
        return "--nodes " + nodes + " --minutes " + minutes + " --mix "
                + mix.name().toLowerCase(Locale.ROOT);
    }
}
