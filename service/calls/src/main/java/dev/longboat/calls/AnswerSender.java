package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Sends answers that may be very large, and counts their memory. Safe for concurrent use.
///
/// An answer that passes the gate is in memory only once. Its values are read piece by piece into
/// the transport's buffers, which hold them until the caller has taken them.
public final class AnswerSender {
    /// The length above which only one answer of each connection is sent at a time.
    public static final int COMMON_BYTES_MAX = 16 << 20;

    private final CallResources resources;
    private final LargeAnswerGate gate;
    private final int bytesMax;

    /// @param bytesMax the length of the longest answer. The very large answers of all senders
    ///     together take at most twice the longest
    public AnswerSender(CallResources resources, int bytesMax) {
        this.resources = resources;
        this.gate = resources.budget().largeAnswers();
        this.bytesMax = bytesMax;
        gate.widenTo(2L * bytesMax);
    }

    /// An answer that has not been made yet. Immutable.
    ///
    /// @param bytes its approximate length
    /// @param reply makes it when it can leave
    /// @param sent runs when the transport has it, or the request has failed
    /// @param isInTheWay whether it keeps files whose room the store needs; it does not wait long
    ///     then
    private record Answer(long bytes, Supplier<Reply> reply, Runnable sent, BooleanSupplier isInTheWay) {}

    /// The length of the longest answer that is sent.
    public int bytesMax() {
        return bytesMax;
    }

    /// Sends an [Answer]: now if it is of common length, and otherwise when its turn comes. Must be
    /// called on a thread that may wait for the disk.
    public void send(
            Responder responder, long bytes, Supplier<Reply> reply, Runnable sent, BooleanSupplier isInTheWay) {
        if (bytes > Math.min(bytesMax, COMMON_BYTES_MAX)) {
            sendInTurn(responder, new Answer(bytes, reply, sent, isInTheWay));
            return;
        }
        try {
            responder.answer(reply.get());
        } finally {
            sent.run();
        }
    }

    /// Sends an answer when its turn comes, so that it needs no room in the budget of its
    /// connection. Never blocks.
    private void sendInTurn(Responder responder, Answer answer) {
        Consumer<Runnable> passing = left -> onAReader(responder, answer, () -> pass(responder, answer, left));
        boolean waits = false;
        try {
            if (answer.bytes() > bytesMax) {
                responder.fail(tooLarge(answer.bytes(), bytesMax));
            } else if (gate.enter(responder.connectionBudget(), answer.bytes(), passing)) {
                waits = true;
                responder.whenGivenUp(() -> withdraw(responder, answer, passing), answer.isInTheWay());
            } else {
                responder.fail(gate.refusal());
            }
        } finally {
            if (!waits) {
                answer.sent().run();
            }
        }
    }

    /// Ends a wait, because the store needs room or the caller has left. Only in the first case
    /// does anybody hear the failure.
    private void withdraw(Responder responder, Answer answer, Consumer<Runnable> passing) {
        if (gate.withdraw(passing)) {
            Failure why = Failure.of(
                    ErrorReason.OVERLOADED,
                    "the store needs the disk space of the files that this answer kept while it waited");
            onAReader(responder, answer, () -> responder.fail(why));
        }
    }

    /// Runs the last step of an answer that has waited.
    private void onAReader(Responder responder, Answer answer, Runnable step) {
        resources.readers().execute(responder.connectionBudget(), () -> {
            try {
                step.run();
            } finally {
                answer.sent().run();
            }
        });
    }

    private void pass(Responder responder, Answer answer, Runnable left) {
        Reply made;
        try {
            made = answer.reply().get();
            DamagedReads.rehearse(resources.membership(), made);
        } catch (RuntimeException e) {
            left.run();
            responder.fail(Failures.ofRead(e));
            return;
        }
        ConnectionBudget caller = responder.connectionBudget();
        responder.answer(made, left, () -> gate.holdsUpOthers(caller));
    }

    /// Returns the failure of a request whose answer would be too long.
    public static Failure tooLarge(long bytes, int bytesMax) {
        String found = "the answer would have " + bytes + " bytes or more";
        return Failure.tooLong(ErrorReason.ANSWER_TOO_LARGE, found, bytes, bytesMax, ": ask for fewer results");
    }
}
