package dev.longboat.proto.internal;

/// What writes at a server have done to its live copies of an etcd. Immutable.
public enum RecordingState {
    /// The server has no live copy.
    NONE,
    /// Only imports have changed the copied keys.
    INTACT,
    /// Somebody else has, so that etcd's changes are no longer recorded.
    ENDED
}
