package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.RequestOp;
import java.util.concurrent.TimeUnit;

/// A kind of object, with the sizes and rates that `docs/sizing.md` assumes. Keys sort as their
/// numbers do. Immutable.
enum Kind {
    LEASE("leases/kube-node-lease/node-", 600, 8640),
    STATUS("minions/node-", 10_000, 288),
    POD("pods/default/pod-", 8000, 300),
    EVENT("events/default/event-", 800, 300);

    static final int PODS_PER_NODE = 30;

    private static final String ROOT = "/registry/";
    private static final long FIRST_NAME = 1_000_000_000_000L;

    /// A prime above any number of Pods. Its multiples reach them all, in a scattered order.
    private static final long STRIDE = 15_485_863;

    /// Values are slices of these bytes, so making one costs nothing.
    private static final ByteString NOISE = AgedKeys.noise(4 << 20, 1);

    private final String prefix;
    private final int valueBytes;
    private final int writesPerNodeDay;

    Kind(String prefix, int valueBytes, int writesPerNodeDay) {
        this.prefix = ROOT + prefix;
        this.valueBytes = valueBytes;
        this.writesPerNodeDay = writesPerNodeDay;
    }

    int valueBytes() {
        return valueBytes;
    }

    /// Returns how many writes of this kind some nodes make in a time.
    long writes(int nodes, long seconds) {
        return seconds * nodes * writesPerNodeDay / TimeUnit.DAYS.toSeconds(1);
    }

    ByteString key(long number) {
        return ByteString.copyFromUtf8(prefix + (FIRST_NAME + number));
    }

    /// Returns a key above all of this kind.
    ByteString end() {
        return ByteString.copyFromUtf8(prefix + "~");
    }

    ByteString value(long write) {
        int offset = Math.floorMod(write * STRIDE, NOISE.size() - valueBytes);
        return NOISE.substring(offset, offset + valueBytes);
    }

    /// Returns one in the series of writes of this kind. Only an Event is a new object.
    RequestOp put(int nodes, long write) {
        long number = switch (this) {
            case LEASE, STATUS -> write % nodes;
            case POD -> Math.floorMod(write * STRIDE, nodes * PODS_PER_NODE);
            case EVENT -> write;
        };
        return EtcdClient.putOp(key(number), value(write));
    }
}
