package dev.longboat.api;

import java.util.List;

/// A transaction that is durable and visible, or has become part of a running one. Immutable.
///
/// @param storeRevision the store's revision after the transaction, at which its reads hold. Watch
///     from the next one. It is that of another write unless this one changed something
/// @param changed whether the transaction took a revision
/// @param succeeded whether its conditions held
/// @param results one result for each operation on the side that was taken
public record Commit(long storeRevision, boolean changed, boolean succeeded, List<OperationResult> results) {
    public Commit {
        results = List.copyOf(results);
    }

    /// Returns the result of a transaction that has become part of a running one.
    public static Commit pending(boolean changed, boolean succeeded, List<OperationResult> results) {
        return new Commit(KeyVersion.PENDING, changed, succeeded, results);
    }

    /// @throws IllegalStateException if the transaction was part of a running one
    @Override
    public long storeRevision() {
        if (storeRevision == KeyVersion.PENDING) {
            throw KeyVersion.uncommitted();
        }
        return storeRevision;
    }

    /// Returns the revision of the transaction's changes, which `undo` takes back.
    ///
    /// @throws IllegalStateException if it has changed nothing, or was part of a running one
    public long revision() {
        long revision = storeRevision();
        if (!changed) {
            throw new IllegalStateException("the transaction has changed nothing, so it has no revision of its own;"
                    + " ask changed() first, or use storeRevision() for the revision that it has read");
        }
        return revision;
    }

    @Override
    public String toString() {
        return "Commit[storeRevision=" + (storeRevision == KeyVersion.PENDING ? "pending" : storeRevision)
                + ", changed=" + changed + ", succeeded=" + succeeded + ", results=" + results + "]";
    }
}
