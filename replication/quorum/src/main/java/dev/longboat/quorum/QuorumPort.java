package dev.longboat.quorum;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Lease;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.View;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.Snapshot;
import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.LeaseRenewalDriver;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.StorePort;
import dev.longboat.optimistic.Transactor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Connects a [Quorum] with its transactions, maps, locks and queues. Safe for concurrent use.
///
/// @param holder the name of the member
record QuorumPort(Quorum store, MemberStores stores, Transactor transactor, String holder)
        implements StorePort, LeaseRenewalDriver.Lessor {
    @Override
    public Backend backend(long revision) {
        return new Reads(revision);
    }

    @Override
    public boolean outwaitsOutages() {
        return true;
    }

    @Override
    public boolean keepsReplaced() {
        return !(store.store().settings().retention() instanceof Retention.Versions);
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        return LeaseRenewalDriver.grant(this, ttl);
    }

    @Override
    public Lease grant(Duration ttl) {
        return store.grant(ttl);
    }

    @Override
    public CompletableFuture<Optional<Duration>> renew(long lease) {
        try {
            return store.store().core().renewAsync(lease, LeaseRights.ALL);
        } catch (StoreClosedException e) {
            throw stores.shown(e);
        }
    }

    @Override
    public void revoke(long lease) {
        var _ = store.revoke(lease);
    }

    /// Holds nothing of a store: each read after the first names its revision. Confined to one
    /// thread.
    private final class Reads implements Backend {
        private long revision;

        Reads(long revision) {
            this.revision = revision;
        }

        @Override
        public Optional<KeyValue> get(byte[] key) {
            return transactor.outside(() -> stores.call(present -> {
                try (Snapshot snapshot = present.snapshot(View.at(revision))) {
                    revision = snapshot.revision();
                    return snapshot.get(Key.ofStored(key)).map(pair -> stores.lasting(present, pair));
                }
            }));
        }

        @Override
        public Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit) {
            RangeQuery query =
                    new RangeQuery(span.keys(), View.at(revision), limit, reverse, keysOnly, Integer.MAX_VALUE);
            RangeCursor cursor = transactor.outside(() -> store.range(query));
            revision = cursor.revision();
            return cursor.stream();
        }

        @Override
        public long revision() {
            if (revision == 0) {
                revision = transactor.outside(store::revision);
            }
            return revision;
        }
    }
}
