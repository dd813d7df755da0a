package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Passes on how a request has ended. Safe for concurrent use.
///
/// @param ended takes the outcome, on whichever thread has it
record ForwardingResponder(GuardedStore store, ConnectionBudget connectionBudget, Consumer<Outcome> ended)
        implements Responder {
    /// The end of a request.
    sealed interface Outcome {}

    /// An answer, which cannot be refused if its work is done.
    record Answered(Reply reply, boolean isDone) implements Outcome {}

    /// A failure.
    record Failed(Failure failure) implements Outcome {}

    @Override
    public void answer(Reply reply) {
        ended.accept(new Answered(reply, false));
    }

    @Override
    public void answer(Reply reply, Runnable afterwards, BooleanSupplier holdsUpOthers) {
        answer(reply);
        afterwards.run();
    }

    @Override
    public void done(Reply reply) {
        ended.accept(new Answered(reply, true));
    }

    @Override
    public void fail(Failure failure) {
        ended.accept(new Failed(failure));
    }

    @Override
    public Freshness freshness() {
        return Freshness.NEWEST;
    }

    @Override
    public void work(Runnable work) {
        work.run();
    }
}
