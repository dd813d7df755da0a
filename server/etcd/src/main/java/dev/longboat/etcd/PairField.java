package dev.longboat.etcd;

import dev.longboat.api.KeyValue;
import dev.longboat.calls.Reply;

/// A field of a response that holds pairs. Immutable.
///
/// @param keysOnly whether their values are left out
record PairField(int number, boolean keysOnly) {
    /// The bytes of a value that are sent.
    long valueBytes(KeyValue pair) {
        return keysOnly ? 0 : pair.value().size();
    }

    /// Returns a pair whose value is read now, so that damage is noticed before anything is sent.
    Reply.Part loaded(KeyValue pair) {
        return new Reply.Nested(number, Reply.of(message(pair)));
    }

    dev.longboat.etcdproto.KeyValue message(KeyValue pair) {
        return keysOnly ? KeyValues.message(pair.version()) : KeyValues.message(pair);
    }

    /// Returns a pair whose value is read while it is sent.
    Reply.Part later(KeyValue pair) {
        return keysOnly ? loaded(pair) : new Reply.Nested(number, KeyValues.readLater(pair));
    }
}
