package dev.longboat.engine;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.RevisionException;
import java.lang.ref.Reference;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// Walks the keys and values of a range as they were at one moment. They are read when they are
/// asked for. The cursor must be closed, because it keeps files open. A forgotten one does so until
/// a later range finds it collected as garbage. Confined to one thread at a time.
final class SnapshotCursor implements RangeCursor {
    private final long revision;
    private final KeyCursor keys;
    private @Nullable KeyValue next;
    private long pairsLeft;
    private Runnable closing;

    /// Whether keys lie beyond the limit; empty until that is known.
    private Optional<Boolean> more = Optional.empty();

    SnapshotCursor(Snapshot snapshot, RangeQuery query) {
        Order order = query.reverse() ? Order.DESCENDING : Order.ASCENDING;
        this.revision = snapshot.revision();
        this.pairsLeft = query.limit() == 0 ? Long.MAX_VALUE : query.limit();
        this.keys = query.keysOnly() || query.limit() == 1
                ? snapshot.keys(query.selector(), order)
                : snapshot.range(query.selector(), order);
        this.closing = keys::close;
    }

    /// Wraps what [#close] does, which has no reference to this cursor.
    void wrapClosing(UnaryOperator<Runnable> wrapper) {
        closing = wrapper.apply(closing);
    }

    @Override
    public long revision() {
        return revision;
    }

    /// Whether there is another key. May block on disk.
    @Override
    public boolean hasNext() {
        try {
            if (next == null && pairsLeft > 0 && keys.next()) {
                pairsLeft--;
                next = keys.current();
            }
            return next != null;
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public KeyValue next() {
        if (!hasNext() || next == null) {
            throw new NoSuchElementException("the range has given all its pairs");
        }
        KeyValue given = next;
        next = null;
        return given;
    }

    @Override
    public boolean more() {
        if (more.isEmpty()) {
            if (hasNext()) {
                throw new IllegalStateException("the range has not ended yet");
            }
            more = Optional.of(pairsLeft == 0 && mayHaveAnother());
            pairsLeft = 0;
        }
        return more.get();
    }

    /// A key that cannot be read fails only a caller who asks for it.
    private boolean mayHaveAnother() {
        try {
            return keys.next();
        } catch (CorruptionException | RevisionException _) {
            return true;
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public Stream<KeyValue> stream() {
        return StreamSupport.stream(new Pairs(), false).onClose(this::close);
    }

    /// The source of a [#stream]. Confined to one thread at a time.
    private final class Pairs extends Spliterators.AbstractSpliterator<KeyValue> {
        Pairs() {
            super(Long.MAX_VALUE, ORDERED | NONNULL);
        }

        @Override
        public boolean tryAdvance(Consumer<? super KeyValue> action) {
            if (hasNext()) {
                action.accept(next());
                return true;
            }
            more(); // It cannot be found out after the close.
            close();
            return false;
        }
    }

    @Override
    public void close() {
        closing.run();
    }
}
