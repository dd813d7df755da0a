package dev.longboat.cli.verbs.options;

import com.google.protobuf.ByteString;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.source.KeySource;
import dev.longboat.etcdproto.internal.copy.CopyRecords;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The records of the live copies at a server or in a backup. Confined to the main thread.
public record SourceRecords(KeySource source) implements CopyRecords {

    @Override
    public List<StoredKey> folder(String name) {
        try (Stream<KeyValue> all = source.range(RangeQuery.prefix(name))) {
            return all.map(StoredKey::listed).toList();
        }
    }

    @Override
    public Optional<StoredKey> at(ByteString key, long revision) {
        HistoryQuery last = new HistoryQuery(WireKeys.key(key), View.NEWEST, revision + 1, 1, false);
        List<KeyEvent> events = source.history(last).events();
        return !events.isEmpty() && events.getFirst() instanceof KeyEvent.Put(KeyValue pair)
                ? Optional.of(StoredKey.listed(pair))
                : Optional.empty();
    }
}
