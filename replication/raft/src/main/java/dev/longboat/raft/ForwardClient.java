package dev.longboat.raft;

import dev.longboat.engine.internal.core.Desk;
import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.Errands;
import dev.longboat.engine.internal.shared.Slip;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The follower's side of request forwarding: it carries this node's requests (errands) to a
/// session at the [ForwardServer] of one leader. Items are numbered, and sent again if some were
/// lost. The session takes each of them once and in order, so an errand is never done twice.
/// Confined to the store-journal thread.
///
/// Its *window* limits what is under way: the bytes that the session has not taken, the bytes of
/// the requests that have no answer, and the number of their operations.
///
/// The client is in one of three states, in this order:
/// - It *asks* for a session, and has sent no item.
/// - It is *open*, and sends items.
/// - It is *over*, because the lead has ended, and only waits for the last answers.
///   They come from the session, or from the [ForwardOutcomes] if the leader has died.
final class ForwardClient {
    /// How many operations may lack their answers. The leader keeps those answers, and each may be
    /// fifty times as long as its operation. Renewals are counted apart, against the same limit.
    private static final int AWAITED_MAX = 4096;

    /// The most parts that fit into the window, however short. The leader syncs each of them.
    private static final int PARTS_MAX = 32;

    private final MessageSender sender;
    private final KnownLeader knownLeader;
    private final long windowBytes;
    private final long question;
    private final ForwardOutcomes outcomes;

    /// The items that the session may not have taken yet. The last one has the number `next - 1`.
    private final Deque<ByteBuffer> untaken = new ArrayDeque<>();

    /// The errands whose requests have been sent, by the numbers of those.
    private final SequencedMap<Long, Sent> awaited = new LinkedHashMap<>();

    private final LargeReplyGate gate = new LargeReplyGate();

    /// The number of the session; 0 until the leader has told it.
    private long session;

    private long next;
    private long untakenBytes;
    private long awaitedBytes;
    private int awaitedRenewals;
    private int awaitedOperations;

    /// The errand of which some parts have been sent, and whose request is still to follow.
    private @Nullable Errand begun;

    /// How many parts have been sent for the next request. If this is above 0 while no errand is
    /// begun, that request will not come, and the parts are withdrawn before the next errand.
    private int begunItems;

    /// Whether the lead has ended, so that only answers are awaited.
    private boolean isOver;

    /// Whether the deposed leader has said that it does not know an outcome. To hear that again is
    /// no reason to wait longer.
    private boolean isLeftToTheLog;

    private long heardMillis;
    private long remindedMillis;
    private long repeatedMillis;

    /// The items below this number had been sent at the last look at the time.
    private long overdueBelow;

    /// An errand, and how much of the window it takes.
    private record Sent(Errand errand, int bytes, int operations) {}

    /// Asks for a session.
    ForwardClient(MessageSender sender, KnownLeader knownLeader, RaftLog log, long windowBytes) {
        this.outcomes = new ForwardOutcomes(log, knownLeader.term());
        this.sender = sender;
        this.knownLeader = knownLeader;
        this.windowBytes = windowBytes;
        this.question = sender.draw();
        this.heardMillis = sender.millis();
        this.remindedMillis = heardMillis;
        this.repeatedMillis = heardMillis - MessageSender.HEARTBEAT_MILLIS;
        sender.send(knownLeader.node(), new Message.OpenSession(knownLeader.term(), question));
    }

    /// Whether errands may be sent. None is sent to a session that has gone silent, because its
    /// outcome would most likely become unknown.
    boolean isOpen() {
        return session != 0 && !isOver && silentMillis() < 2 * MessageSender.HEARTBEAT_MILLIS;
    }

    private long silentMillis() {
        return sender.millis() - heardMillis;
    }

    void take(Message.SessionOpened opened) {
        if (opened.question() == question && session == 0) {
            session = opened.session();
            heardMillis = sender.millis();
        }
    }

    /// @param answered is given each errand that has been answered, with its answer
    void take(Message.ForwardReplies answers, BiConsumer<Errand, ByteBuffer> answered) {
        if (answers.session() != session) {
            return;
        }
        if (!isLeftToTheLog) {
            heardMillis = sender.millis();
        }
        while (next - untaken.size() < answers.taken()) {
            untakenBytes -= weigh(untaken.removeFirst());
        }
        for (Message.ForwardReply answer : answers.answers()) {
            if (!answer.bytes().hasRemaining()) {
                putBack(answer.number());
            } else if (answers.isOver() && logWillTell(answer)) {
                isLeftToTheLog = true;
            } else {
                answer(answer.number(), answer.bytes(), answered);
            }
        }
        if (answers.isOver()) {
            isOver = true;
            for (long number = answers.taken(); number < next; number++) {
                putBack(number);
            }
        } else if (answers.hasGap() && sender.millis() - repeatedMillis >= MessageSender.HEARTBEAT_MILLIS) {
            repeatedMillis = sender.millis();
            send(false, List.copyOf(untaken));
        }
    }

    private boolean logWillTell(Message.ForwardReply answer) {
        Sent sent = awaited.get(answer.number());
        return sent != null && sent.errand().getsSlip() && Errand.isInDoubt(answer.bytes());
    }

    /// Learns from the entries that have been applied since the last call.
    ///
    /// @param answered is given each errand that has been done, with its answer
    void readLog(BiConsumer<Errand, ByteBuffer> answered) {
        for (Slip slip : outcomes.news(next)) {
            if (slip.desk() == session) {
                answer(slip.itemNumber(), slip.answer(), answered);
            }
        }
        if (outcomes.isTermOver()) {
            new LinkedHashMap<>(awaited).forEach((number, sent) -> {
                if (outcomes.mayGoAgain(number, sent.errand())) {
                    putBack(number);
                }
            });
        }
    }

    private void answer(long number, ByteBuffer bytes, BiConsumer<Errand, ByteBuffer> answered) {
        forget(number).ifPresent(errand -> {
            outcomes.noteDone(number, errand);
            answered.accept(errand, bytes);
        });
    }

    private void putBack(long number) {
        forget(number).ifPresent(Errand::putBack);
    }

    private Optional<Errand> forget(long number) {
        Sent sent = awaited.remove(number);
        if (sent == null) {
            return Optional.empty();
        }
        awaitedBytes -= sent.bytes();
        awaitedOperations -= sent.operations();
        if (sent.errand().isRenewal()) {
            awaitedRenewals--;
        }
        if (sent.errand().mayAnswerLong()) {
            gate.leave();
        }
        return Optional.of(sent.errand());
    }

    /// Reminds the leader of what is overdue.
    ///
    /// @param now who leads now
    /// @return whether the client is still needed, and there is hope for it
    boolean tend(Optional<KnownLeader> now) {
        isOver |= !now.equals(Optional.of(knownLeader));
        if (sender.millis() - remindedMillis >= MessageSender.HEARTBEAT_MILLIS) {
            remindedMillis = sender.millis();
            if (session == 0) {
                sender.send(knownLeader.node(), new Message.OpenSession(knownLeader.term(), question));
            } else if (oldest() < overdueBelow) {
                send(true, List.of());
            }
            overdueBelow = next;
        }
        if (isOver) { // The log can tell something only after an election, which is worth waiting for.
            return !awaited.isEmpty()
                    && silentMillis()
                            < (outcomes.isTermOver() ? MessageSender.SILENCE_MILLIS : MessageSender.PATIENCE_MILLIS);
        }
        boolean isIdle = session != 0 && oldest() == next && begun == null;
        return silentMillis() < (isIdle ? MessageSender.HEARTBEAT_MILLIS : MessageSender.PATIENCE_MILLIS);
    }

    /// The number of the first item that lacks its receipt or its answer.
    private long oldest() {
        return Math.min(
                next - untaken.size(),
                awaited.isEmpty() ? next : awaited.firstEntry().getKey());
    }

    /// Sends as many items as there is room for. Renewals do not wait for room in the window, or a
    /// lease could end because another caller has filled it.
    void fill(Errands errands) {
        List<ByteBuffer> items = new ArrayList<>();
        while (isOpen() && awaitedRenewals < AWAITED_MAX) {
            Errand renewal = errands.takeRenewal().orElse(null);
            if (renewal == null) {
                break;
            }
            renewal.item(0).ifPresent(item -> items.add(register(renewal, item)));
        }
        while (isOpen() && hasRoom()) {
            if (begun == null && begunItems > 0) {
                begunItems = 0;
                items.add(number(Desk.withdrawal()));
            }
            Errand errand = begun != null ? begun : gate.next(errands).orElse(null);
            if (errand == null) {
                break;
            }
            begun = null;
            errand.item(begunItems).ifPresent(item -> {
                begun = Desk.isRequest(item) ? null : errand;
                begunItems = begun == null ? 0 : begunItems + 1;
                items.add(register(errand, item));
            });
        }
        if (!items.isEmpty()) {
            send(false, items);
        }
    }

    /// Returns how much of the window an item takes until the session has it.
    private long weigh(ByteBuffer item) {
        return Desk.isRequest(item) ? item.remaining() : Math.max(item.remaining(), windowBytes / PARTS_MAX);
    }

    private boolean hasRoom() {
        return Math.max(untakenBytes, awaitedBytes) < windowBytes && awaitedOperations < AWAITED_MAX;
    }

    private ByteBuffer register(Errand errand, ByteBuffer item) {
        if (Desk.isRequest(item)) {
            Sent sent = errand.isRenewal()
                    ? new Sent(errand, 0, 0)
                    : new Sent(errand, item.remaining(), errand.operationCount());
            awaited.put(next, sent);
            awaitedBytes += sent.bytes();
            awaitedOperations += sent.operations();
            if (errand.isRenewal()) {
                awaitedRenewals++;
            }
            if (!errand.getsSlip()) {
                outcomes.noteDone(next, errand);
            }
            if (errand.mayAnswerLong()) {
                gate.enter();
            }
        }
        return number(item);
    }

    /// Gives an item the next number, and keeps it until the session has it.
    private ByteBuffer number(ByteBuffer item) {
        untaken.addLast(item);
        untakenBytes += weigh(item);
        next++;
        return item;
    }

    /// @param items the last ones that have been registered
    private void send(boolean isReminder, List<ByteBuffer> items) {
        sender.send(
                knownLeader.node(),
                new Message.ForwardBatch(
                        session, isReminder, List.copyOf(awaited.keySet()), next - items.size(), items));
    }

    /// Gives up the errands with large values whose requests have left, and puts back those whose
    /// requests have not.
    void dropLargeValues() {
        gate.putBackWaiting();
        if (begun != null) {
            begun.putBack();
            begun = null;
        }
        new LinkedHashMap<>(awaited).forEach((number, sent) -> {
            if (sent.errand().hasLargeValue()) {
                outcomes.noteDone(number, sent.errand());
                forget(number).ifPresent(Errand::giveUp);
            }
        });
    }

    /// Gives up the errands that have no answer. One whose request has not left may wait for
    /// another client.
    void close() {
        gate.leave();
        if (begun != null) {
            begun.putBack();
        }
        for (Sent sent : awaited.values()) {
            sent.errand().giveUp();
        }
    }
}
