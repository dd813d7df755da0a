package dev.longboat.cli.source;

import dev.longboat.client.Key;
import dev.longboat.client.KeyEvent;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.Value;
import dev.longboat.client.View;

/// Converts the client's queries to their twins in the engine, and the engine's results back.
/// Immutable; holds nothing.
final class EngineTypes {
    /// As the longest value to return, this leaves all of them out.
    static final long NO_VALUES = -1;

    private EngineTypes() {}

    static dev.longboat.api.Key key(Key key) {
        return dev.longboat.api.Key.of(key.bytes());
    }

    static dev.longboat.api.KeyRange range(KeyRange keys) {
        return switch (keys) {
            case KeyRange.Prefix(Key prefix) -> dev.longboat.api.KeyRange.prefix(prefix.bytes());
            case KeyRange.Between(Key from, Key to) ->
                to.size() == 0
                        ? dev.longboat.api.KeyRange.from(from.bytes())
                        : dev.longboat.api.KeyRange.between(from.bytes(), to.bytes());
        };
    }

    static dev.longboat.api.View view(View view) {
        var at = dev.longboat.api.View.at(view.revision());
        return switch (view.bound()) {
            case View.Unbounded _ -> at;
            case View.OrdinalMax(long ordinal) -> at.ordinalMax(ordinal);
            case View.StampMax(long stampMs) -> at.stampMax(stampMs);
        };
    }

    static dev.longboat.api.RangeQuery query(RangeQuery query) {
        return new dev.longboat.api.RangeQuery(
                range(query.selector()), view(query.view()), query.limit(), query.reverse(), query.keysOnly());
    }

    static KeyValue pair(dev.longboat.api.KeyValue pair, long valueBytesMax) {
        var it = pair.version();
        KeyVersion version = new KeyVersion(
                Key.of(it.key().bytes()),
                it.revision(),
                it.subRevision(),
                it.createRevision(),
                it.version(),
                it.ordinal(),
                it.stampMs(),
                it.lease(),
                it.author(),
                it.valueBytes());
        boolean isOmitted = it.valueBytes() > valueBytesMax;
        return new KeyValue(
                version, isOmitted ? Value.EMPTY : Value.wrap(pair.value().bytes()), isOmitted);
    }

    static KeyEvent event(dev.longboat.api.KeyEvent event, long valueBytesMax) {
        return switch (event) {
            case dev.longboat.api.KeyEvent.Put put -> new KeyEvent.Put(pair(put.pair(), valueBytesMax));
            case dev.longboat.api.KeyEvent.Deleted gone ->
                new KeyEvent.Deleted(
                        Key.of(gone.key().bytes()), gone.revision(), gone.ordinal(), gone.stampMs(), gone.author());
        };
    }
}
