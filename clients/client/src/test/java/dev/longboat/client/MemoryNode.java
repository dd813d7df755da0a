package dev.longboat.client;

import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.ClusterStatusRequest;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.NodeState;
import io.grpc.Status.Code;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/// Says of a [MemoryServer] and its cluster what a test has told it to say. The cluster has the
/// nodes n1, n2 and n3, which no change really changes. Safe for concurrent use.
public final class MemoryNode extends ClusterGrpc.ClusterImplBase {
    private volatile NodeState state =
            NodeState.newBuilder().setRole(NodeState.Role.ALONE).setReady(true).build();
    private volatile int nodesLost;
    private volatile boolean isFull;
    private volatile List<NodeState> named = List.of();
    private volatile List<String> invited = List.of();

    /// Has a permit for each time that the node was asked how it is.
    final Semaphore questions = new Semaphore(0);

    NodeState state() {
        return state;
    }

    /// Makes this node the leader of a term.
    public void lead(long term) {
        state = NodeState.newBuilder()
                .setName("n2")
                .setLeader("n2")
                .setRole(NodeState.Role.LEADER)
                .setReady(true)
                .setTerm(term)
                .build();
    }

    /// Makes this node a follower that is ready.
    public void follow() {
        state = state.toBuilder()
                .setRole(NodeState.Role.FOLLOWER)
                .setReady(true)
                .build();
    }

    /// Makes this node a follower that knows of no leader.
    public void loseLeader() {
        state = state.toBuilder()
                .setRole(NodeState.Role.FOLLOWER)
                .setReady(false)
                .setTrouble("It knows of no leader.")
                .build();
    }

    /// Makes this node say that its cluster takes the ids of writes.
    void takeWriteIds() {
        state = state.toBuilder().setTakesWriteIds(true).build();
    }

    /// Makes this node say that its disk is slow.
    void slowDown() {
        state = state.toBuilder().setSlowDisk(true).build();
    }

    /// Makes this node not ready, while it keeps its role and its term.
    void hang() {
        state = state.toBuilder().setReady(false).build();
    }

    /// Makes this node a learner that is ready.
    void learn(String id) {
        state = state.toBuilder().setRole(NodeState.Role.LEARNER).setId(id).build();
    }

    /// Makes the status name these nodes, by their ids and addresses, in place of the usual three.
    void name(Map<String, String> addresses) {
        named = addresses.entrySet().stream()
                .map(node -> NodeState.newBuilder()
                        .setId(node.getKey())
                        .setClientAddress(node.getValue())
                        .build())
                .toList();
    }

    /// Makes the status say that the leader has issued tickets for these names.
    public void invite(List<String> names) {
        invited = names;
    }

    /// Makes the status say that the cluster takes no writes.
    public void fill() {
        isFull = true;
    }

    /// Makes the status say that the first `count` nodes do not answer.
    public void lose(int count) {
        nodesLost = count;
    }

    @Override
    public void describe(DescribeNodeRequest request, StreamObserver<NodeState> answers) {
        answers.onNext(state);
        answers.onCompleted();
        questions.release();
    }

    @Override
    public void status(ClusterStatusRequest request, StreamObserver<ClusterStatus> answers) {
        int lost = nodesLost;
        ClusterStatus.Builder status = ClusterStatus.newBuilder()
                .setTerm(4)
                .setAnsweredBy("n3")
                .setLeader(lost < 2 ? "n2" : "")
                .setTakesWrites(lost < 2 && !isFull)
                .setFailuresTolerated(lost == 0 ? 1 : 0);
        switch (lost) {
            case 0 -> status.setHealth(ClusterStatus.Health.HEALTHY).setVerdict("Healthy. One more node may fail.");
            case 1 -> status.setHealth(ClusterStatus.Health.DEGRADED).setVerdict("Degraded. No more nodes may fail.");
            default -> status.setHealth(ClusterStatus.Health.DOWN).setVerdict("Down. There is no leader.");
        }
        for (int number = 1; number <= 3; number++) {
            status.addNodes(member(number, lost));
        }
        status.getNodesBuilder(1).addAllInvited(invited);
        if (!named.isEmpty()) {
            status.clearNodes().addAllNodes(named);
        }
        answers.onNext(status.build());
        answers.onCompleted();
    }

    private static NodeState.Builder member(int number, int lost) {
        NodeState.Builder node = NodeState.newBuilder()
                .setName("n" + number)
                .setId("000000000000000" + number)
                .setPeerAddress("10.0.0." + number + ":7001")
                .setClientAddress("10.0.0." + number + ":50051")
                .setVoter(true);
        if (number <= lost) {
            return node.setTrouble("It does not answer.");
        }
        return node.setRole(number == 2 ? NodeState.Role.LEADER : NodeState.Role.FOLLOWER)
                .setReady(lost < 2)
                .setTrouble(lost < 2 ? "" : "It knows of no leader.")
                .setLeader(lost < 2 ? "n2" : "")
                .setTerm(4)
                .setLag(number == 3 ? 2 : 0)
                .setAppliedIndex(number == 3 ? 118 : 120)
                .setRevision(number == 3 ? 98 : 100)
                .setFreeBytes(1 << 30)
                .setServerVersion("0.1.0");
    }

    @Override
    public void change(ClusterChange change, StreamObserver<ClusterChanged> answers) {
        if (change.hasRemove() && nodesLost > 0) {
            answers.onError(Refusal.of(
                    Code.FAILED_PRECONDITION,
                    ErrorReason.CLUSTER_REFUSED,
                    "without " + change.getRemove() + ", too few voters would answer",
                    Map.of("applied", "no")));
            return;
        }
        ClusterChanged.Builder done = ClusterChanged.newBuilder().setLeader("n2");
        String heir = change.getTransfer().isEmpty() ? "n1" : change.getTransfer();
        switch (change.getChangeCase()) {
            case ADD ->
                done.setMessage(change.getAdd() + " is invited" + (change.getAsLearner() ? " as a learner." : "."))
                        .setJoinCommand("lbserver --join 10.0.0.2:7001 --ticket secret");
            case PROMOTE -> done.setMessage(change.getPromote() + " has a vote.");
            case REMOVE -> done.setMessage(change.getRemove() + " is removed.");
            case TRANSFER, CHANGE_NOT_SET -> done.setMessage(heir + " leads.").setLeader(heir);
        }
        answers.onNext(done.build());
        answers.onCompleted();
    }
}
