package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// The responder of a request that holds more than its own bytes, because room for its results is
/// taken in advance. That room is given back when the request is answered or fails. Safe for
/// concurrent use.
final class ReservedResponder implements Responder {
    private final Responder responder;
    private final AtomicLong held = new AtomicLong();

    ReservedResponder(Responder responder) {
        this.responder = responder;
    }

    /// Takes room for the results, before the request is carried out.
    ///
    /// @throws RefusedException when the connection's budget has no such room
    void reserve(long bytes) {
        if (!connectionBudget().tryTakeOnTop(bytes)) {
            throw new RefusedException(connectionBudget().refusal());
        }
        held.addAndGet(bytes);
    }

    /// Takes what is missing of this much room.
    ///
    /// @return false when the connection's budget has no such room
    boolean tryExtendTo(long bytes) {
        long missing = Math.max(0, bytes - held.get());
        if (!connectionBudget().tryTake(missing)) {
            return false;
        }
        held.addAndGet(missing);
        return true;
    }

    /// Takes what is missing of this much room.
    ///
    /// @throws RefusedException when the connection's budget has no such room
    void extendTo(long bytes) {
        reserve(Math.max(0, bytes - held.get()));
    }

    /// Gives the room back, so that the answer can take it.
    void letGo() {
        connectionBudget().give(held.getAndSet(0));
    }

    @Override
    public void answer(Reply reply) {
        letGo();
        responder.answer(reply);
    }

    @Override
    public void done(Reply reply) {
        letGo();
        responder.done(reply);
    }

    @Override
    public void answer(Reply reply, Runnable afterwards, BooleanSupplier holdsUpOthers) {
        letGo();
        responder.answer(reply, afterwards, holdsUpOthers);
    }

    @Override
    public void fail(Failure failure) {
        letGo();
        responder.fail(failure);
    }

    @Override
    public ConnectionBudget connectionBudget() {
        return responder.connectionBudget();
    }

    @Override
    public GuardedStore store() {
        return responder.store();
    }

    @Override
    public Freshness freshness() {
        return responder.freshness();
    }

    @Override
    public void work(Runnable work) {
        responder.work(work);
    }

    @Override
    public void whenGivenUp(Runnable action, BooleanSupplier isInTheWay) {
        responder.whenGivenUp(action, isInTheWay);
    }
}
