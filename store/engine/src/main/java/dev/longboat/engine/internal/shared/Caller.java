package dev.longboat.engine.internal.shared;

import java.util.Optional;

/// Identifies one of several parties that commit to a store and take turns at it. The commits of a
/// caller take effect in the order of its calls. When a caller asks for more than its turn allows,
/// the rest waits behind its earlier requests. A transaction that takes long holds up only the
/// requests of the same caller.
///
/// A program that serves many clients makes one caller for each of them. What is committed without
/// a caller belongs to the calling thread.
///
/// ```java
/// Caller caller = new Caller(); // One for each connection, for example.
/// store.commitAsync(transaction, caller);
/// ```
///
/// A caller holds nothing of a store, so it may be used with any. Immutable.
public final class Caller {
    private final boolean accounted;
    private final Optional<Purse> purse;

    /// Counts the heap that the waiting commits and uploads of a caller take besides their values:
    /// long keys, and compressed copies of values. Its methods are called on any thread and must
    /// not block.
    public interface Purse {
        /// Takes this many bytes, or none if there is no room for them.
        boolean tryTake(long bytes);

        /// Gives back bytes that were taken.
        void give(long bytes);

        /// Returns what a commit fails with if there is no room for its keys.
        RuntimeException refusal();
    }

    /// Makes a new caller, different from all others.
    public Caller() {
        this(false, Optional.empty());
    }

    private Caller(boolean accounted, Optional<Purse> purse) {
        this.accounted = accounted;
        this.purse = purse;
    }

    /// Makes a new caller for a program that itself limits what its callers have under way. The
    /// store then refuses none of the caller's commits and uploads for lack of memory, and they
    /// take no room from others.
    public static Caller accounted() {
        return new Caller(true, Optional.empty());
    }

    /// Like [#accounted()], for a program that counts only what its callers have sent. A commit is
    /// refused if the purse has no room for its long keys. A value is stored as it is if the purse
    /// has no room for a compressed copy.
    public static Caller accounted(Purse purse) {
        return new Caller(true, Optional.of(purse));
    }

    /// Returns the purse that was given to [#accounted(Purse)], if any.
    public Optional<Purse> purse() {
        return purse;
    }

    /// Whether the program itself limits the memory that this caller's requests take.
    public boolean isAccounted() {
        return accounted;
    }
}
