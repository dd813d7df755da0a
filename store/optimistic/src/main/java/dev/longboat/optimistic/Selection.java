package dev.longboat.optimistic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Sweep;
import dev.longboat.api.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// The stored keys that a map shows. A selection of the present is read through the transaction of
/// the calling thread, if that has one. Immutable.
///
/// @param revision the moment; 0 for the present
/// @param isBlank whether a key without bytes has chosen the beginning of the span
record Selection(StorePort port, Span span, boolean reverse, long revision, boolean isBlank) {
    private static final Span NO_KEYS = new Span(new byte[1], new byte[1]);

    private static final int LOOK_UPS_MAX = 1000;

    Selection(StorePort port, Span span) {
        this(port, span, false, 0, false);
    }

    /// @param byEmptyKey whether a key without bytes has chosen the beginning
    Selection within(Span narrower, boolean byEmptyKey) {
        boolean beginsAlike = Arrays.equals(narrower.from(), span.from());
        return new Selection(port, narrower, reverse, revision, byEmptyKey || (isBlank && beginsAlike));
    }

    /// Returns the keys that follow one in the order of this selection.
    Selection beyond(byte[] key) {
        return within(span.beyond(key, reverse), false);
    }

    Selection reversed() {
        return new Selection(port, span, !reverse, revision, isBlank);
    }

    Selection at(long moment) {
        return new Selection(port, span, reverse, moment, isBlank);
    }

    /// Returns the keys for a query. A span without keys may end before it begins.
    KeyRange keys() {
        return (span.isEmpty() ? new Span(span.from(), span.from()) : span).keys();
    }

    /// Returns the revision that it shows now.
    long shownRevision() {
        return revision == 0 ? port.store().revision() : revision;
    }

    /// Returns this selection at the revision that it shows now. The read needs no other right.
    Selection pinned() {
        if (revision == 0) {
            port.transactor().refuseInTransaction("a snapshot of the newest keys");
        }
        return port.at(revision, backend -> {
            backend.get(span.from());
            return at(backend.revision());
        });
    }

    private @Nullable Attempt attempt() {
        return revision == 0 ? port.transactor().current() : null;
    }

    boolean isInTransaction() {
        return attempt() != null;
    }

    /// Returns the way to change a key by itself; null if the change belongs to the calling
    /// thread's transaction, or the key is not selected.
    @Nullable
    DirectWrite direct(byte[] key) {
        requireWritable();
        return isInTransaction() || !span.contains(key) ? null : new DirectWrite(port, Key.ofStored(key));
    }

    /// Looks up the keys of some items, many at a time, for as long as the visitor returns true.
    ///
    /// @return whether it always has
    <T> boolean lookUp(
            Iterator<? extends T> items, Function<T, byte[]> keyOf, BiPredicate<T, Optional<KeyValue>> visitor) {
        Attempt attempt = attempt();
        while (items.hasNext()) {
            List<T> batch = new ArrayList<>();
            List<byte[]> keys = new ArrayList<>();
            while (items.hasNext() && batch.size() < LOOK_UPS_MAX) {
                T item = items.next();
                byte[] key = keyOf.apply(item);
                if (span.contains(key)) {
                    batch.add(item);
                    keys.add(key);
                } else if (!visitor.test(item, Optional.empty())) {
                    return false;
                }
            }
            if (!(attempt == null ? visit(batch, keys, visitor) : visitIn(attempt, batch, keys, visitor))) {
                return false;
            }
        }
        return true;
    }

    /// The backend stays open meanwhile, because values may still be on disk.
    private <T> boolean visit(List<T> items, List<byte[]> keys, BiPredicate<T, Optional<KeyValue>> visitor) {
        return port.at(revision, backend -> {
            List<Optional<KeyValue>> found = read(span, () -> backend.getAll(keys));
            return IntStream.range(0, keys.size()).allMatch(i -> visitor.test(items.get(i), found.get(i)));
        });
    }

    private static <T> boolean visitIn(
            Attempt attempt, List<T> items, List<byte[]> keys, BiPredicate<T, Optional<KeyValue>> visitor) {
        List<Optional<KeyValue>> found = attempt.read(() -> attempt.backend().getAll(keys));
        return IntStream.range(0, keys.size()).allMatch(i -> {
            attempt.assume(keys.get(i), found.get(i));
            return visitor.test(items.get(i), attempt.get(keys.get(i)));
        });
    }

    byte @Nullable [] get(byte[] key) {
        if (!span.contains(key)) {
            return null;
        }
        Attempt attempt = attempt();
        if (attempt != null) {
            return attempt.get(key).map(pair -> pair.value().bytes()).orElse(null);
        }
        return port.transactor().shared() == null
                ? port.get(key, revision)
                : read(Span.only(key), () -> Optional.ofNullable(port.get(key, revision)))
                        .orElse(null);
    }

    /// Runs a read of some keys outside a transaction. Changes of other keys may go on waiting for
    /// their shared commit.
    private <T> T read(Span keys, Supplier<T> reading) {
        SharedCommits commits = port.transactor().shared();
        return commits == null ? reading.get() : commits.read(revision == 0 ? keys : NO_KEYS, reading);
    }

    long count() {
        Attempt attempt = attempt();
        if (attempt != null) {
            return attempt.count(span);
        }
        return span.isEmpty()
                ? 0
                : read(span, () -> port.store().count(RangeQuery.of(span.keys()).in(View.at(revision))));
    }

    void requireWritable() {
        if (revision != 0) {
            throw new UnsupportedOperationException("the map as of revision " + revision + " cannot be changed");
        }
    }

    /// Makes a change in the transaction of the calling thread, or else in a new one.
    <T> T change(Function<Attempt, T> function) {
        requireWritable();
        return port.transact(function);
    }

    /// Like [#change], for a function that cannot fail once it has written, and so needs no
    /// savepoint in the caller's transaction.
    <T> T changeAtOnce(Function<Attempt, T> function) {
        Attempt attempt = attempt();
        return attempt == null ? change(function) : function.apply(attempt);
    }

    void write(List<? extends Write> writes) {
        changeAtOnce(attempt -> {
            writes.forEach(attempt::write);
            return true;
        });
    }

    void clear() {
        requireWritable();
        if (isBlank) {
            throw new IllegalArgumentException(
                    "the key of startingWith, from or after is empty, so nothing was cleared;"
                            + " if you mean all entries, leave that call out");
        }
        Attempt attempt = attempt();
        if (attempt != null) {
            attempt.deleteAll(span);
        } else if (!span.isEmpty()) {
            port.store().sweep(span.keys(), new Sweep.Delete());
        }
    }

    /// A stored key with its value, which is empty if only keys are read.
    ///
    /// @param version null if it is not known
    record Row(byte[] key, byte[] value, @Nullable KeyVersion version) {
        private static final byte[] NO_VALUE = {};

        Row(byte[] key, byte[] value) {
            this(key, value, null);
        }

        static Row of(KeyValue pair, boolean keysOnly) {
            KeyVersion version = pair.version();
            return new Row(
                    version.key().stored(),
                    keysOnly ? NO_VALUE : pair.value().bytes(),
                    version.isPending() ? null : version);
        }

        /// Returns that of the key; 0 if it is not known.
        long revision() {
            return version == null ? 0 : version.revision();
        }
    }

    Stream<Row> stream() {
        Iterable<Row> all = () -> rows(false, Long.MAX_VALUE);
        return StreamSupport.stream(all.spliterator(), false);
    }

    /// Returns the first rows, all of one revision.
    List<Row> first(int limit) {
        Attempt attempt = attempt();
        if (limit == 0) {
            return List.of();
        } else if (attempt != null) {
            return attempt.range(span, reverse, false, limit)
                    .map(pair -> Row.of(pair, false))
                    .toList();
        }
        return read(
                span,
                () -> port.at(revision, backend -> {
                    Pager pager = new Pager(span, reverse, false);
                    List<Row> rows = new ArrayList<>();
                    while (pager.hasMore() && rows.size() < limit) {
                        rows.addAll(pager.next(backend, limit - rows.size(), 0, pair -> Row.of(pair, false)));
                    }
                    return rows;
                }));
    }

    /// Returns the time that a key has left.
    Optional<Duration> ttl(byte[] key) {
        Attempt attempt = attempt();
        if (!span.contains(key)) {
            return Optional.empty();
        } else if (attempt != null
                && attempt.buffered(Span.only(key)).get(key) instanceof Write.Put own
                && own.ttlMillis() != 0) {
            return Optional.of(Duration.ofMillis(own.ttlMillis()));
        }
        return port.askLease(Key.ofStored(key), revision, port.store()::lease).map(LeaseStatus::remaining);
    }

    /// @param wanted the most rows that the caller will take
    Iterator<Row> rows(boolean keysOnly, long wanted) {
        Attempt attempt = attempt();
        if (attempt != null) {
            return attempt.range(span, reverse, keysOnly, wanted)
                    .map(pair -> Row.of(pair, keysOnly))
                    .iterator();
        }
        Pager pager = new Pager(span, reverse, keysOnly);
        return new Iterator<>() {
            private Iterator<Row> page = List.<Row>of().iterator();

            @Override
            public boolean hasNext() {
                if (!page.hasNext()) {
                    refuseInTransaction();
                    if (pager.hasMore()) {
                        page = read(pager.rest(), () -> port.at(revision, this::nextPage))
                                .iterator();
                    }
                }
                return page.hasNext();
            }

            private List<Row> nextPage(Backend backend) {
                return pager.next(backend, wanted, 0, pair -> Row.of(pair, keysOnly));
            }

            private void refuseInTransaction() {
                if (attempt() != null) {
                    throw new IllegalStateException("this iterator or stream was made before the transaction, which"
                            + " cannot check what it has read: make it inside the function");
                }
            }

            @Override
            public Row next() {
                refuseInTransaction();
                if (!hasNext()) {
                    throw new NoSuchElementException("the map has no further key");
                }
                return page.next();
            }
        };
    }
}
