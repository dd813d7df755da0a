package dev.longboat.bench.kubernetes;

import dev.longboat.bench.etcd.EtcdKvClient;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/// What a server has taken before it is measured: all Pods and Leases, and then the writes of some
/// minutes. Immutable.
record History(int nodes, int minutes, Mix mix) {
    private static final int EVENT_SECONDS = 3600;

    /// The kinds that are written during those minutes.
    enum Mix {
        HEARTBEATS,
        ALL
    }

    /// Returns this history with no more than some minutes.
    History atMost(int minutesMax) {
        return new History(nodes, Math.min(minutes, minutesMax), mix);
    }

    private List<Kind> kinds() {
        return mix == Mix.ALL ? List.of(Kind.values()) : List.of(Kind.LEASE);
    }

    /// Returns the bytes of all values that are written.
    long valueBytes() {
        return (long) nodes * (Kind.PODS_PER_NODE * Kind.POD.valueBytes() + Kind.LEASE.valueBytes())
                + kinds().stream()
                        .mapToLong(kind -> kind.writes(nodes, minutes * 60L) * kind.valueBytes())
                        .sum();
    }

    /// Writes everything, as fast as the server takes it.
    ///
    /// @param progress is told the bytes of the values so far
    void fill(int port, LongConsumer progress) {
        try (Wire wire = new Wire(port)) {
            TxnBatches batches = new TxnBatches(wire, progress);
            for (int pod = 0; pod < nodes * Kind.PODS_PER_NODE; pod++) {
                batches.add(EtcdKvClient.putOp(Kind.POD.key(pod), Kind.POD.value(pod)));
            }
            for (int node = 0; node < nodes; node++) {
                batches.add(Kind.LEASE.put(nodes, node));
            }
            for (long second = 0; second < minutes * 60L; second++) {
                for (Kind kind : kinds()) {
                    writesIn(kind, second).forEach(write -> batches.add(kind.put(nodes, write)));
                }
                if (mix == Mix.ALL && second >= EVENT_SECONDS) {
                    writesIn(Kind.EVENT, second - EVENT_SECONDS)
                            .forEach(event -> batches.add(EtcdKvClient.deleteOp(Kind.EVENT.key(event))));
                }
            }
            batches.finish();
        }
    }

    private LongStream writesIn(Kind kind, long second) {
        return LongStream.range(kind.writes(nodes, second), kind.writes(nodes, second + 1));
    }

    /// Returns the options that choose this history.
    @Override
    public String toString() {
        return "--nodes " + nodes + " --minutes " + minutes + " --mix "
                + mix.name().toLowerCase(Locale.ROOT);
    }
}
