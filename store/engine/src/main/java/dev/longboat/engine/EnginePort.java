package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.LeaseRenewalDriver;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.StorePort;
import dev.longboat.optimistic.Transactor;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects a [Store] with its transactions, maps, locks and queues. Safe for concurrent use.
record EnginePort(Store store, Transactor transactor) implements StorePort {
    @Override
    public Backend backend(long revision) {
        return new Pinned(View.at(revision));
    }

    @Override
    public boolean keepsReplaced() {
        return !(store.settings().retention() instanceof Retention.Versions);
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        return LeaseRenewalDriver.grant(new EmbeddedLeases(store), ttl);
    }

    @Override
    public Commit release(Transaction transaction) {
        return new EmbeddedLeases(store).release(transaction);
    }

    /// Reads from a snapshot. Confined to one thread.
    private final class Pinned implements Backend {
        private final View view;
        private @Nullable Snapshot pinned;

        Pinned(View view) {
            this.view = view;
        }

        private Snapshot snapshot() {
            if (pinned == null) {
                pinned = store.snapshotAlone(view);
            }
            return pinned;
        }

        @Override
        public Optional<KeyValue> get(byte[] key) {
            return snapshot().get(Key.ofStored(key));
        }

        @Override
        public Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit) {
            RangeQuery query = new RangeQuery(span.keys(), view, limit, reverse, keysOnly, Integer.MAX_VALUE);
            return new SnapshotCursor(snapshot(), query).stream();
        }

        @Override
        public long revision() {
            return view.isNewest() ? snapshot().revision() : view.revision();
        }

        @Override
        public void release() {
            if (pinned != null) {
                pinned.close();
            }
        }

        /// A snapshot keeps all that it sees.
        @Override
        public boolean isStale(RuntimeException failure) {
            return false;
        }
    }
}
