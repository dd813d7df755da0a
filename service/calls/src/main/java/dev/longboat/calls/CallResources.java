package dev.longboat.calls;

import dev.longboat.access.Access;
import dev.longboat.proto.v1.NodeState;
import java.util.concurrent.ScheduledExecutorService;

/// What an API needs to do its work. The program that assembles the server makes it once, for all
/// APIs. Immutable.
///
/// @param access the store that the APIs serve, and who may do what to it
/// @param statistics the counters of all APIs
/// @param readers runs work that may wait for the disk
/// @param budget counts the bytes that callers make the server hold
/// @param timer runs tasks that are due later, on one thread that must not be kept busy
/// @param draining tells long calls that the server is stopping
/// @param memoryBytes the most bytes that the store may hold in caches and memtables
/// @param serverVersion such as "0.1.0"
/// @param membership the place of the server in its cluster; [SingleServer] for a single server
/// @param sites the place of the server among distant sites
public record CallResources(
        Access access,
        CallStatistics statistics,
        ReaderPool readers,
        ByteBudget budget,
        ScheduledExecutorService timer,
        Draining draining,
        long memoryBytes,
        String serverVersion,
        Membership membership,
        Sites sites) {
    /// Makes the resources of a server that is no site.
    public CallResources(
            Access access,
            CallStatistics statistics,
            ReaderPool readers,
            ByteBudget budget,
            ScheduledExecutorService timer,
            Draining draining,
            long memoryBytes,
            String serverVersion,
            Membership membership) {
        this(access, statistics, readers, budget, timer, draining, memoryBytes, serverVersion, membership, Sites.NONE);
    }

    /// Tells how this node is. It is not ready while it admits nobody. Its conditions and the
    /// description of its damage are left out, because they need more rights. Never blocks.
    public NodeState node() {
        NodeState.Builder node = membership.here().toBuilder().clearConditions();
        if (node.hasDamage()) {
            node.getDamageBuilder().clearDescription();
        }
        if (node.getReady()) {
            access.trouble().ifPresent(why -> node.setReady(false).setTrouble(why));
        }
        return node.build();
    }

    /// How much all gRPC APIs have read and written in each of the last seconds.
    public Pulse pulse() {
        return statistics.pulse();
    }

    /// The newest calls of all gRPC APIs that took long.
    public SlowCalls slowCalls() {
        return statistics.slowCalls();
    }
}
