package dev.longboat.engine.internal.commit;

import dev.longboat.api.NewValue;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.ValueCompression;
import dev.longboat.engine.internal.lsm.CompressedValue;
import dev.longboat.rows.Compressions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Compresses new values as the settings of the store say. This happens on the thread of the caller
/// that brings them, so that the store-journal thread has fewer bytes to handle. A value is stored
/// compressed only if this makes it shorter by at least an eighth. Otherwise decompressing it would
/// cost more than the room is worth.
///
/// Where the compression of the store is missing, values are stored as they are. So a node can take
/// the lead without it. Safe for concurrent use.
public final class Compressor {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private final Supplier<StoreSettings> settings;
    private final Compressions compressions;
    private final int bytesMin;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /// @param settings returns the present settings of the store
    /// @param bytesMin the length below which values are stored as they are
    public Compressor(Supplier<StoreSettings> settings, Compressions compressions, int bytesMin) {
        this.settings = settings;
        this.compressions = compressions;
        this.bytesMin = bytesMin;
    }

    /// Makes sure that the compression which new settings name works here, if it is another one
    /// than before.
    ///
    /// @throws dev.longboat.api.CompressionException when it is missing, or does not work
    public void check(StoreSettings wished) {
        if (!wished.compression().equals(settings.get().compression())) {
            wished.compression().ifPresent(compressions::named);
        }
    }

    /// Returns the compression for new values.
    private Optional<ValueCompression> chosen() {
        Optional<String> name = settings.get().compression();
        Optional<ValueCompression> found = name.flatMap(compressions::find);
        if (name.isPresent() && found.isEmpty() && !hasWarned.getAndSet(true)) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "new values are stored as they are: the store compresses them by " + name.get()
                            + ", which is not on the class path");
        }
        return found;
    }

    /// Bytes to store, with what is needed to turn them into the value again.
    ///
    /// @param compression the id of the compression; 0 when the bytes are the value itself
    /// @param length the length of the value
    public record Content(ByteBuffer stored, int compression, int length) {}

    /// Returns the transaction with its values compressed, except for values longer than `longest`.
    Transaction compress(Transaction transaction, int longest, Copies copies) {
        return chosen().isEmpty()
                ? transaction
                : NewValues.replace(
                        transaction, value -> value.bytes().length <= longest ? compress(value, copies) : value);
    }

    private NewValue compress(NewValue.Bytes value, Copies copies) {
        Content content = compress(ByteBuffer.wrap(value.bytes()), copies);
        return content.compression() == 0
                ? value
                : new CompressedValue(
                        content.compression(),
                        content.length(),
                        content.stored().array());
    }

    /// Compresses a piece of a value if that is worth it and there is room for the copy. The
    /// compressed bytes fill an array of their own.
    public Content compress(ByteBuffer piece, Copies copies) {
        int length = piece.remaining();
        Optional<ValueCompression> compression =
                length < bytesMin || length > Compressions.LENGTH_MAX ? Optional.empty() : chosen();
        if (compression.isEmpty()) {
            return new Content(piece, 0, length);
        }
        byte[] source;
        int offset;
        if (piece.hasArray()) {
            source = piece.array();
            offset = piece.arrayOffset() + piece.position();
        } else {
            source = new byte[length];
            piece.duplicate().get(source);
            offset = 0;
        }
        byte[] target = new byte[length - Math.ceilDiv(length, 8)];
        int bytes = compress(compression.get(), source, offset, length, target);
        if (bytes < 1 || bytes > target.length || !copies.tryKeep(bytes)) {
            return new Content(piece, 0, length);
        }
        ByteBuffer stored = ByteBuffer.wrap(Arrays.copyOf(target, bytes));
        return new Content(stored, compression.get().id(), length);
    }

    private static int compress(ValueCompression compression, byte[] source, int offset, int length, byte[] target) {
        try {
            return compression.compress(source, offset, length, target);
        } catch (RuntimeException _) {
            return 0; // The value is stored as it is, which only takes more room.
        }
    }
}
