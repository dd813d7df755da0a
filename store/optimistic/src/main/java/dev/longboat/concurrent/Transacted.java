package dev.longboat.concurrent;

/// The outcome of a [TransactionFunction]. Immutable.
///
/// @param <T> the type of the result
/// @param result what the function has returned
/// @param revision the revision of its changes; 0 if it has changed nothing
public record Transacted<T>(T result, long revision) {
    private static final long PENDING = Long.MIN_VALUE;

    /// Returns the outcome of a function that has become part of a running transaction.
    public static <T> Transacted<T> pending(T result) {
        return new Transacted<>(result, PENDING);
    }

    /// @throws IllegalStateException if the function was part of another transaction
    @Override
    public long revision() {
        if (revision == PENDING) {
            throw new IllegalStateException("an inner transaction has no revision before the outer one commits;"
                    + " use transactAndReport for the outermost one");
        }
        return revision;
    }

    @Override
    public String toString() {
        return "Transacted[result=" + result + ", revision=" + (revision == PENDING ? "pending" : revision) + "]";
    }
}
