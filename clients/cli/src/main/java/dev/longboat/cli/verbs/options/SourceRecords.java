package dev.longboat.cli.verbs.options;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.KeySource;
import dev.longboat.etcdproto.internal.copy.CopyRecords;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The records of the live copies at a server or in a backup. Confined to the main thread.
public record SourceRecords(KeySource source) implements CopyRecords {
    public static StoredKey stored(KeyValue pair) {
        KeyVersion it = pair.version();
        return new StoredKey(
                GivenKeys.wire(it.key()),
                it.revision(),
                it.createRevision(),
                it.version(),
                it.lease(),
                it.stampMs(),
                it.valueBytes(),
                value(pair));
    }

    /// Returns no bytes for a value that was left out.
    public static ByteString value(KeyValue pair) {
        return pair.value().isLoaded()
                ? UnsafeByteOperations.unsafeWrap(pair.value().bytes())
                : ByteString.EMPTY;
    }

    @Override
    public List<StoredKey> folder(String name) {
        try (Stream<KeyValue> all = source.range(RangeQuery.prefix(name))) {
            return all.map(SourceRecords::stored).toList();
        }
    }

    @Override
    public Optional<StoredKey> at(ByteString key, long revision) {
        return source
                .history(new HistoryQuery(GivenKeys.key(key), View.NEWEST, revision + 1, 1, false))
                .events()
                .stream()
                .findFirst()
                .flatMap(event ->
                        event instanceof KeyEvent.Put(KeyValue pair) ? Optional.of(stored(pair)) : Optional.empty());
    }
}
