package dev.longboat.cli.verbs.options;

import com.google.protobuf.ByteString;
import dev.longboat.cli.source.KeySource;
import dev.longboat.client.HistoryQuery;
import dev.longboat.client.Key;
import dev.longboat.client.KeyEvent;
import dev.longboat.client.KeyValue;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.View;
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
                ByteString.copyFrom(it.key().bytes()),
                it.revision(),
                it.createRevision(),
                it.version(),
                it.lease(),
                it.stampMs(),
                it.valueBytes(),
                pair.valueOmitted()
                        ? ByteString.EMPTY
                        : ByteString.copyFrom(pair.value().buffer()));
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
                .history(new HistoryQuery(Key.of(key.toByteArray()), View.NEWEST, revision + 1, 1, false))
                .events()
                .stream()
                .findFirst()
                .flatMap(event ->
                        event instanceof KeyEvent.Put(KeyValue pair) ? Optional.of(stored(pair)) : Optional.empty());
    }
}
