package dev.longboat.calls;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.engine.internal.shared.Caller;
import java.util.function.BooleanSupplier;

/// Where the answer to one request goes, or the reason why it failed: once, from any thread. Until
/// then, the bytes of the request are counted in the budget of its connection. From then on, the
/// bytes of the answer are counted until the transport has taken them. Safe for concurrent use.
public interface Responder {
    /// Answers a request that changed nothing. When the connection has no room for the answer, the
    /// request is refused instead.
    void answer(Reply reply);

    /// Answers a request whose work is done. This answer is never refused, even if there is no room
    /// (G7).
    void done(Reply reply);

    /// Sends a large answer whose memory the caller of this method has already accounted for.
    ///
    /// @param afterwards runs once the answer has left, or cannot leave any more
    /// @param holdsUpOthers whether others wait for that memory, so that the answer must be read
    ///     briskly; called on any thread
    void answer(Reply reply, Runnable afterwards, BooleanSupplier holdsUpOthers);

    /// Sends a response of any length in bounded memory, and blocks while the caller reads it.
    ///
    /// @param holdsUpOthers whether others wait for their turn; called on any thread
    /// @param isInTheWay whether it keeps files whose space the store needs; called on any thread
    default void sendPaced(Reply reply, BooleanSupplier holdsUpOthers, BooleanSupplier isInTheWay) {
        answer(reply);
    }

    /// Tells the caller to read a value by a call of its own, if it is too long for a stream that
    /// other calls share.
    ///
    /// @return whether the request has been answered in that way
    default boolean declineIfLong(long valueBytes) {
        return false;
    }

    /// Reports why the request failed.
    void fail(Failure failure);

    /// The budget of the caller's connection. An answer to a request whose work is done leaves out
    /// values that are longer than the room in this budget.
    ConnectionBudget connectionBudget();

    /// The engine's [Caller] for the writes of the caller's connection.
    default Caller caller() {
        return connectionBudget().caller();
    }

    /// The store as the caller may use it.
    GuardedStore store();

    /// How fresh the caller wants the keys that it reads.
    Freshness freshness();

    /// Does work that has waited for this thread, with the rights that the caller has by now. When
    /// the caller gives up, the thread is interrupted.
    ///
    /// @throws java.util.concurrent.CancellationException when the caller has given up before the
    ///     work began, or when the work has noticed it
    void work(Runnable work);

    /// Says how to end a long wait of the request when the caller gives up. No limit of connections
    /// counts him after that, so the request must not stay in memory. Only calls with a single
    /// request may wait long, and only they run the action.
    ///
    /// @param action replaces an earlier one. It must not block, and may run twice or when the wait
    ///     is over
    default void whenGivenUp(Runnable action) {
        whenGivenUp(action, () -> false);
    }

    /// Like [#whenGivenUp(Runnable)], for a wait that keeps files. The [StallTimeout] also gives it
    /// up when the store needs their room, so the action must tell the caller.
    ///
    /// @param isInTheWay whether that is so; called on any thread
    default void whenGivenUp(Runnable action, BooleanSupplier isInTheWay) {}
}
