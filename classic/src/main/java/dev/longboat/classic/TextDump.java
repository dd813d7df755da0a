package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes one JSON object of all pairs at one moment, chunk by chunk. Of each value, only one piece
/// is in memory. Confined to one thread at a time.
final class TextDump implements AutoCloseable {
    private static final int CHUNK_CHARS = 64 << 10;
    private static final byte[] NOTHING = {};

    private final GuardedStore store;
    private final JsonText text = new JsonText();
    private @Nullable GuardedSnapshot moment;
    private @Nullable KeyCursor cursor;
    /// The rest of the value that is being written.
    private Iterator<byte[]> pieces = Collections.emptyIterator();

    private boolean inValue;
    private boolean first = true;
    private boolean ended;

    /// @param store passes a barrier before the first chunk is asked for
    TextDump(GuardedStore store) {
        this.store = store;
    }

    /// Returns the next chunk, or nothing at the end. May wait for the disk.
    Optional<byte[]> next() {
        StringBuilder out = new StringBuilder();
        while (!ended && out.length() < CHUNK_CHARS) {
            if (inValue) {
                writePiece(out);
            } else {
                writeNext(out);
            }
        }
        return out.isEmpty() ? Optional.empty() : Optional.of(out.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private void writePiece(StringBuilder out) {
        if (pieces.hasNext()) {
            text.write(pieces.next(), false, out);
        } else {
            text.write(NOTHING, true, out);
            out.append('"');
            inValue = false;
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
        text.write(pair.key().bytes(), true, out);
        out.append("\": \"");
        pieces = pair.value().pieces().iterator();
        inValue = true;
        first = false;
    }

    private KeyCursor cursor() {
        KeyCursor opened = cursor;
        if (opened == null) {
            GuardedSnapshot now = store.locally(store::snapshot);
            moment = now;
            opened = now.range(KeyRange.all(), Order.ASCENDING);
            cursor = opened;
        }
        return opened;
    }

    @Override
    public void close() {
        ended = true;
        try (GuardedSnapshot _ = moment;
                KeyCursor _ = cursor) {
            pieces = Collections.emptyIterator();
        }
    }
}
