package dev.longboat.engine.internal.lsm;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.Compressions;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.SlabCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the bytes to which pointers refer, from the cache of recently used values or else from the
/// journal. Bytes from the journal are verified. It also turns rows into what callers are told of
/// them. Safe for concurrent use.
public final class ValueReader {
    private final SlabCache cache;
    private final int cachedBytesMax;
    private final Compressions compressions;

    /// Null until recovery has made the journal readable.
    private volatile @Nullable Journal journal;

    /// Null until recovery is done.
    private volatile @Nullable AppliedState state;

    private final Replacements replacements = new Replacements();
    private volatile ReadFailures failures = ReadFailures.NONE;

    /// Empty in a store that has no other nodes.
    private volatile Optional<GoodCopies> copies = Optional.empty();

    private volatile boolean closed;

    /// @param cachedBytesMax the length of the longest value that is cached
    public ValueReader(SlabCache cache, int cachedBytesMax, Compressions compressions) {
        this.cache = cache;
        this.cachedBytesMax = cachedBytesMax;
        this.compressions = compressions;
    }

    /// Sets the journal from which values are read, and the state in which values that have been
    /// moved are looked up.
    public void attach(Journal readable, AppliedState rows) {
        journal = readable;
        state = rows;
    }

    /// Sets who hears of damaged segments, and who repairs their values.
    public void reportTo(ReadFailures listener, Optional<GoodCopies> source) {
        failures = listener;
        copies = source;
    }

    public Replacements replacements() {
        return replacements;
    }

    /// Has the damaged pieces of a value repaired, if there are other nodes, and does not wait.
    ///
    /// @param suspected selects the pieces that are looked at
    /// @return whether there are other nodes; the damage has then been reported too
    public boolean orderRepair(byte[] storedKey, long revision, Stored value, Predicate<DamagedPiece> suspected) {
        copies.ifPresent(
                source -> damageOf(storedKey, revision, value, suspected).forEach(source::order));
        return copies.isPresent();
    }

    /// Reports the damaged pieces of a value, and waits for their repair.
    ///
    /// @return whether another read may succeed
    public boolean awaitRepair(byte[] storedKey, long revision, Stored value, Predicate<DamagedPiece> suspected) {
        List<DamagedPiece> damaged = damageOf(storedKey, revision, value, suspected);
        return copies.filter(source -> damaged.stream().allMatch(source::await)).isPresent();
    }

    /// Returns what a reader is told of a value that stays damaged.
    CorruptionException unrepaired(byte[] storedKey, long revision, CorruptionException failure) {
        return copies.isEmpty()
                ? failure
                : new CorruptionException(
                        "the value of " + StoredKeys.shown(storedKey) + " at revision " + revision
                                + " is damaged, and no other node has sent a good copy. Start all nodes, or erase that version ("
                                + failure.getMessage() + ")",
                        Objects.requireNonNullElse(failure.getCause(), failure));
    }

    private List<DamagedPiece> damageOf(
            byte[] storedKey, long revision, Stored value, Predicate<DamagedPiece> suspected) {
        ByteBuffer key = ByteBuffer.wrap(storedKey.clone());
        if (value instanceof Stored.Scattered scattered && isDamaged(storedKey, revision, scattered.map())) {
            return List.of(new DamagedPiece(key, revision, value, DamagedPiece.MAP, scattered.map()));
        }
        List<Piece> pieces;
        try {
            pieces = piecesOf(value, this::pieces);
        } catch (CorruptionException | ResourceExhaustedException _) {
            return List.of(); // The disk has failed just now, which the next attempt will report.
        }
        return IntStream.range(0, pieces.size())
                .mapToObj(number -> new DamagedPiece(
                        key, revision, value, number, pieces.get(number).pointer()))
                .filter(piece -> suspected.test(piece) && isDamaged(storedKey, revision, piece.pointer()))
                .toList();
    }

    /// Asks the device once more, and reports the segment if that fails.
    private boolean isDamaged(byte[] storedKey, long revision, Pointer pointer) {
        Pointer place = replacements.placeOf(pointer);
        try {
            journal().read(place, ByteBuffer.allocate(place.length()));
            var _ = journal().readCached(place); // A deleted file may be open for only one of the two.

            return false;
        } catch (ExhaustedException _) {
            return false;
        } catch (IOException e) {
            if (!closed) {
                String keys = StoredKeys.shown(storedKey) + " at revision " + revision;
                failures.note(JournalFiles.nameOf(place.segment()), e, keys);
            }
            return true;
        }
    }

    /// Returns the pieces of a value that are in the journal, in order. There are none if the bytes
    /// are in the row.
    ///
    /// @param maps reads the map of a large value
    public static List<Piece> piecesOf(Stored value, Function<Stored.Scattered, List<Piece>> maps) {
        return switch (value) {
            case Stored.Inline _ -> List.of();
            case Stored.Framed framed -> List.of(Piece.of(framed.pointer()));
            case Stored.Compressed(int compression, long length, Stored.Framed(Pointer pointer)) ->
                List.of(new Piece(pointer, compression, (int) length));
            case Stored.Compressed _ -> List.of();
            case Stored.Scattered scattered -> maps.apply(scattered);
            case Stored.Uploaded uploaded -> uploaded.pieces();
        };
    }

    /// Returns where the value of a version is now; empty when the version no longer exists.
    public Optional<Stored> whereNow(byte[] storedKey, long revision) {
        AppliedState rows = state;
        if (rows == null || closed) {
            throw new StoreClosedException("the store is closed");
        }
        try (TableSet set = rows.hold()) {
            return set.find(storedKey, revision)
                    .filter(change -> change.at().revision() == revision)
                    .flatMap(change -> change instanceof Change.Put put ? Optional.of(put.value()) : Optional.empty());
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Returns a version with its value, which is read when it is asked for.
    public KeyValue pair(byte[] storedKey, Change.Put put) {
        Moment at = put.at();
        return new KeyValue(
                put.of(Key.ofStored(storedKey), author(at)),
                new StoredValue(put.value(), this, storedKey, at.revision()));
    }

    /// Returns a put or a delete as callers are told of it.
    public KeyEvent event(byte[] storedKey, Change change) {
        Moment at = change.at();
        return change instanceof Change.Put put
                ? new KeyEvent.Put(pair(storedKey, put))
                : new KeyEvent.Deleted(Key.ofStored(storedKey), at.revision(), at.ordinal(), at.stamp(), author(at));
    }

    /// Returns the name of a change's author; empty if it has none.
    ///
    /// @throws CorruptionException if this is a replica that has lost the name. Other nodes have
    ///     it, so only a single store shows the author's number instead
    public String author(Moment at) {
        AppliedState rows = state;
        if (at.author() == 0 || rows == null) {
            return "";
        }
        try {
            if (copies.isPresent()) {
                rows.authors().checkKnown(at.author());
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
        return rows.authors().name(at.author());
    }

    /// Makes sure that the name of a change's author is not lost.
    public void checkAuthor(Moment at) throws IOException {
        AppliedState rows = state;
        if (rows != null) {
            rows.authors().checkKnown(at.author());
        }
    }

    /// Returns where a change comes from; empty if it was made here.
    public Optional<Provenance> provenance(Moment at) {
        AppliedState rows = state;
        return at.author() == 0 || rows == null
                ? Optional.empty()
                : rows.authors().provenance(at.author());
    }

    /// Returns the bytes if they are in the cache.
    Optional<byte[]> cached(Pointer pointer) {
        return pointer.length() > cachedBytesMax ? Optional.empty() : cache.get(owner(pointer), pointer.offset());
    }

    /// Returns the bytes from the cache or from disk. Bytes from disk are verified and cached.
    byte[] read(Pointer pointer) {
        Optional<byte[]> hot = cached(pointer);
        if (hot.isPresent()) {
            return hot.get();
        }
        try {
            byte[] bytes = journal().readCached(replacements.placeOf(pointer));
            if (bytes.length <= cachedBytesMax) {
                cache.offer(owner(pointer), pointer.offset(), bytes);
            }
            return bytes;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Reads and verifies the bytes on the device, whatever is in any cache.
    public void readFromDisk(Pointer pointer, ByteBuffer target) {
        try {
            journal().read(replacements.placeOf(pointer), target);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Like [#read], but does not add the bytes to the cache. For callers that read much and need
    /// each value only once.
    public byte[] readOnce(Pointer pointer) throws IOException {
        Optional<byte[]> hot = cached(pointer);
        return hot.isPresent() ? hot.get() : journal().readCached(replacements.placeOf(pointer));
    }

    /// Reads the bytes of many pointers at once. Bytes that are close together are read together.
    ///
    /// @param caches whether bytes from disk are added to the cache
    /// @return the bytes for each pointer, in the order of the pointers
    public List<byte[]> readAll(List<Pointer> pointers, boolean caches) {
        try {
            return gather(pointers, caches);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Like [#readAll], but caches nothing, and a failure is thrown as it came from the disk.
    public List<byte[]> readAllOnce(List<Pointer> pointers) throws IOException {
        return gather(pointers, false);
    }

    private List<byte[]> gather(List<Pointer> pointers, boolean caches) throws IOException {
        byte[][] found = new byte[pointers.size()][];
        List<Pointer> cold = new ArrayList<>();
        for (int i = 0; i < found.length; i++) {
            Optional<byte[]> hot = cached(pointers.get(i));
            if (hot.isPresent()) {
                found[i] = hot.get();
            } else {
                cold.add(replacements.placeOf(pointers.get(i)));
            }
        }
        Iterator<byte[]> read = journal().readAll(cold).iterator();
        for (int i = 0; read.hasNext(); i++) {
            if (found[i] == null) {
                found[i] = read.next();
                if (caches && found[i].length <= cachedBytesMax) {
                    cache.offer(owner(pointers.get(i)), pointers.get(i).offset(), found[i]);
                }
            }
        }
        return Arrays.asList(found);
    }

    /// Refuses all reads that need the journal from now on, because the store is closed.
    public void close() {
        closed = true;
    }

    private StoreException failure(IOException e) {
        return closed ? new StoreClosedException("the store is closed") : Failures.ofRead(e);
    }

    private Journal journal() throws IOException {
        Journal source = journal;
        if (source == null) {
            throw new IOException("values cannot be read before the journal is open");
        }
        return source;
    }

    /// Adds bytes that were just written or read to the cache.
    public void remember(Pointer pointer, ByteBuffer bytes) {
        if (pointer.length() <= cachedBytesMax) {
            cache.put(owner(pointer), pointer.offset(), bytes);
        }
    }

    /// Removes bytes from the cache that were not written after all. Their place is used again.
    void forget(Pointer pointer) {
        cache.remove(owner(pointer), pointer.offset());
    }

    /// Notes that bytes have been copied to another place. If they are in the cache, they stay
    /// there for reads of the new place. Reads of the old place, as by older snapshots, miss them.
    public void noteMove(Pointer from, Pointer to) {
        cache.rename(owner(from), from.offset(), owner(to), to.offset());
    }

    /// Returns the value, or the piece of one, that a compression turned into `bytes`.
    byte[] decompress(int compression, byte[] bytes, int length) {
        return compressions.decompress(compression, bytes, length);
    }

    /// Returns the pieces of a large value, in order.
    public List<Piece> pieces(Stored.Scattered scattered) {
        ByteBuffer map = ByteBuffer.wrap(read(replacements.placeOf(scattered.map())));
        try {
            return ExtentMap.decode(map, scattered.length(), scattered.compressed());
        } catch (IllegalArgumentException e) {
            throw new CorruptionException("the map of a large value: " + e.getMessage(), e);
        }
    }

    private static long owner(Pointer pointer) {
        return (long) pointer.generation() << 32 | Integer.toUnsignedLong(pointer.segment());
    }
}
