package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.Sequence;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.CopyStore;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The server's own store, as that of a copy. Safe for concurrent use.
record EngineStore(Store store) implements CopyStore {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int COPIES_MAX = 20;
    private static final int STATE_BYTES_MAX = 1 << 20;

    static Key key(ByteString wire) {
        return Key.of(wire.toByteArray());
    }

    private static StoredKey stored(KeyValue pair, boolean withValue) {
        KeyVersion it = pair.version();
        return new StoredKey(
                ByteString.copyFrom(it.key().bytes()),
                it.revision(),
                it.createRevision(),
                it.version(),
                it.lease(),
                it.stampMs(),
                it.valueBytes(),
                withValue ? ByteString.copyFrom(pair.value().bytes()) : ByteString.EMPTY);
    }

    /// Returns the prefixes of the copies that this node knows, but no more than a few.
    List<ByteString> localPrefixes() {
        List<ByteString> prefixes = new ArrayList<>();
        try (Snapshot now = store.localSnapshot(View.NEWEST);
                KeyCursor keys = now.keys(KeyRange.prefix(CopyStatus.CHECKPOINTS.toByteArray()), Order.ASCENDING)) {
            while (prefixes.size() < COPIES_MAX && keys.next()) {
                prefixes.add(CopyStatus.prefixOf(
                        ByteString.copyFrom(keys.current().key().bytes())));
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
                            .map(pair -> stored(pair, pair.value().size() <= STATE_BYTES_MAX)),
                    prefix);
        }
    }

    /// The past is read locally, so that a health check waits for no other node.
    @Override
    public Optional<StoredKey> get(ByteString key, long revision) {
        if (revision == 0) {
            return store.get(key(key)).map(pair -> stored(pair, true));
        }
        try (Snapshot then = store.localSnapshot(View.at(revision))) {
            return then.get(key(key)).map(pair -> stored(pair, true));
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
    public Stream<StoredKey> range(ByteString prefix, long revision, boolean withValues) {
        RangeQuery query = RangeQuery.of(KeyRange.prefix(prefix.toByteArray())).in(View.at(revision));
        RangeCursor cursor = store.range(withValues ? query : query.withoutValues());
        return cursor.stream().onClose(cursor::close).map(pair -> stored(pair, withValues));
    }

    @Override
    public CopyStore.Writer writer() {
        Sequence sequence = store.sequence();
        return (conditions, writes) -> sequence.commit(new Transaction(
                        conditions.stream().map(EngineStore::condition).toList(),
                        writes.stream().map(EngineStore::operation).toList(),
                        List.of()))
                .thenApply(it -> it.succeeded() ? OptionalLong.of(it.revision()) : OptionalLong.empty());
    }

    private static Condition condition(Expected expected) {
        return switch (expected) {
            case Expected.Revision it -> Condition.on(key(it.key())).revision(Condition.Is.EQUAL, it.revision());
            case Expected.Version it -> Condition.on(key(it.key())).version(Condition.Is.EQUAL, it.version());
            case Expected.Text it -> Condition.on(key(it.key())).text(Condition.Is.EQUAL, it.text());
        };
    }

    private static Operation operation(Write write) {
        return write.value().isEmpty()
                ? Operation.delete(key(write.key()))
                : new Operation.Put(
                        key(write.key()), NewValue.of(write.value().get().toByteArray()), write.lease());
    }

    @Override
    public Feed watch(ByteString prefix, long fromRevision) {
        StoreWatch watch = store.core()
                .watch(WatchQuery.of(KeyRange.prefix(prefix.toByteArray()))
                        .from(fromRevision)
                        .withPrevious());
        return new Feed(() -> next(watch), watch::close);
    }

    private static Changes next(StoreWatch watch) {
        try (PinnedBatch batch = watch.poll(POLL)) {
            return new Changes(batch.events().stream().map(EngineStore::change).toList(), batch.revision());
        }
    }

    private static Change change(WatchEvent event) {
        boolean hadLease =
                event.previous().filter(it -> it.version().lease() != 0).isPresent();
        return new Change(
                ByteString.copyFrom(event.key().bytes()), event.revision(), event instanceof WatchEvent.Put, hadLease);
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
