package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Session;
import dev.longboat.client.SessionOptions;
import dev.longboat.etcdproto.internal.copy.CopyStore;
import dev.longboat.etcdproto.internal.copy.EtcdKeys;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A server as the store of a copy. Safe for concurrent use.
record ServerStore(LongboatClient store) implements CopyStore {
    private static final int SESSION_BYTES_MAX = 2 << 20;

    static Sides sides(Call call, EtcdKeys etcd, byte[] prefix) {
        return new Sides(new TerminalLog(call), etcd, new ServerStore(call.client()), ByteString.copyFrom(prefix));
    }

    @Override
    public Key key(ByteString wire) {
        return WireKeys.key(wire);
    }

    @Override
    public boolean isAtHand(Value value) {
        return value.isLoaded();
    }

    @Override
    public Optional<StoredKey> get(ByteString key, long revision) {
        return store.get(key(key), View.at(revision)).map(StoredKey::of);
    }

    /// It reads, because the statistics of a node may lag.
    @Override
    public long firstReadable(ByteString key, long revision) {
        try {
            return new ServerSource(store)
                    .revisionOf(RangeQuery.of(KeyRange.only(key(key))).in(View.at(revision)));
        } catch (LongboatException e) {
            String next = e.details().getOrDefault("resumed", e.details().get("oldest"));
            if (next == null) {
                throw e;
            }
            return Long.parseLong(next);
        }
    }

    @Override
    public CopyStore.Writer writer() {
        Session session = store.session(new SessionOptions(SessionOptions.DEFAULTS.operationsMax(), SESSION_BYTES_MAX));
        return new CopyStore.Writer() {
            @Override
            public CompletableFuture<Commit> commit(Transaction transaction) {
                return session.commit(transaction);
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    @Override
    public long revision() {
        return store.stat().revision();
    }

    @Override
    public long oldestRevision() {
        return store.stat().oldestRevision();
    }

    /// Returns the newest revision by a read, because the statistics of a node may lag.
    static long newestRevision(Call call, ByteString prefix) {
        return new ServerSource(call.client())
                .revisionOf(RangeQuery.of(KeyRange.prefix(prefix.toByteArray())).limit(1));
    }

    @Override
    public void advanceRevision(long revision) {
        store.advanceRevision(revision);
    }

    @Override
    public void compact(long revision) {
        try {
            store.compact(revision);
        } catch (LongboatException e) {
            if (!e.reason().equals("REVISION_TRIMMED")) {
                throw e;
            }
        }
    }

    @Override
    public boolean skipsVersions() {
        return store.stat().settings().retention().startsWith("newest");
    }

    @Override
    public boolean lacksHistory(RuntimeException failure) {
        return failure instanceof LongboatException e
                && (e.reason().equals("REVISION_TRIMMED") || e.reason().equals("REVISION_LOST"));
    }
}
