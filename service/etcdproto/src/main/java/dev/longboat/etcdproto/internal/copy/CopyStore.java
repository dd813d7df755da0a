package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.TypedStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// The store that holds a copy, with what the copy needs beyond a [TypedStore]: commits in order,
/// and the administration of revisions. It is a server as its client sees it, or the engine, and
/// failures are those of the one or the other. Safe for concurrent use.
public interface CopyStore {
    /// A put, or a delete if it has no value. Immutable.
    record Write(ByteString key, Optional<ByteString> value, long lease) {
        static Write put(ByteString key, String text) {
            return new Write(key, Optional.of(ByteString.copyFromUtf8(text)), 0);
        }

        static Write delete(ByteString key) {
            return new Write(key, Optional.empty(), 0);
        }

        private Operation on(Key target) {
            return value.isEmpty()
                    ? Operation.delete(target)
                    : new Operation.Put(target, NewValue.of(value.get().toByteArray()), lease);
        }
    }

    /// Commits transactions in the order of the calls. Confined to one thread.
    interface Writer extends AutoCloseable {
        CompletableFuture<Commit> commit(Transaction transaction);

        @Override
        default void close() {}
    }

    TypedStore store();

    /// Returns a key of etcd as one of this store.
    Key key(ByteString wire);

    default Transaction transaction(List<Condition> conditions, List<Write> writes) {
        return new Transaction(
                conditions, writes.stream().map(it -> it.on(key(it.key()))).toList(), List.of());
    }

    default Optional<StoredKey> get(ByteString key) {
        return get(key, 0);
    }

    /// Returns a key at a revision, or 0 for the newest.
    Optional<StoredKey> get(ByteString key, long revision);

    /// Returns the first revision from this one on that is neither trimmed nor lost; for 0, the
    /// newest.
    ///
    /// @param key one that the caller may read
    long firstReadable(ByteString key, long revision);

    /// Returns the keys with a prefix at a revision, or 0 for the newest. It must be closed.
    default Stream<StoredKey> range(ByteString prefix, long revision, boolean withValues) {
        RangeQuery query = RangeQuery.of(KeyRange.prefix(prefix.toByteArray())).in(View.at(revision));
        return store().range(withValues ? query : query.withoutValues()).stream()
                .map(pair -> StoredKey.of(pair, withValues && isAtHand(pair.value())));
    }

    /// Whether a listed value can be read without another request.
    boolean isAtHand(Value value);

    Writer writer();

    /// Watches a prefix after a revision. The events have their previous versions, and no values.
    /// A trim of the checkpoint's old versions must not end a copy.
    default Watch watch(ByteString prefix, long after) {
        return store().watch(WatchQuery.of(KeyRange.prefix(prefix.toByteArray()))
                .from(after + 1)
                .withPrevious()
                .withoutValues()
                .skippingForgotten());
    }

    /// Returns a recent revision.
    long revision();

    /// Returns the oldest revision that can be read.
    long oldestRevision();

    void advanceRevision(long revision);

    /// Marks the revisions before this one as compacted, unless they are already.
    void compact(long revision);

    /// Whether it keeps only so many versions of a key, so that a watch may skip some.
    boolean skipsVersions();

    /// Whether a failure says that the store no longer has the revisions that were asked for.
    boolean lacksHistory(RuntimeException failure);
}
