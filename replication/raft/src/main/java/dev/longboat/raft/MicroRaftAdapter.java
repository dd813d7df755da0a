package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Translates between the types of this module and those of MicroRaft. MicroRaft sees the terms and
/// indexes of entries, and changes of members, but never a payload. Immutable; holds no state.
final class MicroRaftAdapter {
    static final String GROUP = "store";

    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    /// The operations that have no content for MicroRaft.
    enum Token {
        /// An entry that is in the journal, or on its way there.
        ENTRY,
        /// The entry with which this node begins its term.
        NEW_TERM,
        /// A confirmation of the lead, which is no entry.
        READ
    }

    private record Endpoint(long number) implements RaftEndpoint {
        @Override
        public Object getId() {
            return HexFormat.of().toHexDigits(number);
        }
    }

    private MicroRaftAdapter() {}

    static RaftEndpoint endpoint(NodeId node) {
        return new Endpoint(node.number());
    }

    static NodeId node(RaftEndpoint endpoint) {
        return new NodeId(((Endpoint) endpoint).number());
    }

    private static List<RaftEndpoint> endpoints(List<NodeId> nodes) {
        return nodes.stream().map(MicroRaftAdapter::endpoint).toList();
    }

    /// Returns the operation that brings other members. It does not say who has come or gone,
    /// because MicroRaft would end a node that meets its own removal, even if it has been added
    /// again.
    static Object operation(Members members) {
        return MODELS.createUpdateRaftGroupMembersOpBuilder()
                .setMembers(endpoints(members.all()))
                .setVotingMembers(endpoints(members.voters()))
                .setEndpoint(new Endpoint(0))
                .setMode(MembershipChangeMode.ADD_LEARNER)
                .build();
    }

    static Members members(UpdateRaftGroupMembersOp operation) {
        List<NodeId> voters = operation.getVotingMembers().stream()
                .map(MicroRaftAdapter::node)
                .toList();
        Stream<NodeId> all = operation.getMembers().stream().map(MicroRaftAdapter::node);
        return new Members(voters, all.filter(node -> !voters.contains(node)).toList());
    }

    /// Returns the state in which MicroRaft begins. What is applied is its snapshot.
    static RestoredRaftState state(NodeFile file, RaftLog log) {
        MembershipEntry membership = startingMembership(file, log);
        EntryId applied = log.applied();
        return new RestoredRaftState(
                MODELS.createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(endpoint(file.node()))
                        .setVoting(membership.members().voters().contains(file.node()))
                        .build(),
                view(0, membership.members()),
                MODELS.createRaftTermPersistentStateBuilder()
                        .setTerm(file.term())
                        .setVotedFor(file.vote().map(MicroRaftAdapter::endpoint).orElse(null))
                        .build(),
                MODELS.createSnapshotEntryBuilder()
                        .setTerm(applied.term())
                        .setIndex(applied.index())
                        .setSnapshotChunks(List.of())
                        .setGroupMembersView(view(membership.since(), membership.members()))
                        .build(),
                log.after(applied.index()).stream()
                        .map(entry -> entry(EntryId.of(entry), entry.note()))
                        .toList());
    }

    /// An empty log has the founders for its members, and MicroRaft elects an only voter at once.
    /// So a sole founder that has lost its log is shown as the learner of a node that does not
    /// exist.
    private static MembershipEntry startingMembership(NodeFile file, RaftLog log) {
        MembershipEntry applied = log.appliedNote();
        if (!file.isMarked()
                || log.last().index() > 0
                || !applied.members().voters().equals(List.of(file.node()))) {
            return applied;
        }
        NodeId nobody = new NodeId(file.node().number() ^ 2);
        return new MembershipEntry(applied.term(), applied.since(), new Members(List.of(nobody), List.of(file.node())));
    }

    private static RaftGroupMembersView view(long since, Members members) {
        return MODELS.createRaftGroupMembersViewBuilder()
                .setLogIndex(since)
                .setMembers(endpoints(members.all()))
                .setVotingMembers(endpoints(members.voters()))
                .build();
    }

    private static LogEntry entry(EntryId id, Optional<String> text) {
        Object operation = text.map(MembershipEntry::parse)
                .filter(membership -> membership.since() == id.index())
                .map(membership -> operation(membership.members()))
                .orElse(Token.ENTRY);
        return MODELS.createLogEntryBuilder()
                .setTerm(id.term())
                .setIndex(id.index())
                .setOperation(operation)
                .build();
    }

    /// Translates a message for MicroRaft.
    static RaftMessage incoming(NodeId from, Message.RaftRpc message) {
        RaftEndpoint sender = endpoint(from);
        return switch (message) {
            case Message.RequestVote trial
            when trial.isTrial() ->
                MODELS.createPreVoteRequestBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(trial.term())
                        .setLastLogTerm(trial.last().term())
                        .setLastLogIndex(trial.last().index())
                        .build();
            case Message.RequestVote voteRequest ->
                MODELS.createVoteRequestBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(voteRequest.term())
                        .setLastLogTerm(voteRequest.last().term())
                        .setLastLogIndex(voteRequest.last().index())
                        .setSticky(!voteRequest.isInvited())
                        .build();
            case Message.VoteReply trial
            when trial.isTrial() ->
                MODELS.createPreVoteResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(trial.term())
                        .setGranted(trial.isGranted())
                        .build();
            case Message.VoteReply vote ->
                MODELS.createVoteResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(vote.term())
                        .setGranted(vote.isGranted())
                        .build();
            case Message.TimeoutNow(var term, var last) ->
                MODELS.createTriggerLeaderElectionRequestBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm(last.term())
                        .setLastLogIndex(last.index())
                        .build();
            case Message.AppendEntries append -> request(sender, append);
            case Message.AppendReply(var term, var echo, var index, var _) ->
                MODELS.createAppendEntriesSuccessResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogIndex(index)
                        .setQuerySequenceNumber(echo.round())
                        .setFlowControlSequenceNumber(echo.flow())
                        .build();
            case Message.StaleTerm(var term) ->
                MODELS.createAppendEntriesFailureResponseBuilder()
                        .setGroupId(GROUP)
                        .setSender(sender)
                        .setTerm(term)
                        .build();
        };
    }

    private static RaftMessage request(RaftEndpoint sender, Message.AppendEntries append) {
        List<LogEntry> entries = new ArrayList<>();
        long index = append.previous().index();
        for (Message.Entry each : append.entries()) {
            entries.add(entry(new EntryId(each.term(), ++index), ReplicaEntry.noteIn(each.payload())));
        }
        return MODELS.createAppendEntriesRequestBuilder()
                .setGroupId(GROUP)
                .setSender(sender)
                .setTerm(append.term())
                .setPreviousLogTerm(append.previous().term())
                .setPreviousLogIndex(append.previous().index())
                .setCommitIndex(append.committed())
                .setLogEntries(entries)
                .setQuerySequenceNumber(append.echo().round())
                .setFlowControlSequenceNumber(append.echo().flow())
                .build();
    }

    /// Whether a message only tells of a commit or that the leader lives. MicroRaft numbers those
    /// whose answer it waits for, because they bring entries or confirm a read.
    static boolean needsNoAnswer(RaftMessage message) {
        return message instanceof AppendEntriesRequest append && append.getFlowControlSequenceNumber() == 0;
    }

    /// Translates a message of MicroRaft. Where it would send a snapshot, the backlog may still
    /// have the entries. So [FollowerTracker] decides in both cases what is sent.
    static Message.RaftRpc outgoing(NodeId to, RaftMessage message, FollowerTracker followers) throws IOException {
        int term = message.getTerm();
        return switch (message) {
            case PreVoteRequest trial ->
                new Message.RequestVote(
                        term, new EntryId(trial.getLastLogTerm(), trial.getLastLogIndex()), true, false);
            case VoteRequest real ->
                new Message.RequestVote(
                        term, new EntryId(real.getLastLogTerm(), real.getLastLogIndex()), false, !real.isSticky());
            case PreVoteResponse trial -> new Message.VoteReply(term, true, trial.isGranted());
            case VoteResponse real -> new Message.VoteReply(term, false, real.isGranted());
            case TriggerLeaderElectionRequest wish ->
                new Message.TimeoutNow(term, new EntryId(wish.getLastLogTerm(), wish.getLastLogIndex()));
            case AppendEntriesRequest append ->
                followers.append(
                        to,
                        new Message.Echo(append.getQuerySequenceNumber(), append.getFlowControlSequenceNumber()),
                        append.getPreviousLogIndex());
            case InstallSnapshotRequest old ->
                followers.append(
                        to,
                        new Message.Echo(old.getQuerySequenceNumber(), old.getFlowControlSequenceNumber()),
                        old.getSnapshotIndex());
            case AppendEntriesSuccessResponse done ->
                new Message.AppendReply(
                        term,
                        new Message.Echo(done.getQuerySequenceNumber(), done.getFlowControlSequenceNumber()),
                        done.getLastLogIndex(),
                        WriteCapacity.PUTS);
            case AppendEntriesFailureResponse _ -> new Message.StaleTerm(term);
            default -> throw new IllegalStateException("MicroRaft has no reason to send " + message);
        };
    }
}
