package dev.longboat.optimistic;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// The stored keys that a map shows. A selection of the present is read through the transaction of
/// the calling thread, if that has one. Immutable.
///
/// @param revision the moment; 0 for the present
record Selection<P>(StorePort<P> port, Span span, boolean reverse, long revision) {
    Selection<P> within(Span narrower) {
        return new Selection<>(port, narrower, reverse, revision);
    }

    Selection<P> reversed() {
        return new Selection<>(port, span, !reverse, revision);
    }

    Selection<P> at(long moment) {
        return new Selection<>(port, span, reverse, moment);
    }

    /// Returns this selection at the revision that it shows now. The read needs no other right.
    Selection<P> pinned() {
        return port.at(revision, backend -> {
            backend.get(span.from());
            return at(backend.revision());
        });
    }

    private @Nullable Attempt<P> attempt() {
        return revision == 0 ? port.transactor().current() : null;
    }

    byte @Nullable [] get(byte[] key) {
        if (!span.contains(key)) {
            return null;
        }
        Attempt<P> attempt = attempt();
        return attempt == null
                ? port.get(key, revision)
                : attempt.get(key).map(attempt.backend()::value).orElse(null);
    }

    long count() {
        Attempt<P> attempt = attempt();
        if (attempt != null) {
            return attempt.range(span, false, true, 0).count();
        }
        return span.isEmpty() ? 0 : port.count(span, revision);
    }

    void requireWritable() {
        if (revision != 0) {
            throw new UnsupportedOperationException("the map as of revision " + revision + " cannot be changed");
        }
    }

    /// Makes a change in the transaction of the calling thread, or else in a new one.
    <T> T change(Function<Attempt<P>, T> function) {
        requireWritable();
        return port.transact(function);
    }

    void clear() {
        requireWritable();
        Attempt<P> attempt = attempt();
        if (attempt != null) {
            attempt.range(span, false, true, 0)
                    .forEach(pair -> attempt.write(
                            new Write.Delete(attempt.backend().version(pair).key())));
        } else if (!span.isEmpty()) {
            port.deleteAll(span);
        }
    }

    /// A stored key with its value, which is empty if only keys are read.
    record Row(byte[] key, byte[] value) {
        static <P> Row of(Backend<P> backend, P pair, boolean keysOnly) {
            return new Row(backend.version(pair).key(), keysOnly ? new byte[0] : backend.value(pair));
        }
    }

    Stream<Row> stream() {
        Iterable<Row> all = () -> rows(false, Long.MAX_VALUE);
        return StreamSupport.stream(all.spliterator(), false);
    }

    /// @param wanted the most rows that the caller will take
    Iterator<Row> rows(boolean keysOnly, long wanted) {
        Attempt<P> attempt = attempt();
        if (attempt != null) {
            return attempt.range(span, reverse, keysOnly, wanted)
                    .map(pair -> Row.of(attempt.backend(), pair, keysOnly))
                    .iterator();
        }
        Pager pager = new Pager(span, reverse, keysOnly);
        Deque<Row> page = new ArrayDeque<>();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                if (attempt() != null) {
                    throw new IllegalStateException("this iterator or stream was made before the transaction, which"
                            + " cannot check what it has read: make it inside the function");
                } else if (page.isEmpty() && pager.hasMore()) {
                    page.addAll(port.at(
                            revision,
                            backend -> pager.next(backend, wanted, 0).stream()
                                    .map(pair -> Row.of(backend, pair, keysOnly))
                                    .toList()));
                }
                return !page.isEmpty();
            }

            @Override
            public Row next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the map has no further key");
                }
                return page.removeFirst();
            }
        };
    }
}
