package dev.longboat.client;

import dev.longboat.api.Retention;
import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.proto.internal.AdviceGrpc;
import dev.longboat.proto.v1.ChangedCredential;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.ClusterStatusRequest;
import dev.longboat.proto.v1.CompareReplicasRequest;
import dev.longboat.proto.v1.CompareReplicasResponse;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.ListConditionsRequest;
import dev.longboat.proto.v1.ListConditionsResponse;
import dev.longboat.proto.v1.NodeHash;
import dev.longboat.proto.v1.NodeRotation;
import dev.longboat.proto.v1.RetentionOptions;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.RotateCaResponse;
import dev.longboat.proto.v1.RotationStage;
import dev.longboat.proto.v1.SettingsGrpc;
import dev.longboat.proto.v1.ShownCertificate;
import dev.longboat.proto.v1.VacuumRequest;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final String STAGE_PREFIX = "ROTATION_";

    static {
        WriteBackCalls.ACCESSOR.set(cluster -> new FollowedEtcdCalls(cluster.calls));
    }

    private final CallDriver calls;

    ClusterCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns how the node is to which the client's calls go. It needs no rights and no leader.
    public NodeState describe() {
        return node(calls.read(ClusterGrpc.getDescribeMethod(), DescribeNodeRequest.getDefaultInstance()));
    }

    /// Returns how all nodes are, which takes up to a second. It needs the right to read all keys,
    /// but no leader.
    public ClusterStatus status() {
        var wire = calls.read(ClusterGrpc.getStatusMethod(), ClusterStatusRequest.getDefaultInstance());
        return new ClusterStatus(
                WireDecoder.named(wire.getHealth(), ClusterStatus.Health.values(), "the health of a cluster"),
                wire.getVerdict(),
                wire.getFailuresTolerated(),
                wire.getTakesWrites(),
                wire.getLeader(),
                wire.getTerm(),
                WireDecoder.each(wire.getNodesList(), ClusterCalls::node),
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
        return WireDecoder.each(
                calls.read(method, ListConditionsRequest.getDefaultInstance()).getConditionsList(),
                it -> new HealthCondition(
                        it.getName(), it.getCritical(), it.getNode(), it.getMessage(), it.getNextStep()));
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

    /// Returns what the store keeps of its past, as the values of the server's options `retention`,
    /// `retention-for`, `etcd-history` and `deleted-keys`. It needs the right to read all keys.
    public Map<String, String> retention() {
        return configureRetention(Map.of());
    }

    /// Changes the retention of the store. What a shorter one forgets is gone for good. It needs
    /// the right `ADMIN` on all keys.
    ///
    /// @param retention its age is whole seconds
    public void configureRetention(Retention retention) {
        String text = switch (retention) {
            case Retention.All unused -> "all";
            case Retention.Versions(int count) -> "newest-" + count;
            case Retention.Age(Duration age) when age.toNanosPart() == 0 -> age.toSeconds() + "s";
            case Retention.Age(Duration age) -> throw new IllegalArgumentException(age + " is not whole seconds");
        };
        configureRetention(Map.of("retention", text));
    }

    /// Like [#configureRetention(Retention)], for any of the values of [#retention()], such as
    /// `Map.of("retention-for", "session/=1h")`. Returns all values afterwards.
    public Map<String, String> configureRetention(Map<String, String> values) {
        Effect effect = values.isEmpty() ? Effect.READ : Effect.WRITE;
        var request = RetentionOptions.newBuilder().putAllValues(values).build();
        return calls.run(SettingsGrpc.getRetentionMethod(), effect, request).getValuesMap();
    }

    /// Has every node write its files anew, without the values that have been purged, erased or
    /// trimmed, and returns how far each has come. Call it again with the same id until no node is
    /// running. It needs the right `ADMIN` on all keys.
    ///
    /// @param id a new random number for each vacuum, but not 0
    public List<NodeVacuum> vacuum(long id) {
        VacuumRequest request = VacuumRequest.newBuilder().setId(id).build();
        return WireDecoder.each(
                calls.read(ClusterGrpc.getVacuumMethod(), request).getNodesList(), ClusterCalls::progress);
    }

    private static NodeVacuum progress(dev.longboat.proto.v1.NodeVacuum wire) {
        NodeVacuum.State state =
                WireDecoder.named(wire.getState(), NodeVacuum.State.values()).orElse(NodeVacuum.State.UNKNOWN);
        return new NodeVacuum(wire.getName(), state, wire.getBytesLeft(), wire.getDetail());
    }

    /// Has every node hash its keys and values at one revision, and compares the hashes. Call it
    /// again with the same id until the result is done. It needs the right `ADMIN` on all keys.
    ///
    /// @param id a new random number for each comparison, but not 0
    public ReplicaComparison compare(long id) {
        var request = CompareReplicasRequest.newBuilder().setId(id).build();
        CompareReplicasResponse wire = calls.read(ClusterGrpc.getCompareReplicasMethod(), request);
        var nodes = WireDecoder.each(wire.getNodesList(), ClusterCalls::compared);
        return new ReplicaComparison(wire.getDone(), wire.getRevision(), wire.getVerdict(), nodes);
    }

    private static ReplicaComparison.ComparedNode compared(NodeHash wire) {
        return new ReplicaComparison.ComparedNode(
                wire.getName(),
                WireDecoder.named(wire.getState(), ReplicaComparison.Agreement.values())
                        .orElse(ReplicaComparison.Agreement.NOT_COMPARED),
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
        RotationStage wanted = RotationStage.valueOf(STAGE_PREFIX + stage.name());
        return rotation(RotateCaRequest.newBuilder().setStage(wanted).setForce(force));
    }

    /// A step may be sent twice, like a read.
    private CaRotation rotation(RotateCaRequest.Builder request) {
        RotateCaResponse wire = calls.read(ClusterGrpc.getRotateCaMethod(), request.build());
        return new CaRotation(
                wire.getDone(),
                stage(wire.getStage()),
                wire.getFingerprint(),
                wire.getTrustedList(),
                wire.getDroppedList(),
                WireDecoder.each(wire.getNodesList(), ClusterCalls::rotating),
                WireDecoder.each(wire.getCertificatesList(), ClusterCalls::certificate),
                WireDecoder.each(wire.getCredentialsList(), ClusterCalls::credential));
    }

    private static CaRotation.CaStage stage(RotationStage wire) {
        if (wire == RotationStage.UNRECOGNIZED) {
            throw WireDecoder.notUnderstood("the stage of a rotation");
        }
        return CaRotation.CaStage.valueOf(wire.name().substring(STAGE_PREFIX.length()));
    }

    private static CaRotation.RotatingNode rotating(NodeRotation wire) {
        return new CaRotation.RotatingNode(
                wire.getName(),
                wire.hasStage() ? Optional.of(stage(wire.getStage())) : Optional.empty(),
                wire.getObstacle());
    }

    private static CaRotation.AwaitedCertificate certificate(ShownCertificate wire) {
        return new CaRotation.AwaitedCertificate(
                wire.getUser(), wire.getFingerprint(), Instant.ofEpochMilli(wire.getSeenMillis()), wire.getConnected());
    }

    private static CaRotation.RecentCredential credential(ChangedCredential wire) {
        return new CaRotation.RecentCredential(
                wire.getKind(),
                wire.getName(),
                wire.getOwner(),
                wire.getAuthor(),
                Instant.ofEpochMilli(wire.getTimeMillis()));
    }

    private ClusterChanged change(ClusterChange.Builder change) {
        var wire = calls.write(ClusterGrpc.getChangeMethod(), change.build());
        return new ClusterChanged(wire.getMessage(), wire.getJoinCommand(), wire.getLeader());
    }

    static NodeState node(dev.longboat.proto.v1.NodeState wire) {
        return new NodeState(
                wire.getName(),
                wire.getId(),
                wire.getPeerAddress(),
                wire.getClientAddress(),
                WireDecoder.named(wire.getRole(), NodeState.Role.values()).orElse(NodeState.Role.UNKNOWN),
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

    /// How a cluster is, as one of its nodes has found by asking the others. Immutable.
    ///
    /// @param health            whether the store works, and whether all members are ready
    /// @param verdict           the same for people, such as `Healthy. One more node may fail.`
    /// @param failuresTolerated how many more voters may fail without stopping the store
    /// @param takesWrites       whether the leader takes puts, and enough voters can confirm them
    /// @param leader            the name of the leader; empty if there is none
    /// @param term              the newest term
    /// @param nodes             all members, in the order of their names
    /// @param answeredBy        the name of the node that has answered
    public record ClusterStatus(
            Health health,
            String verdict,
            int failuresTolerated,
            boolean takesWrites,
            String leader,
            long term,
            List<NodeState> nodes,
            String answeredBy) {
        /// Copies the nodes.
        public ClusterStatus {
            nodes = List.copyOf(nodes);
        }

        /// How a cluster is, in one word.
        public enum Health {
            /// There is a leader, and all members are ready.
            HEALTHY,
            /// The store works, but a member is not ready.
            DEGRADED,
            /// There is no leader, so nothing can be written or read.
            DOWN
        }
    }

    /// How one node of a cluster is. A caller without any rights learns only `role` and `ready`;
    /// the rest is then empty or 0. Immutable.
    ///
    /// @param name          the name that its operator has given it, such as `n1`
    /// @param id            its id, 16 hexadecimal digits; a node whose disk was wiped has a new
    ///     one
    /// @param peerAddress   where other nodes reach it, as `host:port`
    /// @param clientAddress where clients reach it, as `host:port`
    /// @param role          what it does
    /// @param voter         whether it counts for the majority
    /// @param ready         whether it can serve clients now
    /// @param trouble       why it is not ready, in a sentence; empty if it is.
    ///     [ClusterCalls#status] also says here that a node which is ready has no room for writes
    /// @param term          the newest term of which it has heard
    /// @param leader        the name of the node that it takes for the leader; empty if it knows
    ///     none
    /// @param appliedIndex  the index of the last entry that it has applied
    /// @param revision      the newest revision that it has
    /// @param lag           how many entries it has applied fewer than the leader; only
    ///     [ClusterCalls#status] knows this
    /// @param freeBytes     the bytes that may still be written to its disk; -1 if that is not
    ///     known
    /// @param serverVersion its version, such as `0.1.0`
    /// @param invited       the names for which it has issued tickets that are unused and still
    ///     good; the ten newest at most
    public record NodeState(
            String name,
            String id,
            String peerAddress,
            String clientAddress,
            Role role,
            boolean voter,
            boolean ready,
            String trouble,
            long term,
            String leader,
            long appliedIndex,
            long revision,
            long lag,
            long freeBytes,
            String serverVersion,
            List<String> invited) {
        /// Copies the names.
        public NodeState {
            invited = List.copyOf(invited);
        }

        /// What a node does.
        public enum Role {
            /// It does not answer, or has a role that this client does not know.
            UNKNOWN,
            /// It is a single server.
            ALONE,
            /// It puts all changes in order.
            LEADER,
            /// It has a vote, and takes the entries of the leader.
            FOLLOWER,
            /// It takes the entries of the leader, and has no vote.
            LEARNER,
            /// It is a learner that never gets a vote, and is forgotten after ten silent minutes.
            FRONT,
            /// It is no member: it has not been added yet, or has been removed.
            OUTSIDER
        }
    }

    /// The result of a change of the members or of the leader. Immutable.
    ///
    /// @param message     what has been done, in a sentence
    /// @param joinCommand the command that starts a node that was added, with a ticket that is good
    ///     once; empty after other changes
    /// @param leader      the name of the leader afterwards
    public record ClusterChanged(String message, String joinCommand, String leader) {
        /// Returns the result as text, without the ticket.
        @Override
        public String toString() {
            return message;
        }
    }

    /// Something at a server that needs a person. Immutable.
    ///
    /// @param name     its stable name, such as `space_low`. Later releases add more
    /// @param critical whether calls fail or data is at stake; otherwise it is a warning
    /// @param node     the node that it is about; empty for a single server or a whole cluster
    /// @param message  what is wrong, in English
    /// @param nextStep what to do, in English
    public record HealthCondition(String name, boolean critical, String node, String message, String nextStep) {}

    /// How far one node has come with a [ClusterCalls#vacuum]. Immutable.
    ///
    /// @param bytesLeft about how many bytes of old files it still has
    /// @param detail what it does or waits for, or why it has failed, for people
    public record NodeVacuum(String name, State state, long bytesLeft, String detail) {
        /// Whether the vacuum has ended at a node, and how.
        public enum State {
            /// The node does not answer.
            UNKNOWN,
            /// It is under way.
            RUNNING,
            /// What had been removed before is in none of the node's files.
            DONE,
            /// Some of that may still be in a file.
            FAILED
        }
    }

    /// How far a [ClusterCalls#compare] has come, and what it has found. Immutable.
    ///
    /// @param revision the revision at which the nodes are compared; 0 until it is chosen
    /// @param verdict the outcome for people; empty until it is done
    /// @param nodes all members, in the order of their names
    public record ReplicaComparison(boolean done, long revision, String verdict, List<ComparedNode> nodes) {
        public ReplicaComparison {
            nodes = List.copyOf(nodes);
        }

        /// The part of one node. Immutable.
        ///
        /// @param hash what `HashKV` of the etcd API returns; empty until the node has read all
        ///     keys
        /// @param detail why it is not compared, for people
        public record ComparedNode(
                String name, Agreement agreement, OptionalLong hash, long bytesRead, String detail) {}

        /// How a node compares.
        public enum Agreement {
            /// It has no hash, or too few others have one. This is no difference.
            NOT_COMPARED,
            /// It reads its keys, or waits for the others.
            RUNNING,
            /// It has the hash of a majority of the voters.
            AGREES,
            /// It has another hash than a majority, or the hashes differ and none has a majority.
            DIFFERS
        }

        /// Whether every member was compared, and all have the same data.
        public boolean allAgree() {
            return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.agreement() == Agreement.AGREES);
        }
    }

    /// How far the replacement of a cluster's certificate authority (CA) has come. Immutable.
    ///
    /// @param done whether all nodes have answered, and taken the step if one was asked for
    /// @param stage what all nodes that answer have reached
    /// @param fingerprint that of the newest CA
    /// @param trusted the CAs that the cluster trusts, in the PEM form, the newest first
    /// @param dropped the CAs that it has dropped, in the PEM form
    /// @param nodes all members, in the order of their names
    /// @param certificates those that clients would lose with the CA that is to be dropped
    /// @param credentials what was made or changed since the rotation began, oldest first
    public record CaRotation(
            boolean done,
            CaStage stage,
            String fingerprint,
            List<String> trusted,
            List<String> dropped,
            List<RotatingNode> nodes,
            List<AwaitedCertificate> certificates,
            List<RecentCredential> credentials) {
        /// Copies the lists.
        public CaRotation {
            trusted = List.copyOf(trusted);
            dropped = List.copyOf(dropped);
            nodes = List.copyOf(nodes);
            certificates = List.copyOf(certificates);
            credentials = List.copyOf(credentials);
        }

        /// The stages, in their order.
        public enum CaStage {
            /// No rotation has begun, or it was cancelled.
            NONE,
            /// Tickets are withdrawn, and the nodes need a new cluster secret.
            BEGUN,
            /// Both CAs are trusted, and the nodes show certificates of the old one.
            TRUSTED,
            /// Both CAs are trusted, and the nodes show certificates of the new one.
            ISSUED,
            /// Only the new CA is trusted.
            DROPPED
        }

        /// A member of the cluster. Immutable.
        ///
        /// @param name its name
        /// @param stage empty if it does not tell
        /// @param obstacle why it cannot take the next step, for people; empty if it can
        public record RotatingNode(String name, Optional<CaStage> stage, String obstacle) {}

        /// A certificate that a client has shown. Immutable.
        ///
        /// @param user whom it names
        /// @param fingerprint its fingerprint
        /// @param seen when it was last seen
        /// @param connected whether a gRPC connection with it is open
        public record AwaitedCertificate(String user, String fingerprint, Instant seen, boolean connected) {}

        /// The last change of a user, role or token. Immutable.
        ///
        /// @param kind `user`, `role` or `token`
        /// @param name the id, for a token
        /// @param owner the user of a token; otherwise empty
        /// @param author who has made the change
        /// @param time when it was made
        public record RecentCredential(String kind, String name, String owner, String author, Instant time) {}
    }
}
