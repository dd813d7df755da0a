package dev.longboat.engine.internal.core;

import dev.longboat.api.KeyVersion;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.internal.ValueContent;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.rows.Stored;
import java.io.InputStream;
import java.util.Set;

/// The value of a version that the leader has named in a result. It is looked up in this node's
/// own store when it is read. Immutable.
final class NamedValue implements Value {
    private final OpenStore store;
    private final KeyVersion version;

    NamedValue(OpenStore store, KeyVersion version) {
        this.store = store;
        this.version = version;
    }

    /// Looks the value up now, and keeps it readable even if its version is removed. If this node
    /// does not have the version, reading the value tells why.
    Value kept() {
        try {
            StoredValue value = findHere();
            Set<Integer> segments = value.segments();
            return segments.isEmpty() ? value : value.pinned(store.pins().pinWhileReachable(segments));
        } catch (StoreException _) {
            return this;
        }
    }

    private StoredValue find() {
        store.replicator().awaitRevision(version.revision());
        return findHere();
    }

    private StoredValue findHere() {
        byte[] storedKey = version.key().stored();
        Stored stored = store.values()
                .whereNow(storedKey, version.revision())
                .orElseThrow(() -> RevisionException.removed(version.revision()));
        return new StoredValue(stored, store.values(), storedKey, version.revision());
    }

    @Override
    public long size() {
        return version.valueBytes();
    }

    @Override
    public boolean isLoaded() {
        return false;
    }

    @Override
    public byte[] bytes() {
        return find().bytes();
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        return () -> find().pieces(first).iterator();
    }

    @Override
    public InputStream open() {
        return find().open();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value value && (this == other || ValueContent.same(this, value));
    }

    @Override
    public int hashCode() {
        return ValueContent.hash(this);
    }
}
