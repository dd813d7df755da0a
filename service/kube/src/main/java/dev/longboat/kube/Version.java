package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import java.util.function.Function;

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

    /// Returns an event of a key below a prefix.
    ///
    /// @param values gives the bytes of a put
    public static Version of(String prefix, KeyEvent event, Function<KeyValue, byte[]> values) {
        String key = relative(prefix, event.key());
        return switch (event) {
            case KeyEvent.Put(KeyValue pair) -> {
                KeyVersion it = pair.version();
                yield new Version(
                        key, it.revision(), it.createRevision(), it.ordinal(), it.stampMs(), values.apply(pair));
            }
            case KeyEvent.Deleted gone -> delete(key, gone.revision(), gone.ordinal(), gone.stampMs());
        };
    }

    /// Returns a key without its prefix. Bytes that are not UTF-8 are replaced.
    public static String relative(String prefix, Key key) {
        return new String(key.bytes(), UTF_8).substring(prefix.length());
    }

    public boolean isDelete() {
        return createRevision == 0;
    }
}
