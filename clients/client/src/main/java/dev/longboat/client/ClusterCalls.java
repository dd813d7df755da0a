package dev.longboat.client;

import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.proto.internal.AdviceGrpc;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.ClusterStatusRequest;
import dev.longboat.proto.v1.CompareReplicasRequest;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.ListConditionsRequest;
import dev.longboat.proto.v1.ListConditionsResponse;
import dev.longboat.proto.v1.NodeHash;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.VacuumRequest;
import io.grpc.MethodDescriptor;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/// The calls that tell how a cluster is, and change its members or its leader. A single server
/// answers as a cluster of one. Safe for concurrent use.
///
/// A change needs the right `ADMIN` on all keys, and takes a node's name or its id. One that is
/// impossible, or would lose the majority, fails with the reason `CLUSTER_REFUSED`.
///
/// ```java
/// ClusterStatus status = client.cluster().status();
/// if (status.failuresTolerated() > 0) {
///     client.cluster().transfer("n2");
/// }
/// ```
public final class ClusterCalls {
    static {
        WriteBackCalls.ACCESSOR.set(cluster -> new FollowedEtcdCalls(cluster.calls));
    }

    private final CallDriver calls;

    ClusterCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns how the node is to which the client's calls go. It needs no rights and no leader.
    public NodeState describe() {
        return calls.run(new UnaryCall<>(
                ClusterGrpc.getDescribeMethod(),
                Effect.READ,
                DescribeNodeRequest.getDefaultInstance(),
                ClusterCalls::node));
    }

    /// Returns how all nodes are, which takes up to a second. It needs the right to read all keys,
    /// but no leader.
    public ClusterStatus status() {
        return calls.run(new UnaryCall<>(
                ClusterGrpc.getStatusMethod(),
                Effect.READ,
                ClusterStatusRequest.getDefaultInstance(),
                ClusterCalls::status));
    }

    private static ClusterStatus status(dev.longboat.proto.v1.ClusterStatus wire) {
        return new ClusterStatus(
                switch (wire.getHealth()) {
                    case HEALTHY -> ClusterStatus.Health.HEALTHY;
                    case DEGRADED -> ClusterStatus.Health.DEGRADED;
                    case DOWN -> ClusterStatus.Health.DOWN;
                    case HEALTH_UNSPECIFIED, UNRECOGNIZED -> throw WireDecoder.notUnderstood("the health of a cluster");
                },
                wire.getVerdict(),
                wire.getFailuresTolerated(),
                wire.getTakesWrites(),
                wire.getLeader(),
                wire.getTerm(),
                wire.getNodesList().stream().map(ClusterCalls::node).toList(),
                wire.getAnsweredBy());
    }

    /// Returns what needs a person at any node that answers, the critical conditions first; nothing
    /// if all is well. It needs the right to read all keys, but no leader.
    public List<HealthCondition> health() {
        return ask(ClusterGrpc.getListConditionsMethod());
    }

    /// Like [#health], and also returns the warning `options_differ`, which is only advice.
    public List<HealthCondition> conditions() {
        return ask(AdviceGrpc.getConditionsMethod());
    }

    private List<HealthCondition> ask(MethodDescriptor<ListConditionsRequest, ListConditionsResponse> method) {
        return calls.run(
                new UnaryCall<>(method, Effect.READ, ListConditionsRequest.getDefaultInstance(), ClusterCalls::decode));
    }

    private static List<HealthCondition> decode(ListConditionsResponse wire) {
        return wire.getConditionsList().stream()
                .map(it -> new HealthCondition(
                        it.getName(), it.getCritical(), it.getNode(), it.getMessage(), it.getNextStep()))
                .toList();
    }

    /// Invites a new node, which [ClusterChanged#joinCommand] starts. It copies the data as a
    /// learner, and gets its vote when it has caught up.
    public ClusterChanged add(String name) {
        return change(ClusterChange.newBuilder().setAdd(name));
    }

    /// Invites a new node that stays a learner until it is promoted.
    public ClusterChanged addLearner(String name) {
        return change(ClusterChange.newBuilder().setAdd(name).setAsLearner(true));
    }

    /// Gives a learner that has caught up its vote.
    public ClusterChanged promote(String node) {
        return change(ClusterChange.newBuilder().setPromote(node));
    }

    /// Removes a node from the cluster.
    public ClusterChanged remove(String node) {
        return change(ClusterChange.newBuilder().setRemove(node));
    }

    /// Hands the lead over to a voter that the leader chooses.
    public ClusterChanged transfer() {
        return transfer("");
    }

    /// Hands the lead over to this voter.
    public ClusterChanged transfer(String node) {
        return change(ClusterChange.newBuilder().setTransfer(node));
    }

    /// Has every node write its files anew, without the values that have been purged, erased or
    /// trimmed, and returns how far each has come. Call it again with the same id until no node is
    /// running. It needs the right `ADMIN` on all keys.
    ///
    /// @param id a new random number for each vacuum, but not 0
    public List<NodeVacuum> vacuum(long id) {
        return calls.run(new UnaryCall<>(
                ClusterGrpc.getVacuumMethod(),
                Effect.READ,
                VacuumRequest.newBuilder().setId(id).build(),
                wire -> wire.getNodesList().stream().map(ClusterCalls::progress).toList()));
    }

    private static NodeVacuum progress(dev.longboat.proto.v1.NodeVacuum wire) {
        return new NodeVacuum(
                wire.getName(),
                switch (wire.getState()) {
                    case UNKNOWN, UNRECOGNIZED -> NodeVacuum.State.UNKNOWN;
                    case RUNNING -> NodeVacuum.State.RUNNING;
                    case DONE -> NodeVacuum.State.DONE;
                    case FAILED -> NodeVacuum.State.FAILED;
                },
                wire.getBytesLeft(),
                wire.getDetail());
    }

    /// Has every node hash its keys and values at one revision, and compares the hashes. Call it
    /// again with the same id until the result is done. It needs the right `ADMIN` on all keys.
    ///
    /// @param id a new random number for each comparison, but not 0
    public ReplicaComparison compare(long id) {
        return calls.run(new UnaryCall<>(
                ClusterGrpc.getCompareReplicasMethod(),
                Effect.READ,
                CompareReplicasRequest.newBuilder().setId(id).build(),
                wire -> new ReplicaComparison(
                        wire.getDone(),
                        wire.getRevision(),
                        wire.getVerdict(),
                        wire.getNodesList().stream().map(ClusterCalls::compared).toList())));
    }

    private static ReplicaComparison.ComparedNode compared(NodeHash wire) {
        return new ReplicaComparison.ComparedNode(
                wire.getName(),
                switch (wire.getState()) {
                    case NOT_COMPARED, UNRECOGNIZED -> ReplicaComparison.Agreement.NOT_COMPARED;
                    case RUNNING -> ReplicaComparison.Agreement.RUNNING;
                    case AGREES -> ReplicaComparison.Agreement.AGREES;
                    case DIFFERS -> ReplicaComparison.Agreement.DIFFERS;
                },
                wire.hasHash() ? OptionalLong.of(Integer.toUnsignedLong(wire.getHash())) : OptionalLong.empty(),
                wire.getBytesRead(),
                wire.getDetail());
    }

    /// Returns how far the replacement of the cluster's CA has come. It needs the right `ADMIN` on
    /// all keys.
    public CaRotation caRotation() {
        return rotation(RotateCaRequest.newBuilder());
    }

    /// Like [#caRotation()], and also lists the credentials that have changed since this time.
    public CaRotation caRotation(Instant since) {
        return rotation(RotateCaRequest.newBuilder().setSinceMillis(since.toEpochMilli()));
    }

    /// Brings all nodes to the next stage in the replacement of the CA. If the result is not done,
    /// remove the obstacles that it names, and repeat the call.
    ///
    /// @param stage `NONE` cancels, which is possible before `ISSUED`
    /// @param force whether to drop a CA although clients still have certificates of it
    public CaRotation rotateCa(CaRotation.CaStage stage, boolean force) {
        return rotation(RotateCaRequest.newBuilder()
                .setStage(RotationWire.encode(stage))
                .setForce(force));
    }

    /// A step may be sent twice, like a read.
    private CaRotation rotation(RotateCaRequest.Builder request) {
        return calls.run(
                new UnaryCall<>(ClusterGrpc.getRotateCaMethod(), Effect.READ, request.build(), RotationWire::decode));
    }

    private ClusterChanged change(ClusterChange.Builder change) {
        return calls.run(new UnaryCall<>(
                ClusterGrpc.getChangeMethod(),
                Effect.WRITE,
                change.build(),
                wire -> new ClusterChanged(wire.getMessage(), wire.getJoinCommand(), wire.getLeader())));
    }

    static NodeState node(dev.longboat.proto.v1.NodeState wire) {
        return new NodeState(
                wire.getName(),
                wire.getId(),
                wire.getPeerAddress(),
                wire.getClientAddress(),
                switch (wire.getRole()) {
                    case UNKNOWN, UNRECOGNIZED -> NodeState.Role.UNKNOWN;
                    case ALONE -> NodeState.Role.ALONE;
                    case LEADER -> NodeState.Role.LEADER;
                    case FOLLOWER -> NodeState.Role.FOLLOWER;
                    case LEARNER -> NodeState.Role.LEARNER;
                    case FRONT -> NodeState.Role.FRONT;
                    case OUTSIDER -> NodeState.Role.OUTSIDER;
                },
                wire.getVoter(),
                wire.getReady(),
                wire.getTrouble(),
                wire.getTerm(),
                wire.getLeader(),
                wire.getAppliedIndex(),
                wire.getRevision(),
                wire.getLag(),
                wire.getFreeBytes(),
                wire.getServerVersion(),
                wire.getInvitedList());
    }
}
