package dev.longboat.calls;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the bytes that all callers together make the server hold: requests that are arriving or
/// gathered, and answers that have not been taken yet. Each connection has a [ConnectionBudget],
/// and may hold a share of what the others leave free. The last fifth of the budget is a reserve,
/// which is given out only in small shares. So there is room for one more connection, however many
/// take all they can get, and for common values beside some dozen of these.
///
/// Taking bytes never waits, because it is better to refuse a caller immediately. Safe for
/// concurrent use.
///
/// What is counted can take twice as much of the heap, because the garbage collector gives long
/// arrays whole regions; the automatic budget allows for that. Each connection may also hold 64
/// KiB of unsent bytes, one partial frame of HTTP/2 and one record of TLS that are not counted.
public final class ByteBudget {
    /// The budget divided by this is the reserve. It is also what a single connection may hold.
    private static final int FIFTH = 5;

    /// A connection may hold what others leave free beyond the reserve, divided by this.
    private static final int LARGE_SHARES = 4;

    /// With bytes of the reserve, a connection may hold the budget divided by this at most.
    private static final int SMALL_SHARES = 80;

    /// Requests that arrive when there is no room may take, in addition to the budget, its total
    /// divided by this number.
    private static final int REFUSED_SHARE = 8;

    private static final int LARGE_ANSWERS_WAITING_MAX = 64;

    private final long bytesMax;
    private final LargeAnswerGate largeAnswers = new LargeAnswerGate(LARGE_ANSWERS_WAITING_MAX, 0);
    private final AtomicLong bytesHeld = new AtomicLong();
    private final AtomicLong refusedBytesHeld = new AtomicLong();
    private final Set<ConnectionBudget> connectionBudgets = ConcurrentHashMap.newKeySet();

    /// @param bytesMax the most bytes that all connections together may hold, beyond what each has
    ///     of its own
    public ByteBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Opens a budget for a new connection. Close it with the connection.
    public ConnectionBudget open() {
        ConnectionBudget budget = new ConnectionBudget(this);
        connectionBudgets.add(budget);
        return budget;
    }

    /// Counts the answers of all APIs that are too large for the budget of a connection.
    LargeAnswerGate largeAnswers() {
        return largeAnswers;
    }

    void closed(ConnectionBudget budget) {
        connectionBudgets.remove(budget);
    }

    /// Takes bytes for a request that arrives when there is no room and is refused when it is
    /// complete. They are not part of the budget, so they take no room from others.
    boolean tryTakeRefused(long bytes) {
        if (refusedBytesHeld.addAndGet(bytes) <= bytesMax / REFUSED_SHARE) {
            return true;
        }
        refusedBytesHeld.addAndGet(-bytes);
        return false;
    }

    /// Gives back what [#tryTakeRefused] took.
    void giveRefused(long bytes) {
        refusedBytesHeld.addAndGet(-bytes);
    }

    /// The budgets of all open connections.
    public Set<ConnectionBudget> connectionBudgets() {
        return connectionBudgets;
    }

    /// Counts bytes that a connection takes, or gives back if the number is negative.
    void count(long bytes) {
        bytesHeld.addAndGet(bytes);
    }

    /// Returns how many bytes a connection may hold now.
    ///
    /// @param counted the bytes of the budget that it holds already
    long share(long counted) {
        long free = bytesFree() + counted;
        long small = Math.min(bytesMax / SMALL_SHARES, free / FIFTH);
        return Math.max(small, (free - bytesMax / FIFTH) / LARGE_SHARES);
    }

    /// The share of a connection when no other holds anything.
    long shareMax() {
        return bytesMax / FIFTH;
    }

    /// Returns the bytes that are still free. The number is negative if answers had to be sent for
    /// which there was no room.
    long bytesFree() {
        return bytesMax - bytesHeld.get();
    }

    /// Returns all bytes that open connections hold, including their own. Visits every connection.
    public long bytesOfConnections() {
        return connectionBudgets.stream().mapToLong(ConnectionBudget::bytesHeld).sum();
    }

    /// The bytes that connections hold beyond what each has of its own.
    public long bytesHeld() {
        return bytesHeld.get();
    }

    /// The most bytes that connections may hold beyond what each has of its own.
    public long bytesMax() {
        return bytesMax;
    }
}
