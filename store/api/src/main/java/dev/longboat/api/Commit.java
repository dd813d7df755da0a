package dev.longboat.api;

import java.util.List;

/// A transaction that is durable and visible, or has become part of a running one. Immutable.
///
/// @param revision the store's revision after the transaction, which is its own if it changed
///     something
/// @param changed whether the transaction took a revision
/// @param succeeded whether its conditions held
/// @param results one result for each operation on the side that was taken
public record Commit(long revision, boolean changed, boolean succeeded, List<OperationResult> results) {
    public Commit {
        results = List.copyOf(results);
    }

    /// Returns the result of a transaction that has become part of a running one.
    public static Commit pending(boolean changed, boolean succeeded, List<OperationResult> results) {
        return new Commit(KeyVersion.PENDING, changed, succeeded, results);
    }

    /// @throws IllegalStateException if the transaction was part of a running one
    @Override
    public long revision() {
        if (revision == KeyVersion.PENDING) {
            throw KeyVersion.uncommitted();
        }
        return revision;
    }

    @Override
    public String toString() {
        return "Commit[revision=" + (revision == KeyVersion.PENDING ? "pending" : revision) + ", changed=" + changed
                + ", succeeded=" + succeeded + ", results=" + results + "]";
    }
}
