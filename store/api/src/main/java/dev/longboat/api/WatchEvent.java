package dev.longboat.api;

import java.util.Optional;
import java.util.function.UnaryOperator;

/// What happened to a key at a revision. Immutable.
public sealed interface WatchEvent {
    /// The revision at which it happened.
    long revision();

    /// The key to which it happened.
    Key key();

    /// The version before the event. It is there only if the watch asked for it, the key existed,
    /// and the version can still be seen.
    Optional<KeyValue> previous();

    /// Returns this event with each [KeyValue] in it replaced.
    default WatchEvent map(UnaryOperator<KeyValue> replacement) {
        Optional<KeyValue> before = previous().map(replacement);
        return switch (this) {
            case Put put -> new Put(put.revision(), replacement.apply(put.now()), before);
            case Deleted end ->
                new Deleted(end.revision(), end.key(), end.ordinal(), end.stampMs(), end.author(), before);
        };
    }

    /// The key got a value.
    ///
    /// @param revision the revision of the event. This is also the revision of the version, unless
    ///     a newer version was erased so that an older one became the newest again
    /// @param now the newest version after the event
    record Put(long revision, KeyValue now, Optional<KeyValue> previous) implements WatchEvent {
        @Override
        public Key key() {
            return now.key();
        }
    }

    /// The key does not exist any more: it was deleted or purged, or its last version was erased.
    ///
    /// @param ordinal the ordinal of the last version
    /// @param stampMs the stamp of the event, in milliseconds since 1970
    /// @param author who ended it, if the transaction named somebody; otherwise empty
    record Deleted(long revision, Key key, long ordinal, long stampMs, String author, Optional<KeyValue> previous)
            implements WatchEvent {
        /// Whether its time to live or its lease ran out, and nobody deleted or revoked it.
        public boolean isExpiry() {
            return Lease.isExpiry(author);
        }
    }
}
