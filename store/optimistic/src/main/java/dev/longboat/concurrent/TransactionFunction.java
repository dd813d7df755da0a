package dev.longboat.concurrent;

import java.util.function.Consumer;

/// The code of a transaction that has a result. Confined to the thread that calls `transact`.
///
/// It is a [Consumer] only so that a lambda which fits both forms of `transact` is not ambiguous.
///
/// @param <T> the type of the result
@FunctionalInterface
@SuppressWarnings("FunctionalInterfaceMethodChanged") // Both methods do the same.
public interface TransactionFunction<T> extends Consumer<TransactionContext> {
    /// Reads and writes through `tx`, and returns the result. It may be called several times.
    T apply(TransactionContext tx);

    @Override
    default void accept(TransactionContext tx) {
        apply(tx);
    }
}
