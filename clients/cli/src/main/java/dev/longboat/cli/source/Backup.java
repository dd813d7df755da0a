package dev.longboat.cli.source;

import dev.longboat.client.FolderPage;
import dev.longboat.client.FolderQuery;
import dev.longboat.client.Key;
import dev.longboat.client.KeyEvent;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.PrefixHorizon;
import dev.longboat.client.Progress;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.View;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys of a backup, with the revisions, versions and leases that they had. They never change.
/// Reads fail with a [dev.longboat.api.StoreException]. Confined to the main thread.
public interface Backup extends KeySource, AutoCloseable {
    /// Returns the newest revision.
    long revision();

    /// Returns the oldest revision that can be read.
    long oldestRevision();

    /// Returns when the backup was taken. This is empty if it records no times: all its stamps are
    /// 0 then, and [#revisionAt] must not be called.
    Optional<Instant> taken();

    /// Returns the newest event of each key, also a delete, in the order of the keys and without
    /// values. The stream must be closed.
    Stream<KeyEvent> lastEvents(KeyRange keys);

    /// Returns the id of its store, as `stat` shows it; empty for a snapshot of etcd.
    default Optional<String> storeId() {
        return Optional.empty();
    }

    /// Opens the value of a key that the view sees.
    default InputStream openValue(Key key, View view) {
        return new ByteArrayInputStream(get(key, view).orElseThrow().value().bytes());
    }

    @Override
    default FolderPage folder(Key prefix, long revision, int limit, List<PrefixHorizon> skipped) {
        return BackupFolder.firstPage(this, FolderQuery.of(prefix).at(revision).limit(limit), skipped);
    }

    @Override
    default long count(RangeQuery query) {
        try (Stream<KeyValue> keys = range(query.limit(0).withoutValues())) {
            return keys.count();
        }
    }

    @Override
    default Optional<KeyValue> get(Key key, View view) {
        return first(RangeQuery.of(KeyRange.only(key)).in(view));
    }

    @Override
    default Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress)
            throws IOException {
        Optional<KeyValue> found =
                first(RangeQuery.of(KeyRange.only(key)).in(view).withoutValues());
        if (found.isPresent()) {
            try (InputStream value = openValue(key, view)) {
                value.transferTo(sink);
            }
        }
        return found.map(KeyValue::version);
    }

    /// Returns the first pair that a query selects.
    default Optional<KeyValue> first(RangeQuery query) {
        try (Stream<KeyValue> pairs = range(query.limit(1))) {
            return pairs.findFirst();
        }
    }

    @Override
    void close();
}
