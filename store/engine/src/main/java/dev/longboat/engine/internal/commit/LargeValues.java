package dev.longboat.engine.internal.commit;

import dev.longboat.api.NewValue;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.space.JobStep;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// Makes a transaction fit into one entry. Values that are too long for it are uploaded first, with
/// only as many pieces under way as keep the disk busy. Immutable.
///
/// @param uploads begins an upload of a caller
/// @param valueBytesMax the longest value that an entry holds itself
/// @param entryBytesMax how many bytes of values one entry holds in total, before they are
///     compressed
/// @param compressor compresses values, on the calling thread
public record LargeValues(
        BiFunction<Caller, JobStep, Target> uploads, int valueBytesMax, int entryBytesMax, Compressor compressor) {
    /// The number of bytes of one upload that may always be under way, whatever others have under
    /// way. So a caller who waits for each piece before adding the next is never refused.
    public static final int UNDER_WAY_BYTES = 8 << 20;

    /// The upload that receives one long value.
    ///
    /// @param append adds a piece, and completes when that is durable
    /// @param finish ends the value, and completes with what a put takes in its place
    /// @param release gives up the pieces, unless a committed put refers to them
    public record Target(
            Function<ByteBuffer, CompletableFuture<Void>> append,
            Supplier<CompletableFuture<NewValue>> finish,
            Runnable release) {}

    /// A transaction that fits into one entry.
    ///
    /// @param uploads the uploads of its long values, to be closed when it has been committed
    public record Fitting(Transaction transaction, List<Target> uploads) implements AutoCloseable {
        @Override
        public void close() {
            uploads.forEach(upload -> upload.release().run());
        }
    }

    /// Whether a transaction fits as it is.
    boolean fit(TransactionSize size) {
        return size.longestValue() <= valueBytesMax && size.valueBytes() <= entryBytesMax;
    }

    /// Returns a transaction that fits as it is, with its values compressed.
    Transaction compressed(Transaction transaction, Copies copies) {
        return compressor.compress(transaction, valueBytesMax, copies);
    }

    /// Uploads the long values of a transaction, and returns when they are durable.
    ///
    /// @throws dev.longboat.api.StoreException when an upload is refused
    Fitting upload(Transaction transaction, Caller caller, Copies copies) {
        List<NewValue> brought = NewValues.of(transaction);
        int longest = longestKept(brought);
        JobStep step = JobStep.expectedOf(transaction);
        List<Target> open = new ArrayList<>();
        boolean whole = false;
        try {
            UnderWay underWay = new UnderWay();
            List<CompletableFuture<NewValue>> values = new ArrayList<>();
            for (NewValue each : brought) {
                if (each instanceof NewValue.Bytes value && value.bytes().length > longest) {
                    open.add(uploads.apply(caller, step));
                    values.add(upload(value, open.getLast(), underWay));
                }
            }
            Transaction kept = compressor.compress(transaction, longest, copies);
            Iterator<NewValue> uploaded = values.stream().map(Threads::join).iterator();
            Fitting fitting = new Fitting(
                    NewValues.replace(kept, value -> value.bytes().length > longest ? uploaded.next() : value), open);
            whole = true;
            return fitting;
        } finally {
            if (!whole) {
                open.forEach(upload -> upload.release().run());
            }
        }
    }

    private static CompletableFuture<NewValue> upload(NewValue.Bytes value, Target upload, UnderWay underWay) {
        ByteBuffer rest = ByteBuffer.wrap(value.bytes());
        while (rest.hasRemaining()) {
            ByteBuffer piece = rest.slice(rest.position(), Math.min(rest.remaining(), UnderWay.PIECE_BYTES_MAX));
            rest.position(rest.position() + piece.remaining());
            underWay.add(piece.remaining(), upload.append().apply(piece));
        }
        return upload.finish().get();
    }

    /// Pieces that are not durable yet. Confined to the thread that uploads them.
    private static final class UnderWay {
        private static final int PIECE_BYTES_MAX = 1 << 20;

        private final Deque<SentPiece> pieces = new ArrayDeque<>();
        private long bytes;

        private record SentPiece(int bytes, CompletableFuture<Void> durable) {}

        /// Adds a piece, and waits for the oldest ones while too many bytes are under way.
        void add(int length, CompletableFuture<Void> durable) {
            pieces.add(new SentPiece(length, durable));
            bytes += length;
            while (bytes > UNDER_WAY_BYTES - PIECE_BYTES_MAX) {
                SentPiece first = pieces.remove();
                Threads.join(first.durable());
                bytes -= first.bytes();
            }
        }
    }

    private int longestKept(List<NewValue> values) {
        int longest = valueBytesMax;
        while (longest > 1024 && bytesUpTo(values, longest) > entryBytesMax) {
            longest /= 2;
        }
        return longest;
    }

    private static long bytesUpTo(List<NewValue> values, int longest) {
        return values.stream()
                .mapToLong(NewValue::heapBytes)
                .filter(bytes -> bytes <= longest)
                .sum();
    }
}
