package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.CopyStore;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The server's own store, as that of a copy. Safe for concurrent use.
record EngineStore(Store store) implements CopyStore {
    private static final int COPIES_MAX = 20;
    private static final int STATE_BYTES_MAX = 1 << 20;

    /// Returns the prefixes of the copies that this node knows, but no more than a few.
    List<ByteString> localPrefixes() {
        List<ByteString> prefixes = new ArrayList<>();
        try (Snapshot now = store.localSnapshot(View.NEWEST);
                KeyCursor keys = now.keys(KeyRange.prefix(CopyStatus.CHECKPOINTS.toByteArray()), Order.ASCENDING)) {
            while (prefixes.size() < COPIES_MAX && keys.next()) {
                prefixes.add(CopyStatus.prefixOf(WireKeys.wire(keys.current().key())));
            }
        }
        return prefixes;
    }

    /// Whether the copy of a prefix has keys of another one, and was written after it.
    boolean hasTakenOver(ByteString prefix, ByteString other) {
        return !prefix.equals(other)
                && (prefix.startsWith(other) || other.startsWith(prefix))
                && writtenAt(prefix) > writtenAt(other);
    }

    private long writtenAt(ByteString prefix) {
        return localStatus(prefix).stored().map(StoredKey::revision).orElse(0L);
    }

    /// Whether this node has one of some keys within any of some ranges.
    boolean hasLocalKey(KeyRange keys, List<KeyRange> ranges) {
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            for (KeyRange range : ranges) {
                try (KeyCursor first = now.keys(keys.startingAt(range.first()), Order.ASCENDING)) {
                    if (first.next() && range.contains(first.current().key())) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    /// Returns the state of a copy as far as this node knows it, and waits for no other.
    CopyStatus localStatus(ByteString prefix) {
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return CopyStatus.read(
                    key -> now.get(key(key))
                            .map(pair -> StoredKey.of(pair, pair.value().size() <= STATE_BYTES_MAX)),
                    prefix);
        }
    }

    /// Refuses a key that no store can have.
    @Override
    public Key key(ByteString wire) {
        return Key.of(wire.toByteArray());
    }

    @Override
    public boolean isAtHand(Value value) {
        return true;
    }

    /// The past is read locally, so that a health check waits for no other node.
    @Override
    public Optional<StoredKey> get(ByteString key, long revision) {
        if (revision == 0) {
            return store.get(key(key)).map(StoredKey::of);
        }
        try (Snapshot then = store.localSnapshot(View.at(revision))) {
            return then.get(key(key)).map(StoredKey::of);
        }
    }

    @Override
    public long firstReadable(ByteString key, long revision) {
        try (Snapshot then = store.localSnapshot(View.at(revision))) {
            return then.revision();
        } catch (RevisionException e) {
            return e.limit();
        }
    }

    @Override
    public CopyStore.Writer writer() {
        return store.sequence()::commit;
    }

    @Override
    public long revision() {
        return store.revision();
    }

    @Override
    public long oldestRevision() {
        return store.oldestRevision();
    }

    @Override
    public void advanceRevision(long revision) {
        store.advanceRevision(revision);
    }

    @Override
    public void compact(long revision) {
        try {
            Sides.await(store.core().compactAsync(revision, new Caller()));
        } catch (RevisionException e) {
            if (e.reason() != RevisionException.Reason.TRIMMED) {
                throw e;
            }
        }
    }

    @Override
    public boolean skipsVersions() {
        return store.settings().retention() instanceof Retention.Versions;
    }

    @Override
    public boolean lacksHistory(RuntimeException failure) {
        return failure instanceof RevisionException e
                && (e.reason() == RevisionException.Reason.TRIMMED || e.reason() == RevisionException.Reason.LOST);
    }
}
