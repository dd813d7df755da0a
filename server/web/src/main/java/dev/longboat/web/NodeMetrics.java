package dev.longboat.web;

import dev.longboat.calls.CallResources;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/// The metrics of a server's place in its cluster. Safe for concurrent use.
final class NodeMetrics {
    private static final List<NodeState.Role> ROLES = List.of(
            NodeState.Role.ALONE,
            NodeState.Role.LEADER,
            NodeState.Role.FOLLOWER,
            NodeState.Role.LEARNER,
            NodeState.Role.FRONT,
            NodeState.Role.OUTSIDER);

    private final CallResources resources;
    private final MeterRegistry registry;

    /// How this node and all of them were when the current scrape began.
    private volatile NodeState node = NodeState.getDefaultInstance();

    private volatile ClusterStatus cluster = ClusterStatus.getDefaultInstance();

    NodeMetrics(CallResources resources, MeterRegistry registry) {
        this.resources = resources;
        this.registry = registry;
        for (NodeState.Role role : ROLES) {
            Gauge.builder("longboat.node.role", () -> node.getRole() == role ? 1 : 0)
                    .description("1 for the role that this node has")
                    .tag("role", role.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        gauge("longboat.node.ready", "1 while this node can serve clients", () -> node.getReady() ? 1 : 0);
        gauge("longboat.node.term", "the newest term of which it has heard", () -> node.getTerm());
        gauge("longboat.node.applied.index", "of the last entry that it has applied", () -> node.getAppliedIndex());
        gauge("longboat.node.lag", "entries that it has applied fewer than the leader", this::lag);
        gauge("longboat.cluster.nodes", "members", () -> cluster.getNodesCount());
        gauge("longboat.cluster.nodes.ready", "members that can serve clients", this::ready);
        gauge(
                "longboat.cluster.failures.tolerated",
                "voters that may still fail",
                () -> cluster.getFailuresTolerated());
        gauge(
                "longboat.cluster.degraded",
                "1 while the verdict is not Healthy",
                () -> cluster.getHealth() == ClusterStatus.Health.HEALTHY ? 0 : 1);
        registerDamage();
        FunctionCounter.builder(
                        "longboat.leader.changes", resources.statistics().leaderChanges(), LongAdder::sum)
                .description("how often this node has seen the leader change")
                .register(registry);
    }

    private void registerDamage() {
        for (NodeDamage.State state :
                EnumSet.complementOf(EnumSet.of(NodeDamage.State.NONE, NodeDamage.State.UNRECOGNIZED))) {
            Gauge.builder("longboat.node.damage", () -> node.getDamage().getState() == state ? 1 : 0)
                    .description("1 for what is being done about damage at this node")
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        gauge(
                "longboat.node.lost.values",
                "values of which no node that answers has a good copy",
                () -> node.getDamage().getLostValues());
        gauge(
                "longboat.node.differs",
                "1 if a comparison has found other data here than at other nodes",
                () -> node.hasDifference() ? 1 : 0);
        repairs("value", NodeDamage::getValuesRepaired);
        repairs("file", NodeDamage::getFilesRepaired);
        repairs("store", NodeDamage::getStoresRepaired);
    }

    private void repairs(String kind, ToLongFunction<NodeDamage> count) {
        FunctionCounter.builder("longboat.repairs", this, metrics -> count.applyAsLong(metrics.node.getDamage()))
                .description("what this node has repaired, also before its last start")
                .tag("kind", kind)
                .register(registry);
    }

    private void gauge(String name, String description, LongSupplier value) {
        Gauge.builder(name, value::getAsLong).description(description).register(registry);
    }

    /// Asks all nodes how they are, which takes up to a second.
    void refresh() {
        cluster = resources.membership().status().join();
        node = resources.node();
    }

    private long lag() {
        return cluster.getNodesList().stream()
                .filter(each -> each.getId().equals(node.getId()))
                .mapToLong(NodeState::getLag)
                .findAny()
                .orElse(0);
    }

    private long ready() {
        return cluster.getNodesList().stream().filter(NodeState::getReady).count();
    }
}
