package dev.longboat.classic;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.grpc.method.Scan;
import dev.longboat.grpc.method.ValueBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes one JSON object of all pairs at one moment, chunk by chunk. Of each value, only one piece
/// is in memory. What is kept between chunks is counted, or released if there is no room for it.
/// Confined to one thread at a time, except for [#isInTheWay()].
final class TextDump extends Scan {
    private static final int CHUNK_CHARS = 64 << 10;

    /// The most bytes that are written at a time. Each may become six characters.
    private static final int SLICE_BYTES = 16 << 10;

    private final ConnectionBudget budget;
    private final JsonText text = new JsonText();

    /// The rest of the key that is being written.
    private ByteBuffer key = ByteBuffer.allocate(0);

    /// The rest of its value; null between pairs.
    private @Nullable ValueBytes value;

    /// The bytes taken from the connection's budget for what has been read and not written.
    private int takenBytes;

    private boolean first = true;
    private boolean ended;

    /// @param store passes a barrier before the first chunk is asked for
    TextDump(GuardedStore store, ConnectionBudget budget) {
        super(() -> store.locally(store::snapshot), now -> now.range(KeyRange.all(), Order.ASCENDING));
        this.budget = budget;
    }

    /// Returns the next chunk, or nothing at the end. May wait for the disk.
    Optional<byte[]> next() {
        giveBack();
        StringBuilder out = new StringBuilder();
        while (!ended && out.length() < CHUNK_CHARS) {
            if (key.hasRemaining()) {
                writeKey(out);
            } else if (value != null) {
                writeValue(value, out);
            } else {
                writeNext(out);
            }
        }
        rest();
        return out.isEmpty() ? Optional.empty() : Optional.of(out.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private void rest() {
        int bytes = (value == null ? 0 : value.heldBytes()) + cursor().bytesAhead();
        if (budget.tryTake(bytes)) {
            takenBytes = bytes;
            return;
        }
        cursor().dropAhead();
        if (value != null) {
            value.release();
        }
    }

    private void giveBack() {
        budget.give(takenBytes);
        takenBytes = 0;
    }

    private void writeKey(StringBuilder out) {
        ByteBuffer slice = key.slice(key.position(), Math.min(SLICE_BYTES, key.remaining()));
        key.position(key.position() + slice.remaining());
        text.write(slice, !key.hasRemaining(), out);
        if (!key.hasRemaining()) {
            out.append("\": \"");
        }
    }

    private void writeValue(ValueBytes rest, StringBuilder out) {
        if (!rest.isEmpty()) {
            ByteBuffer slice = rest.take(SLICE_BYTES);
            text.write(slice, rest.isEmpty(), out);
        }
        if (rest.isEmpty()) {
            out.append('"');
            value = null;
        }
    }

    private void writeNext(StringBuilder out) {
        KeyCursor pairs = cursor();
        if (first) {
            out.append('{');
        }
        if (!pairs.next()) {
            out.append('}');
            ended = true;
            return;
        }
        KeyValue pair = pairs.current();
        out.append(first ? "\"" : ", \"");
        key = ByteBuffer.wrap(pair.key().bytes());
        value = new ValueBytes(pair.value());
        first = false;
    }

    @Override
    public void close() {
        ended = true;
        giveBack();
        super.close();
    }
}
