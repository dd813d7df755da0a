package dev.longboat.kube;

/// A put or the delete of a key. Immutable, and so is its array.
///
/// @param key without the prefix of Kubernetes' keys
/// @param createRevision the revision at which the key was created; 0 for a delete
/// @param ordinal how often the key has been put up to here
/// @param value no bytes for a delete, and where values were not asked for
public record Version(String key, long revision, long createRevision, long ordinal, long stampMs, byte[] value) {
    /// Returns the delete of a key.
    public static Version delete(String key, long revision, long ordinal, long stampMs) {
        return new Version(key, revision, 0, ordinal, stampMs, new byte[0]);
    }

    public boolean isDelete() {
        return createRevision == 0;
    }
}
