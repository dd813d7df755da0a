package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import java.util.Optional;
import java.util.function.Function;

/// What happened to a key, in a document: a version with its value, or a delete. The fields
/// are named as in the JSON of `lbclient`, except that its `author` is `by` here. Immutable.
///
/// @param by who did it; empty if nobody is known
/// @param deleted true for a delete, which has neither a version nor a value
record ShownEvent(
        @JsonUnwrapped KeyName name,
        long revision,
        Optional<Long> createRevision,
        Optional<Long> version,
        long ordinal,
        long stampMs,
        Optional<String> by,
        Optional<Long> lease,
        Optional<Long> valueBytes,
        @JsonUnwrapped ShownValue content,
        Optional<Boolean> deleted) {
    /// Returns an event.
    ///
    /// @param values reads the value
    static ShownEvent of(KeyEvent event, Function<KeyValue, ShownValue> values) {
        return switch (event) {
            case KeyEvent.Put(KeyValue pair) -> of(pair, values);
            case KeyEvent.Deleted gone ->
                new ShownEvent(
                        KeyName.of(gone.key()),
                        gone.revision(),
                        Optional.empty(),
                        Optional.empty(),
                        gone.ordinal(),
                        gone.stampMs(),
                        Json.ifText(gone.author()),
                        Optional.empty(),
                        Optional.empty(),
                        ShownValue.NONE,
                        Optional.of(true));
        };
    }

    /// Returns a version of a key.
    ///
    /// @param values reads the value
    static ShownEvent of(KeyValue pair, Function<KeyValue, ShownValue> values) {
        KeyVersion version = pair.version();
        return new ShownEvent(
                KeyName.of(version.key()),
                version.revision(),
                Optional.of(version.createRevision()),
                Optional.of(version.version()),
                version.ordinal(),
                version.stampMs(),
                Json.ifText(version.author()),
                Json.ifNotZero(version.lease()),
                Optional.of(version.valueBytes()),
                values.apply(pair),
                Optional.empty());
    }
}
