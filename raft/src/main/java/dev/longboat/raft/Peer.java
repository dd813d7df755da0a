package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.engine.Replica;
import dev.longboat.engine.Store;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/// A node for as long as it has one store. When a copy takes the place of the store, a new peer
/// begins from its files, exactly as after a restart. Confined to the store-journal thread.
///
/// Lifetime: owns the replica.
final class Peer implements Closeable {
    private final Post post;
    private final Replica replica;
    private final long backlogBytes;
    private final Log log;
    private final Raft raft;
    private final Leading leading;
    private final Following following;
    private final Loans loans;
    private final Barriers barriers;
    private boolean isStarted;
    private boolean closed;

    /// Puts a peer together. It does nothing before its first step.
    Peer(Post post, Replica replica, NodeDirectory directory, NodeOptions options) {
        this.post = post;
        this.replica = replica;
        this.backlogBytes = options.backlogBytes();
        this.log = new Log(replica, post.cluster());
        this.raft = new Raft(post, log, directory, options.messageBytes());
        this.leading = new Leading(post, replica, log, raft);
        this.following = new Following(post, replica, log, raft, directory);
        this.loans = new Loans(post, replica, options.messageBytes());
        this.barriers = new Barriers(post);
    }

    Store store() {
        return replica.store();
    }

    /// The last entry of the log.
    EntryId last() {
        return log.last();
    }

    /// The copy that is ready to take the place of the store.
    Optional<Disk> wholeCopy() {
        return following.copy().filter(Copy::isWhole).map(Copy::disk);
    }

    /// Takes the calls that wait, and does what is due.
    ///
    /// @return how many milliseconds may pass before the next step, unless a call comes
    long step(Inbox inbox) throws IOException {
        if (!isStarted) {
            isStarted = true;
            raft.start();
        }
        for (int left = inbox.count(); left > 0; left--) {
            switch (inbox.take()) {
                case Call.Mail mail -> read(mail.letter().from(), mail.letter().message());
                case Call.Read(var passed) -> barriers.add(passed);
                case Call.Motion motion -> leading.add(motion);
            }
        }
        raft.advance();
        boolean more = leading.step();
        ask();
        barriers.pass(replica);
        following.step();
        loans.step();
        log.shorten(backlogBytes, raft.followers().slowestIndex());
        more |= replica.tend();
        return more ? 0 : raft.millisToNext();
    }

    private void read(NodeId from, Message message) throws IOException {
        switch (message) {
            case Message.Append append -> following.take(from, append);
            case Message.Appended answer -> raft.count(from, answer);
            case Message.Vote vote -> raft.count(from, vote);
            case Message.OfRaft other -> raft.handle(from, other);
            case Message.WantPart wanted -> leading.send(from, wanted);
            case Message.Part part -> following.take(from, part);
            case Message.WantIndex wanted -> leading.confirm(wanted, index -> post.send(from, index));
            case Message.Index index -> barriers.take(index);
            case Message.WantRange wanted -> loans.send(from, wanted);
            case Message.Range range -> following.take(from, range);
        }
    }

    /// Asks the leader on behalf of the reads that wait.
    private void ask() throws IOException {
        Optional<NodeId> leader = raft.leader();
        Optional<Message.WantIndex> question = leader.flatMap(_ -> barriers.nextQuestion());
        if (question.isEmpty()) {
            return;
        }
        if (leader.orElseThrow().equals(post.self())) {
            leading.confirm(question.get(), barriers::take);
        } else {
            post.send(leader.orElseThrow(), question.get());
        }
    }

    NodeStatus status() {
        return new NodeStatus(
                role(),
                raft.term(),
                raft.leader().filter(_ -> !closed),
                log.appliedNote().members(),
                replica.appliedIndex());
    }

    private NodeStatus.Role role() {
        if (closed) {
            return NodeStatus.Role.ENDED;
        }
        if (leading.isOn()) {
            return NodeStatus.Role.LEADING;
        }
        return following.copy().isPresent() ? NodeStatus.Role.COPYING : NodeStatus.Role.FOLLOWING;
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (Replica _ = replica;
                Loans _ = loans;
                Following _ = following) {
            leading.end();
            barriers.refuseAll();
        }
    }
}
