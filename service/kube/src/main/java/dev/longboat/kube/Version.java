package dev.longboat.kube;

/// A put or the delete of a key. Immutable, and so is its array.
///
/// @param key without the prefix of Kubernetes' keys
/// @param createRevision the revision at which the key was created; 0 for a delete
/// @param value no bytes for a delete, and where values were not asked for
public record Version(String key, long revision, long createRevision, long stampMs, byte[] value) {
    /// Returns the delete of a key.
    public static Version delete(String key, long revision, long stampMs) {
        return new Version(key, revision, 0, stampMs, new byte[0]);
    }

    public boolean isDelete() {
        return createRevision == 0;
    }
}
