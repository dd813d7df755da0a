package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.Condition;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.cli.verbs.options.SourceRecords;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Session;
import dev.longboat.client.SessionOptions;
import dev.longboat.etcdproto.internal.copy.CopyStore;
import dev.longboat.etcdproto.internal.copy.EtcdKeys;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// A server as the store of a copy. Safe for concurrent use.
record ServerStore(LongboatClient client) implements CopyStore {
    private static final int SESSION_BYTES_MAX = 2 << 20;

    static Sides sides(Call call, EtcdKeys etcd, byte[] prefix) {
        return new Sides(new TerminalLog(call), etcd, new ServerStore(call.client()), ByteString.copyFrom(prefix));
    }

    static Operation.Put put(ByteString key, ByteString value) {
        return Operation.put(GivenKeys.key(key), Value.wrap(value.toByteArray()));
    }

    @Override
    public Optional<StoredKey> get(ByteString key, long revision) {
        return new ServerSource(client)
                .get(GivenKeys.key(key), View.at(revision))
                .map(SourceRecords::stored);
    }

    /// It reads, because the statistics of a node may lag.
    @Override
    public long firstReadable(ByteString key, long revision) {
        try (RangeCursor read = client.range(RangeQuery.of(KeyRange.only(GivenKeys.key(key)))
                .in(View.at(revision))
                .withoutValues())) {
            read.forEachRemaining(_ -> {});
            return read.revision();
        } catch (LongboatException e) {
            String next = e.details().getOrDefault("resumed", e.details().get("oldest"));
            if (next == null) {
                throw e;
            }
            return Long.parseLong(next);
        }
    }

    @Override
    public Stream<StoredKey> range(ByteString prefix, long revision, boolean withValues) {
        RangeQuery query = RangeQuery.of(KeyRange.prefix(prefix.toByteArray())).in(View.at(revision));
        return client.range(withValues ? query : query.withoutValues()).stream().map(SourceRecords::stored);
    }

    @Override
    public CopyStore.Writer writer() {
        Session session =
                client.session(new SessionOptions(SessionOptions.DEFAULTS.operationsMax(), SESSION_BYTES_MAX));
        return new CopyStore.Writer() {
            @Override
            public CompletableFuture<OptionalLong> commit(List<Expected> conditions, List<Write> writes) {
                Transaction transaction = new Transaction(
                        conditions.stream().map(ServerStore::condition).toList(),
                        writes.stream().map(ServerStore::operation).toList(),
                        List.of());
                return session.commit(transaction)
                        .thenApply(it -> it.succeeded() ? OptionalLong.of(it.revision()) : OptionalLong.empty());
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    private static Condition condition(Expected expected) {
        return switch (expected) {
            case Expected.Revision it ->
                Condition.on(GivenKeys.key(it.key())).revision(Condition.Is.EQUAL, it.revision());
            case Expected.Version it -> Condition.on(GivenKeys.key(it.key())).version(Condition.Is.EQUAL, it.version());
            case Expected.Text it ->
                Condition.on(GivenKeys.key(it.key())).value(Condition.Is.EQUAL, Value.of(it.text()));
        };
    }

    private static Operation operation(Write write) {
        return write.value().isEmpty()
                ? Operation.delete(GivenKeys.key(write.key()))
                : put(write.key(), write.value().get())
                        .living(write.lease() == 0 ? Lifetime.UNLIMITED : Lifetime.ofLease(write.lease()));
    }

    @Override
    public Feed watch(ByteString prefix, long fromRevision) {
        Watch watch = client.watch(WatchQuery.of(KeyRange.prefix(prefix.toByteArray()))
                .from(fromRevision)
                .withPrevious()
                .withoutValues());
        return new Feed(() -> changes(watch.next()), watch::close);
    }

    private static Changes changes(WatchBatch batch) {
        return new Changes(batch.events().stream().map(ServerStore::change).toList(), batch.revision());
    }

    private static Change change(WatchEvent event) {
        boolean hadLease =
                event.previous().filter(it -> it.version().lease() != 0).isPresent();
        return new Change(GivenKeys.wire(event.key()), event.revision(), event instanceof WatchEvent.Put, hadLease);
    }

    @Override
    public long revision() {
        return client.stat().revision();
    }

    @Override
    public long oldestRevision() {
        return client.stat().oldestRevision();
    }

    /// Returns the newest revision by a read, because the statistics of a node may lag.
    long newestRevision(ByteString prefix) {
        try (RangeCursor first = client.range(RangeQuery.of(KeyRange.prefix(prefix.toByteArray()))
                .withoutValues()
                .limit(1))) {
            first.forEachRemaining(_ -> {});
            return first.revision();
        }
    }

    @Override
    public void advanceRevision(long revision) {
        client.advanceRevision(revision);
    }

    @Override
    public void compact(long revision) {
        try {
            client.compact(revision);
        } catch (LongboatException e) {
            if (!e.reason().equals("REVISION_TRIMMED")) {
                throw e;
            }
        }
    }

    @Override
    public boolean skipsVersions() {
        return client.stat().settings().retention().startsWith("newest");
    }

    @Override
    public boolean lacksHistory(RuntimeException failure) {
        return failure instanceof LongboatException e
                && (e.reason().equals("REVISION_TRIMMED") || e.reason().equals("REVISION_LOST"));
    }
}
