package dev.longboat.engine.internal.lsm;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import dev.longboat.api.internal.ValueContent;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A value that is read from where its bytes are stored. If they have been moved, its version leads
/// to their new place. Immutable.
public final class StoredValue implements Value {
    private static final int COMPARED_BYTES = 64 << 10;

    private static final byte[] NO_KEY = {};

    /// Enough for a move, a repair, and the move that follows it.
    private static final int ATTEMPTS_MAX = 3;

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
        return Stored.bytesOf(stored) instanceof Stored.Inline;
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
        pieceList().forEach(piece -> segments.add(piece.pointer().segment()));
        return segments;
    }

    /// Returns the same value with an object that keeps its bytes where they are.
    public StoredValue pinned(Object by) {
        return new StoredValue(stored, reader, storedKey, revision, Optional.of(by));
    }

    /// Returns the same value with its bytes loaded, if they are in the cache.
    public StoredValue loadedIfCached() {
        return Stored.bytesOf(stored) instanceof Stored.Framed framed
                ? reader.cached(framed.pointer()).map(this::loaded).orElse(this)
                : this;
    }

    /// Returns where the bytes are, if one read of at most this size gets them.
    public Optional<Pointer> smallRead(int bytesMax) {
        return Stored.bytesOf(stored) instanceof Stored.Framed framed && framed.length() <= bytesMax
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
        return isLoaded() ? () -> List.of(bytes()).subList(first, 1).iterator() : () -> new Pieces(pieceList(), first);
    }

    /// Returns the pieces that are in the journal, in order.
    private List<Piece> pieceList() {
        try {
            return piecesOf(stored);
        } catch (CorruptionException e) {
            return readAgain(e, DamagedPiece.MAP, this::piecesOf);
        }
    }

    private List<Piece> piecesOf(Stored where) {
        return ValueReader.piecesOf(where, reader::pieces);
    }

    /// Reads the bytes at `pointer`, which are piece `number` of the value.
    private byte[] read(Pointer pointer, int number) {
        try {
            return reader.read(pointer);
        } catch (CorruptionException e) {
            return readAgain(
                    e, number, now -> reader.read(piecesOf(now).get(number).pointer()));
        }
    }

    /// Repeats a read that has failed: at the new place if the value has been moved, and otherwise
    /// after its repair. A merge may move it at any time in between.
    ///
    /// @param number the piece that is needed, or [DamagedPiece#MAP]
    private <T> T readAgain(CorruptionException first, int number, Function<Stored, T> reading) {
        CorruptionException failure = first;
        Stored tried = stored;
        for (int attempt = 0; attempt < ATTEMPTS_MAX && storedKey.length > 0; attempt++) {
            Stored now = whereNow();
            if (now.equals(tried)
                    && !reader.awaitRepair(storedKey, revision, now, piece -> piece.number() == number)
                    && whereNow().equals(tried)) {
                break;
            }
            tried = now;
            try {
                return reading.apply(now);
            } catch (CorruptionException e) {
                failure = e;
            }
        }
        throw storedKey.length == 0 ? failure : reader.unrepaired(storedKey, revision, failure);
    }

    private Stored whereNow() {
        return reader.whereNow(storedKey, revision).orElseThrow(() -> RevisionException.removed(revision));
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

    /// Whether it takes a look at their bytes to tell that two values differ.
    public static boolean mayBeSame(Stored one, Stored other) {
        return one.length() == other.length()
                && !(one instanceof Stored.Framed(var here)
                        && other instanceof Stored.Framed(var there)
                        && here.crc32c() != there.crc32c());
    }

    /// Whether two values are the same. This seldom needs to read them.
    public static boolean haveSameBytes(StoredValue one, StoredValue other) throws IOException {
        if (one.stored instanceof Stored.Inline(byte[] here) && other.stored instanceof Stored.Inline(byte[] there)) {
            return Arrays.equals(here, there);
        } else if (one.stored.equals(other.stored) || !mayBeSame(one.stored, other.stored)) {
            return one.stored.equals(other.stored);
        }
        try (InputStream here = one.open();
                InputStream there = other.open()) {
            byte[] next;
            do {
                Cancellation.check();
                next = here.readNBytes(COMPARED_BYTES);
                if (!Arrays.equals(next, there.readNBytes(COMPARED_BYTES))) {
                    return false;
                }
            } while (next.length == COMPARED_BYTES);
            return true;
        }
    }
}
