package dev.longboat.engine.internal.core;

import dev.longboat.engine.internal.shared.Features;
import dev.longboat.optimistic.Transactor;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Runs a replica, and knows the others. Safe for concurrent use.
public interface ReplicaHost {
    /// Asks for a call of `Replica.tend` and `Replica.propose`, because work waits.
    void wake();

    /// Returns a future that completes when everything that any replica acknowledged before
    /// this call is applied here. If that cannot be told, it fails with a
    /// [NotLeadingException].
    CompletableFuture<?> barrier();

    /// Lets the host tell the others that this node is alive. It is called now and then from
    /// within `Replica.propose`, which may take seconds, and must not change the replica.
    void heartbeat();

    /// How many leases the other replicas have room for.
    default int othersLeasesHeldMax() {
        return Integer.MAX_VALUE;
    }

    /// The features that every replica has announced. A leader begins to use no others.
    default Features announcedByAll() {
        return Features.REQUIRED;
    }

    /// Is told that the opening is about to cut off a damaged end of the log, with an entry
    /// that this replica may have confirmed.
    default void beforeDamagedEndIsCut(String description) throws IOException {}

    /// Is told of each change on the thread that asks for it.
    ///
    /// @param done fails with the reason if the change is refused or its outcome is unknown
    default void noteWrite(CompletableFuture<?> done) {}

    /// Returns what runs the transactions of the store. Stores that take each other's place
    /// share it, so that a thread has one transaction in all of them.
    @SuppressWarnings("exports")
    default Transactor transactor() {
        return new Transactor();
    }

    /// Whether the calling thread is the one that runs the replica, and so must not wait for
    /// it.
    boolean isRunningHere();

    /// Runs work that waits for the replica, on another thread than the one that runs it.
    void runApart(Runnable work);

    /// Returns when a future that the replica completes is done, in whichever way.
    void await(CompletableFuture<?> future);
}
