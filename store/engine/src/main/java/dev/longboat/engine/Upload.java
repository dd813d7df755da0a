package dev.longboat.engine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.NewValue;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.commit.Compressor;
import dev.longboat.engine.internal.commit.Copies;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.commit.LargeValues;
import dev.longboat.engine.internal.lsm.UploadPins;
import dev.longboat.engine.internal.lsm.UploadedValue;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.space.JobStep;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Uploads a large value piece by piece, in bounded memory. The value is not visible until a
/// transaction puts the result of [#finish()]; after a crash before that, nothing is left of it.
/// Close the upload only after this transaction. The space of a closed upload may be given back,
/// and then the transaction is refused.
///
/// ```java
/// try (Upload upload = store.upload()) {
///     for (ByteBuffer piece : pieces) {
///         upload.append(piece).join();
///     }
///     store.commit(Transaction.of(new Operation.Put(key, upload.finish().join())));
/// }
/// ```
///
/// Safe for concurrent use, but the pieces are stored in the order of the calls.
public final class Upload implements AutoCloseable {
    /// The most bytes of short pieces that an upload gathers in memory before it writes them. Each
    /// extent costs memory and a place in the value's map, and that has an end.
    public static final int GATHERED_BYTES_MAX = 128 << 10;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Intake intake;
    private final UploadPins pins;
    private final SpaceGuard space;
    private final long id;
    private final int pieceBytesMax;
    private final int gatheredBytesMax;
    private final Compressor compressor;
    private final AtomicLong underWay = new AtomicLong();
    private final Caller caller;

    /// Short pieces that have not been written yet.
    @GuardedBy("this")
    private ByteBuffer gathered = NOTHING;

    @GuardedBy("this")
    private final List<CompletableFuture<Piece>> pieces = new ArrayList<>();

    @GuardedBy("this")
    private long length;

    @GuardedBy("this")
    private JobStep step = JobStep.NONE;

    /// Whether nothing can be appended any more.
    @GuardedBy("this")
    private boolean ended;

    /// @param caller the caller whose turns the pieces take
    Upload(
            Intake intake,
            UploadPins pins,
            SpaceGuard space,
            long id,
            int pieceBytesMax,
            Compressor compressor,
            Caller caller) {
        this.intake = intake;
        this.pins = pins;
        this.space = space;
        this.id = id;
        this.pieceBytesMax = pieceBytesMax;
        this.gatheredBytesMax = Math.min(pieceBytesMax, GATHERED_BYTES_MAX);
        this.compressor = compressor;
        this.caller = caller;
    }

    /// Adds the remaining bytes of `piece` to the value. The caller must not change the buffer
    /// until the future completes, which also means that the store can take the next piece. What
    /// has been added is durable when [#finish()] completes.
    ///
    /// Short pieces are copied and gathered, and a piece longer than the store's extents is split.
    /// If the store compresses values, the calling thread does this now. Otherwise a thread of the
    /// store reads long pieces, so a buffer of a confined arena is refused.
    ///
    /// A caller who waits for each piece before adding the next is never refused for lack of
    /// memory. Other callers may have 8 MiB under way, and more only if the store has room for it.
    ///
    /// @return completes exceptionally with a [StoreException]; the upload can then not be
    ///     finished. Nor can it be if this call throws because it cannot read the piece
    public synchronized CompletableFuture<Void> append(ByteBuffer piece) {
        if (ended) {
            return CompletableFuture.failedFuture(new StoreClosedException("the upload has ended"));
        }
        ByteBuffer rest = piece.duplicate();
        ended = true; // It stays so if anything throws, because bytes may be missing then.
        CompletableFuture<Void> written = write(extents(rest));
        ended = false;
        return intake.given(written);
    }

    /// Takes the bytes of a piece, and returns what is to be written now.
    @GuardedBy("this")
    private List<ByteBuffer> extents(ByteBuffer rest) {
        List<ByteBuffer> extents = new ArrayList<>();
        if (rest.remaining() > gatheredBytesMax - gathered.position()) {
            takeGathered(extents);
        }
        if (rest.remaining() < gatheredBytesMax) {
            gather(rest);
        }
        while (rest.hasRemaining()) {
            extents.add(rest.slice(rest.position(), Math.min(rest.remaining(), pieceBytesMax)));
            rest.position(rest.position() + extents.getLast().remaining());
        }
        return extents;
    }

    @GuardedBy("this")
    private void gather(ByteBuffer piece) {
        int needed = gathered.position() + piece.remaining();
        if (gathered.capacity() == 0 || needed > gathered.capacity()) {
            int capacity = Math.clamp(2L * gathered.capacity(), needed, gatheredBytesMax);
            gathered = ByteBuffer.allocate(capacity).put(gathered.array(), 0, gathered.position());
        }
        gathered.put(piece);
    }

    @GuardedBy("this")
    private void takeGathered(List<ByteBuffer> extents) {
        if (gathered.position() > 0) {
            extents.add(gathered.flip());
            gathered = NOTHING;
        }
    }

    @GuardedBy("this")
    private CompletableFuture<Void> write(List<ByteBuffer> extents) {
        long bytes = extents.stream().mapToLong(ByteBuffer::remaining).sum();
        long before = underWay.getAndAdd(bytes);
        boolean waits = before == 0 || before + bytes <= LargeValues.UNDER_WAY_BYTES;
        List<CompletableFuture<Piece>> written = new ArrayList<>();
        for (ByteBuffer extent : extents) {
            Copies copies = new Copies(caller);
            written.add(copies.releasedAfter(write(compressor.compress(extent, copies), waits)));
        }
        return CompletableFuture.allOf(written.toArray(CompletableFuture[]::new))
                .whenComplete((_, _) -> underWay.addAndGet(-bytes));
    }

    @GuardedBy("this")
    private CompletableFuture<Piece> write(Compressor.Content content, boolean waits) {
        int number = pieces.size();
        JobStep drawing = step;
        CompletableFuture<Piece> piece = pins.follow(
                        () -> intake.append(id, number, content.stored(), waits, drawing, caller))
                .thenApply(pointer -> new Piece(pointer, content.compression(), content.length()));
        pieces.add(piece);
        length += content.length();
        return piece;
    }

    /// Tells why the store would refuse the next piece now, for lack of room on the disk or in its
    /// quota. An upload that goes slowly should be closed then, because each of its pieces keeps a
    /// whole segment of the journal, with all the garbage that others have left there.
    public Optional<StoreException> refusal() {
        return space.refusal();
    }

    /// Ends the upload. The future completes with the value when all pieces are durable. Nothing
    /// can be appended after this call.
    public synchronized CompletableFuture<NewValue> finish() {
        if (ended) {
            return CompletableFuture.failedFuture(new StoreClosedException("the upload has ended"));
        }
        ended = true;
        List<ByteBuffer> last = new ArrayList<>();
        takeGathered(last);
        var _ = write(last);
        long total = length;
        List<CompletableFuture<Piece>> all = List.copyOf(pieces);
        return intake.given(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .thenApply(_ -> new UploadedValue(
                        new Stored.Uploaded(
                                id,
                                total,
                                all.stream().map(CompletableFuture::join).toList()),
                        pins.store())));
    }

    /// Returns a value of the store as one that can be put again, and waits until it is. Nothing
    /// else may be appended. If a long value cannot be read to its end, the upload ends.
    public NewValue copy(Value value) {
        intake.writer().checkMayWait();
        if (value.size() <= gatheredBytesMax) {
            return NewValue.of(value.bytes());
        }
        try {
            value.pieces().forEach(piece -> Threads.join(append(ByteBuffer.wrap(piece))));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        return Threads.join(finish());
    }

    /// Like [#copy], for all that a stream returns.
    NewValue readAll(InputStream source) throws IOException {
        intake.writer().checkMayWait();
        byte[] piece = source.readNBytes(gatheredBytesMax);
        if (piece.length < gatheredBytesMax) {
            return NewValue.of(piece);
        }
        for (; piece.length > 0; piece = source.readNBytes(pieceBytesMax)) {
            Threads.join(append(ByteBuffer.wrap(piece)));
        }
        return Threads.join(finish());
    }

    /// Ends the upload. If no transaction has put the value, its pieces are garbage from now on.
    @Override
    public void close() {
        synchronized (this) {
            ended = true;
        }
        pins.close();
    }

    /// Returns this upload as the commit of a transaction with long values uses it.
    synchronized LargeValues.Target asTarget(JobStep ofTransaction) {
        step = ofTransaction;
        return new LargeValues.Target(this::append, this::finish, this::close);
    }
}
