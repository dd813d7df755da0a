package dev.longboat.api;

/// Something that happened to a key, as reported by the key's history. Immutable.
public sealed interface KeyEvent {
    /// The key.
    Key key();

    /// The revision at which it happened.
    long revision();

    /// The key got a value.
    record Put(KeyValue pair) implements KeyEvent {
        @Override
        public Key key() {
            return pair.version().key();
        }

        @Override
        public long revision() {
            return pair.version().revision();
        }
    }

    /// The key was deleted.
    ///
    /// @param ordinal the ordinal of the last version before the delete
    /// @param stampMs the stamp of the delete, in milliseconds since the epoch
    /// @param author who deleted it, if the transaction named somebody; otherwise empty
    record Deleted(Key key, long revision, long ordinal, long stampMs, String author) implements KeyEvent {
        /// Whether its time to live or its lease ran out, and nobody deleted or revoked it.
        public boolean isExpiry() {
            return Lease.isExpiry(author);
        }
    }
}
