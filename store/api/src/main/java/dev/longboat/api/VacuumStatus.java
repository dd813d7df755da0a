package dev.longboat.api;

/// How far a vacuum has come, which removes from a store's files what no read can see. Immutable.
///
/// @param bytesLeft about how many bytes of old files are still there
/// @param detail what it does or waits for, or why it has failed, for people
public record VacuumStatus(State state, long bytesLeft, String detail) {
    /// Whether a vacuum has ended, and how.
    public enum State {
        /// It is under way.
        RUNNING,
        /// What no read could see at its beginning is in no file of the store.
        DONE,
        /// Some of that may still be in a file.
        FAILED
    }
}
