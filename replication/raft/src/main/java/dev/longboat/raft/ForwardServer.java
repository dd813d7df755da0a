package dev.longboat.raft;

import dev.longboat.engine.internal.core.Desk;
import dev.longboat.engine.internal.node.Replica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The leader's side of request forwarding: one session for the [ForwardClient] of each other node.
/// A session outlasts the leadership, so that it can report which requests were not done. Confined
/// to the store-journal thread.
final class ForwardServer {
    private final MessageSender sender;
    private final Replica replica;
    private final LeaderRole leaderRole;
    private final long windowBytes;
    private final Map<NodeId, Session> sessions = new TreeMap<>();

    /// @param windowBytes a session takes no items while it keeps this many bytes of answers
    ForwardServer(MessageSender sender, Replica replica, LeaderRole leaderRole, long windowBytes) {
        this.sender = sender;
        this.replica = replica;
        this.leaderRole = leaderRole;
        this.windowBytes = windowBytes;
    }

    /// Opens a session in place of the node's last one, if this node leads in the term.
    void open(NodeId from, Message.OpenSession wanted) {
        if (!leaderRole.isOnIn(wanted.term())) {
            return;
        }
        Session open = sessions.get(from);
        if (open == null || open.wanted.question() != wanted.question()) {
            Optional.ofNullable(open).ifPresent(last -> last.session.close());
            open = new Session(from, wanted);
            sessions.put(from, open);
        }
        sender.send(from, new Message.SessionOpened(wanted.question(), open.number));
    }

    void take(NodeId from, Message.ForwardBatch items) throws IOException {
        Session open = sessions.get(from);
        if (open != null && open.number == items.session()) {
            open.take(items);
        }
    }

    /// Sends the answers that are new, and closes the sessions that nobody uses any more.
    void step() {
        sessions.values().forEach(Session::answer);
        sessions.values().removeIf(open -> {
            boolean isLeft = open.silentMillis() >= 2 * MessageSender.PATIENCE_MILLIS;
            if (isLeft) {
                open.session.close();
            }
            return isLeft;
        });
    }

    /// Whether all answers have been sent, and no node has asked for one again lately.
    boolean areQuiet() {
        return sessions.values().stream()
                .allMatch(open -> open.underWay == 0 && open.silentMillis() >= MessageSender.HEARTBEAT_MILLIS);
    }

    /// Sends the last answers, and closes all sessions.
    void end() {
        sessions.values().forEach(Session::answer);
        sessions.values().forEach(open -> open.session.close());
    }

    /// Counts the items of a session, and keeps each answer until its node has it.
    private final class Session {
        private final NodeId from;
        private final Message.OpenSession wanted;
        private final long number = sender.draw();
        private final Desk session = replica.openDesk(number);

        /// The answers that have not been sent yet. Any thread may add one.
        private final Queue<Message.ForwardReply> fresh = new ConcurrentLinkedQueue<>();

        private final List<Message.ForwardReply> kept = new ArrayList<>();

        /// Whether the lead has ended, or a request was not done. No later one may be done then,
        /// because it would overtake that one.
        private volatile boolean isOver;

        private long taken;
        private int underWay;
        private long heardMillis = sender.millis();

        /// What the next message must tell besides new answers.
        private boolean owesReceipt;

        private boolean owesAll;
        private boolean hasGap;

        /// Until when a long answer may still be on its way, so that none is sent again.
        private long travelsUntil = Long.MIN_VALUE;

        Session(NodeId from, Message.OpenSession wanted) {
            this.from = from;
            this.wanted = wanted;
        }

        long silentMillis() {
            return sender.millis() - heardMillis;
        }

        void take(Message.ForwardBatch envelope) throws IOException {
            heardMillis = sender.millis();
            kept.removeIf(answer -> answer.number() < envelope.first()
                    && Collections.binarySearch(envelope.awaited(), answer.number()) < 0);
            owesAll |= envelope.isReminder();
            owesReceipt |= !isOpen();
            hasGap |= envelope.first() > taken;
            if (envelope.first() > taken || bytes(kept) >= windowBytes) {
                return;
            }
            for (long end = envelope.first() + envelope.items().size(); taken < end && isOpen(); taken++) {
                take(taken, envelope.items().get((int) (taken - envelope.first())));
            }
        }

        private static long bytes(List<Message.ForwardReply> answers) {
            return answers.stream().mapToLong(each -> each.bytes().remaining()).sum();
        }

        private boolean isOpen() {
            if (!isOver && !leaderRole.isOnIn(wanted.term())) {
                isOver = true;
                owesReceipt = true;
            }
            return !isOver;
        }

        private void take(long itemNumber, ByteBuffer item) throws IOException {
            if (Desk.isRequest(item)) {
                underWay++;
                var _ = session.takeRequest(itemNumber, item)
                        .thenAccept(answer -> add(new Message.ForwardReply(itemNumber, answer)));
            } else {
                owesReceipt = true;
                session.takePart(item);
            }
        }

        private void add(Message.ForwardReply answer) {
            if (!answer.bytes().hasRemaining()) {
                isOver = true;
            }
            fresh.add(answer);
            replica.wake();
        }

        void answer() {
            int old = kept.size();
            for (Message.ForwardReply answer = fresh.poll(); answer != null; answer = fresh.poll()) {
                kept.add(answer);
                underWay--;
            }
            boolean isOpen = isOpen();
            if (kept.size() > old || owesReceipt || owesAll || hasGap) {
                boolean repeats = owesAll && sender.millis() >= travelsUntil;
                List<Message.ForwardReply> told = kept.subList(repeats ? 0 : old, kept.size());
                long travelMillis = Math.min(
                        bytes(told) / windowBytes * MessageSender.HEARTBEAT_MILLIS, MessageSender.SILENCE_MILLIS);
                travelsUntil = Math.max(travelsUntil, sender.millis() + travelMillis);
                sender.send(
                        from, new Message.ForwardReplies(number, taken, !isOpen, hasGap, replica.appliedIndex(), told));
                owesReceipt = false;
                owesAll = false;
                hasGap = false;
            }
        }
    }
}
