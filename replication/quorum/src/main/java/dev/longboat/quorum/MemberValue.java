package dev.longboat.quorum;

import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.ValueContent;
import dev.longboat.engine.Store;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A value that is still on disk. If its store has been exchanged, it is read from the history of
/// its key in the next one. Immutable.
record MemberValue(MemberStores stores, Store origin, KeyValue pair) implements Value {
    private Value in(Store store) {
        if (store.equals(origin)) {
            return pair.value();
        }
        long revision = pair.version().revision();
        HistoryPage page = store.history(new HistoryQuery(pair.key(), View.NEWEST, revision + 1, 1, true));
        if (!page.events().isEmpty()
                && page.events().getFirst() instanceof KeyEvent.Put put
                && put.revision() == revision) {
            return put.pair().value();
        }
        throw RevisionException.removed(revision);
    }

    @Override
    public long size() {
        return pair.value().size();
    }

    @Override
    public boolean isLoaded() {
        return false;
    }

    @Override
    public byte[] bytes() {
        return stores.call(store -> in(store).bytes());
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        return () -> new Pieces(first);
    }

    @Override
    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else that is lazy.
    public InputStream open() {
        Iterator<byte[]> pieces = new Pieces(0);
        return new SequenceInputStream(new Enumeration<InputStream>() {
            @Override
            public boolean hasMoreElements() {
                return pieces.hasNext();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(pieces.next());
            }
        }) {
            // The inherited method would read all remaining pieces.
            @Override
            public void close() {}
        };
    }

    /// Goes on in the next store with the piece at which it has stopped. Confined to one thread.
    private final class Pieces implements Iterator<byte[]> {
        private @Nullable Store source;
        private Iterator<byte[]> rest = List.<byte[]>of().iterator();
        private int number;

        Pieces(int first) {
            this.number = first;
        }

        private Iterator<byte[]> restIn(Store store) {
            if (!store.equals(source)) {
                rest = in(store).pieces(number).iterator();
                source = store;
            }
            return rest;
        }

        @Override
        public boolean hasNext() {
            return stores.call(store -> restIn(store).hasNext());
        }

        @Override
        public byte[] next() {
            byte[] piece = stores.call(store -> restIn(store).next());
            number++;
            return piece;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value value && ValueContent.same(this, value);
    }

    @Override
    public int hashCode() {
        return ValueContent.hash(this);
    }

    @Override
    public String toString() {
        return "(" + size() + " bytes)";
    }
}
