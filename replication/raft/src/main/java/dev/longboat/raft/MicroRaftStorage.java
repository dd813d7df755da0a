package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;
import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.statemachine.StateMachine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The store and the state machine of MicroRaft. Both are the [RaftLog], and the vote is in the
/// [NodeDirectory]. MicroRaft's snapshots have no content: they only shorten the list of entries in
/// its memory. Confined to the store-journal thread.
final class MicroRaftStorage implements RaftStore, StateMachine, InternalCommitAware {
    private final RaftLog log;
    private final NodeDirectory directory;
    private final FailStop failStop;
    private final FailStop.Work beforeSync;

    /// The message that MicroRaft handles now, if it brings entries.
    private Optional<Received> received = Optional.empty();

    /// Entries of the leader that can be appended as they are.
    ///
    /// @param parts all parts of the last entry, if they are needed
    record Received(Message.AppendEntries append, Optional<ReplicaEntry.Parts> parts) {}

    /// @param beforeSync sends what need not wait for the disk
    MicroRaftStorage(RaftLog log, NodeDirectory directory, FailStop failStop, FailStop.Work beforeSync) {
        this.log = log;
        this.directory = directory;
        this.failStop = failStop;
        this.beforeSync = beforeSync;
    }

    /// Says where the payloads of the next entries are; empty when this node makes them.
    void expect(Optional<Received> next) {
        received = next;
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        failStop.run(() -> promise(state));
    }

    /// Whether the disk has room for this many elections. The ballast is given up if need be.
    boolean mayPromise(int elections) throws IOException {
        log.makeRoomForVote();
        return directory.hasRoom(elections);
    }

    private void promise(RaftTermPersistentState state) throws IOException {
        log.makeRoomForVote();
        directory.promise(
                state.getTerm(), Optional.ofNullable(state.getVotedFor()).map(MicroRaftAdapter::node));
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(entry -> failStop.run(() -> append(entry)));
    }

    private void append(LogEntry entry) throws IOException {
        if (received.orElse(null) instanceof Received(var append, var parts)) {
            int place = Math.toIntExact(entry.getIndex() - append.previous().index() - 1);
            log.append(append.entries().get(place), parts);
        } else if (entry.getOperation() instanceof ReplicaEntry proposed) {
            log.add(proposed);
        } else if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
            log.append(new MembershipEntry(entry.getTerm(), entry.getIndex(), MicroRaftAdapter.members(change)));
        } else {
            log.append(new MembershipEntry(entry.getTerm(), log.lastMembership().since(), log.members()));
        }
        if (!log.last().equals(new EntryId(entry.getTerm(), entry.getIndex()))) {
            throw new IllegalStateException("the journal ends with " + log.last() + ", not with " + entry);
        }
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        failStop.run(() -> log.truncate(directory.file().term(), index - 1));
    }

    /// A change of the members leaves only when it is durable here. Otherwise a node that it
    /// removes might be the only one to have it, and would then neither vote for another nor stand
    /// itself.
    @Override
    public void flush() {
        if (log.lastMembership().since() != log.last().index()) {
            failStop.run(beforeSync);
        }
        failStop.run(log::sync);
    }

    @Override
    public Object runOperation(long index, Object operation) {
        if (operation != MicroRaftAdapter.Token.READ) {
            onInternalCommit(index);
        }
        return operation;
    }

    @Override
    public void onInternalCommit(long index) {
        failStop.run(() -> log.commit(index));
    }

    @Override
    public Object getNewTermOperation() {
        return MicroRaftAdapter.Token.NEW_TERM;
    }

    // The rest asks for what the membership entries and the files of the store hold already.

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {}

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {}

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {}

    @Override
    public void installSnapshot(long index, List<Object> chunks) {}

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {}

    @Override
    public void deleteSnapshotChunks(long index, int count) {}

    @Override
    public void truncateLogEntriesUntil(long index) {}
}
