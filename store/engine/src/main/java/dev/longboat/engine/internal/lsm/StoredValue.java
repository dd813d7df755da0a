package dev.longboat.engine.internal.lsm;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import dev.longboat.api.internal.ValueContent;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;

/// A value that is read from where its bytes are stored. If they have been moved, its version leads
/// to their new place. Immutable.
public final class StoredValue implements Value {
    private static final byte[] NO_KEY = {};

    private final Stored stored;
    private final ValueReader reader;

    /// The key of the version, by which the value is found again when its bytes have been moved.
    private final byte[] storedKey;

    private final long revision;

    /// An object that keeps the bytes where they are while it is reachable, if there is one.
    @SuppressWarnings({"unused", "FieldCanBeLocal"}) // It only has to be reachable.
    private final Optional<Object> pin;

    private StoredValue(Stored stored, ValueReader reader, byte[] storedKey, long revision, Optional<Object> pin) {
        this.stored = stored;
        this.reader = reader;
        this.storedKey = storedKey;
        this.revision = revision;
        this.pin = pin;
    }

    public StoredValue(Stored stored, ValueReader reader, byte[] storedKey, long revision) {
        this(stored, reader, storedKey, revision, Optional.empty());
    }

    /// Creates a value that no row holds yet.
    public StoredValue(Stored stored, ValueReader reader) {
        this(stored, reader, NO_KEY, 0);
    }

    /// Returns the value of a pair that this store has answered with.
    public static StoredValue of(KeyValue pair) {
        return (StoredValue) pair.value();
    }

    @Override
    public long size() {
        return stored.length();
    }

    @Override
    public boolean isLoaded() {
        return bytesOf(stored) instanceof Stored.Inline;
    }

    /// Returns the segments in which the bytes of the value are.
    ///
    /// @param budget pays for reading the map of a large value
    public Set<Integer> segments(TransactionBudget budget) {
        if (stored instanceof Stored.Scattered scattered) {
            budget.read(scattered.map().length());
        }
        return segments();
    }

    /// Returns the segments in which the bytes of the value are.
    public Set<Integer> segments() {
        Set<Integer> segments = new HashSet<>();
        if (stored instanceof Stored.Scattered scattered) {
            segments.add(scattered.map().segment());
        }
        piecesOf(stored).forEach(piece -> segments.add(piece.pointer().segment()));
        return segments;
    }

    /// Returns the same value with an object that keeps its bytes where they are.
    public StoredValue pinned(Object by) {
        return new StoredValue(stored, reader, storedKey, revision, Optional.of(by));
    }

    /// Returns the same value with its bytes loaded, if they are in the cache.
    public StoredValue loadedIfCached() {
        return bytesOf(stored) instanceof Stored.Framed framed
                ? reader.cached(framed.pointer()).map(this::loaded).orElse(this)
                : this;
    }

    /// Returns where the bytes are, if one read of at most this size gets them.
    public Optional<Pointer> smallRead(int bytesMax) {
        return bytesOf(stored) instanceof Stored.Framed framed && framed.length() <= bytesMax
                ? Optional.of(framed.pointer())
                : Optional.empty();
    }

    /// Returns the same value with its bytes loaded.
    ///
    /// @param bytes what was read at the place that [#smallRead] returned
    public StoredValue loaded(byte[] bytes) {
        Stored.Inline inline = new Stored.Inline(bytes);
        Stored now = stored instanceof Stored.Compressed compressed ? compressed.at(inline) : inline;
        return new StoredValue(now, reader, storedKey, revision);
    }

    /// Returns where the bytes are that are stored for the value, compressed or not.
    private static Stored bytesOf(Stored where) {
        return where instanceof Stored.Compressed compressed ? compressed.bytes() : where;
    }

    @Override
    public byte[] bytes() {
        return switch (stored) {
            case Stored.Inline inline -> inline.bytes();
            case Stored.Framed framed -> read(framed.pointer(), 0);
            case Stored.Compressed compressed -> decompress(compressed);
            case Stored.Scattered _, Stored.Uploaded _ -> gather();
        };
    }

    private byte[] decompress(Stored.Compressed compressed) {
        byte[] bytes = compressed.bytes() instanceof Stored.Inline inline
                ? inline.bytes()
                : read(((Stored.Framed) compressed.bytes()).pointer(), 0);
        return reader.decompress(compressed.compression(), bytes, (int) compressed.length());
    }

    @Override
    public Iterable<byte[]> pieces(int first) {
        return isLoaded()
                ? () -> List.of(bytes()).subList(first, 1).iterator()
                : () -> new Pieces(piecesOf(stored), first);
    }

    /// Returns the pieces that are in the journal, in order. There are none if the bytes are in the
    /// row.
    private List<Piece> piecesOf(Stored where) {
        return switch (where) {
            case Stored.Inline _ -> List.of();
            case Stored.Framed framed -> List.of(Piece.of(framed.pointer()));
            case Stored.Compressed(int compression, long length, Stored.Framed(Pointer pointer)) ->
                List.of(new Piece(pointer, compression, (int) length));
            case Stored.Compressed _ -> List.of();
            case Stored.Scattered scattered -> {
                try {
                    yield reader.pieces(scattered);
                } catch (CorruptionException e) {
                    yield piecesOf(movedFrom(where, e));
                }
            }
            case Stored.Uploaded uploaded -> uploaded.pieces();
        };
    }

    /// Reads the bytes at `pointer`, which are piece `number` of the value. If they have been
    /// moved, reads them from their new place.
    private byte[] read(Pointer pointer, int number) {
        try {
            return reader.read(pointer);
        } catch (CorruptionException e) {
            return reader.read(piecesOf(movedFrom(stored, e)).get(number).pointer());
        }
    }

    /// Returns where the value is now, after a read at its old place has failed.
    ///
    /// @throws CorruptionException the given exception, when the value has not been moved
    private Stored movedFrom(Stored before, CorruptionException e) {
        if (storedKey.length == 0) {
            throw e;
        }
        Stored now = reader.whereNow(storedKey, revision).orElseThrow(() -> RevisionException.removed(revision));
        if (now.equals(before)) {
            throw e;
        }
        return now;
    }

    @Override
    public InputStream open() {
        return new ValueStream(pieces().iterator());
    }

    private byte[] gather() {
        if (size() > Integer.MAX_VALUE - 8) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.VALUE_TOO_LARGE,
                    "a value of " + size() + " bytes does not fit an array, stream it");
        }
        ByteBuffer all = ByteBuffer.allocate((int) size());
        pieces().forEach(all::put);
        return all.array();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value value && (this == other || ValueContent.same(this, value));
    }

    @Override
    public int hashCode() {
        return ValueContent.hash(this);
    }

    /// Shows a short value that is in the row as the Java client does: printable ASCII as it is,
    /// and every other byte as `\xNN`. Of others it shows the length, so that it never reads the
    /// disk and never fails.
    @Override
    public String toString() {
        if (!(stored instanceof Stored.Inline inline) || size() > ValueContent.SHOWN_BYTES_MAX) {
            return "(" + size() + " bytes" + (isLoaded() ? ")" : " on disk)");
        }
        return ValueContent.shown(inline.bytes());
    }

    /// Reads one extent after another. Confined to one thread at a time.
    private final class Pieces implements Iterator<byte[]> {
        private final List<Piece> pieces;
        private int next;

        Pieces(List<Piece> pieces, int first) {
            this.pieces = pieces;
            this.next = first;
        }

        @Override
        public boolean hasNext() {
            return next < pieces.size();
        }

        @Override
        public byte[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            Piece piece = pieces.get(next);
            byte[] bytes = read(piece.pointer(), next);
            if (piece.compression() != 0) {
                bytes = reader.decompress(piece.compression(), bytes, piece.length());
            }
            next++; // Only now, so that a caller who tries again misses nothing.
            return bytes;
        }
    }
}
