package dev.longboat.etcd.metrics;

import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.StoreStatistics;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.LatencyHistogram;
import dev.longboat.calls.PeerTraffic;
import dev.longboat.proto.v1.NodeState;

/// The series that etcd's alerts and dashboard read. `docs/metrics.md` says what each means here.
/// Safe for concurrent use.
public final class EtcdMetrics {
    private final CallResources resources;
    private final String serverVersion;
    private final String clusterVersion;
    private final CallMetrics calls;
    private final SizeRefusals refusals = new SizeRefusals();
    private final LatencyHistogram syncs = new LatencyHistogram();

    public EtcdMetrics(CallResources resources, String serverVersion, String clusterVersion) {
        this.resources = resources;
        this.serverVersion = serverVersion;
        this.clusterVersion = clusterVersion;
        this.calls = new CallMetrics(resources.statistics().clock());
    }

    public CallMetrics calls() {
        return calls;
    }

    public SizeRefusals refusals() {
        return refusals;
    }

    /// The times of the journal's syncs, which the owner of the store records.
    public LatencyHistogram syncs() {
        return syncs;
    }

    /// Returns all series with their current values.
    public String text(StoreStatistics store) {
        Exposition out = new Exposition();
        node(resources.node(), store, out);
        storage(store, out);
        resources.membership().traffic().forEach((id, traffic) -> peer(id.replaceFirst("^0+", ""), traffic, out));
        calls.writeTo(out);
        refusals.writeTo(out);
        return out.text();
    }

    private void node(NodeState node, StoreStatistics store, Exposition out) {
        boolean isAlone = node.getRole() == NodeState.Role.ALONE;
        out.gauge("etcd_server_version{server_version=\"" + serverVersion + "\"}", 1);
        out.gauge("etcd_cluster_version{cluster_version=\"" + clusterVersion + "\"}", 1);
        out.gauge("etcd_server_has_leader", node.getLeader().isEmpty() ? 0 : 1);
        out.gauge("etcd_server_is_leader", isAlone || node.getRole() == NodeState.Role.LEADER ? 1 : 0);
        out.gauge("etcd_server_is_learner", node.getVoter() ? 0 : 1);
        out.counter(
                "etcd_server_leader_changes_seen_total", resources.statistics().elections());
        // A leader announces its applied index as the committed one, so there is no other.
        long index = isAlone ? store.revision() : node.getAppliedIndex();
        out.gauge("etcd_server_proposals_committed_total", index);
        out.gauge("etcd_server_proposals_applied_total", index);
    }

    private void storage(StoreStatistics store, Exposition out) {
        SpaceStatistics space = store.space();
        if (space.quotaBytes() > 0 || space.freeBytes() >= 0) {
            out.gauge(
                    "etcd_server_quota_backend_bytes",
                    space.quotaBytes() > 0 ? space.quotaBytes() : space.usedBytes() + space.freeBytes());
        }
        out.gauge("etcd_mvcc_db_total_size_in_bytes", space.usedBytes());
        out.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", space.usedBytes());
        out.gauge("etcd_debugging_mvcc_keys_total", store.keys());
        out.gauge("etcd_debugging_mvcc_current_revision", store.revision());
        out.gauge(
                "etcd_debugging_mvcc_watcher_total",
                resources.statistics().watches().sum());
        out.histogram("etcd_disk_wal_fsync_duration_seconds", "", syncs);
    }

    private static void peer(String id, PeerTraffic traffic, Exposition out) {
        String to = "To=\"" + id + "\"";
        out.counter(
                "etcd_network_peer_sent_bytes_total{" + to + "}",
                traffic.sentBytes().sum());
        out.counter(
                "etcd_network_peer_sent_failures_total{" + to + "}",
                traffic.sendFailures().sum());
        out.counter(
                "etcd_network_peer_received_bytes_total{From=\"" + id + "\"}",
                traffic.receivedBytes().sum());
        out.histogram("etcd_network_peer_round_trip_time_seconds", to, traffic.roundTrips());
    }
}
