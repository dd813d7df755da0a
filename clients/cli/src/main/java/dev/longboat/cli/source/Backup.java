package dev.longboat.cli.source;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.client.Progress;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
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
    /// 0 then, and [#findRevision] must not be called.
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
        return unread(key, view).orElseThrow().value().open();
    }

    @Override
    default FolderPage folder(FolderQuery query) {
        return BackupFolder.firstPage(this, query);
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
        Optional<KeyValue> found = unread(key, view);
        if (found.isPresent()) {
            found.get().value().writeTo(sink);
        }
        return found.map(KeyValue::version);
    }

    private Optional<KeyValue> unread(Key key, View view) {
        return first(RangeQuery.of(KeyRange.only(key)).in(view).withoutValues());
    }

    /// Returns whether a view has any key in a range.
    default boolean has(KeyRange keys, View view) {
        return first(RangeQuery.of(keys).in(view).withoutValues()).isPresent();
    }

    private Optional<KeyValue> first(RangeQuery query) {
        try (Stream<KeyValue> pairs = range(query.limit(1))) {
            return pairs.findFirst();
        }
    }

    @Override
    void close();
}
