package dev.longboat.etcd;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import java.util.function.BooleanSupplier;

/// The responder of a write, whose store has etcd's rules: it counts the permissions that only
/// write. A handler that gets one must call
/// [GuardedStore#requireReading] before it returns previous versions. Safe for concurrent use.
record WritingResponder(Responder responder) implements Responder {

    @Override
    public GuardedStore store() {
        return responder.store().withWriteOnly();
    }

    @Override
    public void answer(Reply reply) {
        responder.answer(reply);
    }

    @Override
    public void answer(Reply reply, Runnable afterwards, BooleanSupplier holdsUpOthers) {
        responder.answer(reply, afterwards, holdsUpOthers);
    }

    @Override
    public void sendPaced(Reply reply, BooleanSupplier holdsUpOthers, BooleanSupplier isInTheWay) {
        responder.sendPaced(reply, holdsUpOthers, isInTheWay);
    }

    @Override
    public void done(Reply reply) {
        responder.done(reply);
    }

    @Override
    public void fail(Failure failure) {
        responder.fail(failure);
    }

    @Override
    public ConnectionBudget connectionBudget() {
        return responder.connectionBudget();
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
