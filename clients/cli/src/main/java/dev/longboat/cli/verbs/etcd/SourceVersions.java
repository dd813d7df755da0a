package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.source.KeySource;
import dev.longboat.etcdproto.internal.copy.CopyHistory;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The past of a live copy at a server or in a backup, with whole values. Confined to the main
/// thread.
record SourceVersions(KeySource source) implements CopyHistory.Versions {
    @Override
    public Optional<StoredKey> get(ByteString key, long revision) {
        RangeQuery only = RangeQuery.of(KeyRange.only(WireKeys.key(key))).in(View.at(revision));
        try (Stream<KeyValue> found = source.range(only)) {
            return found.toList().stream().findFirst().map(StoredKey::listed);
        }
    }

    @Override
    public Map<ByteString, StoredKey> getAll(List<ByteString> keys, long revision) {
        return source.getAll(keys.stream().map(WireKeys::key).toList(), View.at(revision)).stream()
                .flatMap(pair -> pair.value().isLoaded()
                        ? Stream.of(StoredKey.of(pair))
                        : get(WireKeys.wire(pair.key()), revision).stream())
                .collect(Collectors.toMap(StoredKey::key, it -> it));
    }
}
