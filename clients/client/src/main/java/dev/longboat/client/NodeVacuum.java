package dev.longboat.client;

/// How far one node has come with a [ClusterCalls#vacuum]. Immutable.
///
/// @param bytesLeft about how many bytes of old files it still has
/// @param detail what it does or waits for, or why it has failed, for people
public record NodeVacuum(String name, State state, long bytesLeft, String detail) {
    /// Whether the vacuum has ended at a node, and how.
    public enum State {
        /// The node does not answer.
        UNKNOWN,
        /// It is under way.
        RUNNING,
        /// What had been removed before is in none of the node's files.
        DONE,
        /// Some of that may still be in a file.
        FAILED
    }
}
