package dev.longboat.engine.internal.read;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyValue;
import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.journal.Pointer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A cursor that runs ahead of its reader and loads small values together. Values that were written
/// one after another lie next to each other, so one read loads many. The cursor runs further ahead
/// the longer it is read, so that a short look costs little, and not at all while the values lie in
/// their rows. Confined to one thread at a time. Lifetime: owns the cursor under it.
public final class FetchingCursor implements KeyCursor {
    private static final int AHEAD_MIN = 4;
    private static final int AHEAD_MAX = 256;
    private static final int AHEAD_BYTES_MAX = 1 << 20;

    /// For so many values, the cursor stops running ahead if they lie apart. Whatever it read
    /// beyond the end of a short look would only cost further reads.
    private static final int SHORT_LOOK_VALUES = 32;

    private static final int NEAR_BYTES = 64 << 10;

    /// Keys cannot be dropped like values, so fewer bytes of them are read ahead.
    private static final int AHEAD_KEY_BYTES_MAX = 64 << 10;

    /// The longest value that is loaded ahead. Longer ones are read when they are asked for.
    private static final int VALUE_BYTES_MAX = 128 << 10;

    /// The first values of a list enter the cache, up to this many bytes. Short lists are read
    /// again and again, and in an old store their values lie far apart.
    private static final int CACHED_BYTES_MAX = 1 << 20;

    private final KeyCursor keys;
    private final ValueReader values;
    private final Deque<Fetched> ahead = new ArrayDeque<>();
    private int bytesAhead;
    private long bytesFetched;
    private long valuesFetched;
    private int aheadMax = AHEAD_MIN;
    private @Nullable KeyValue current;

    /// Why there is no way past the keys that are ahead. The reader is told when he gets there.
    private @Nullable StoreException failure;

    /// A pair that is ahead. Confined to the cursor.
    private static final class Fetched {
        private final KeyValue pair;

        /// The stored bytes of the value, while they are in memory.
        private byte @Nullable [] bytes;

        Fetched(KeyValue pair) {
            this.pair = pair;
        }
    }

    public FetchingCursor(KeyCursor keys, ValueReader values) {
        this.keys = keys;
        this.values = values;
    }

    @Override
    public boolean next() {
        if (ahead.isEmpty()) {
            current = advance() ? keys.current() : null;
            if (current != null && !current.value().isLoaded()) {
                fetch(current);
            }
        }
        if (!ahead.isEmpty()) {
            current = take(ahead.removeFirst());
        }
        if (current == null && failure != null) {
            throw failure;
        }
        return current != null;
    }

    private KeyValue take(Fetched next) {
        byte[] bytes = next.bytes;
        if (bytes == null) {
            return next.pair;
        }
        bytesAhead -= bytes.length;
        return new KeyValue(next.pair.version(), StoredValue.of(next.pair).loaded(bytes));
    }

    @Override
    public KeyValue current() {
        if (current == null) {
            throw new IllegalStateException("the cursor stands on no key");
        }
        return current;
    }

    @Override
    public int bytesAhead() {
        return bytesAhead;
    }

    @Override
    public void dropAhead() {
        if (bytesAhead > 0) {
            ahead.forEach(each -> each.bytes = null);
            bytesAhead = 0;
            aheadMax = AHEAD_MIN;
        }
    }

    @Override
    public void close() {
        keys.close();
    }

    /// Loads the value of a pair, together with those of the next pairs.
    private void fetch(KeyValue first) {
        List<Fetched> small = new ArrayList<>();
        List<Pointer> pointers = new ArrayList<>();
        long bytes = 0;
        long keyBytes = 0;
        do {
            Fetched next = new Fetched(ahead.isEmpty() ? first : keys.current());
            keyBytes += next.pair.key().size();
            Optional<Pointer> pointer = StoredValue.of(next.pair).smallRead(VALUE_BYTES_MAX);
            if (pointer.isPresent()) {
                small.add(next);
                pointers.add(pointer.get());
                bytes += pointer.get().length();
            }
            ahead.add(next);
        } while (ahead.size() < aheadMax && bytes < AHEAD_BYTES_MAX && keyBytes < AHEAD_KEY_BYTES_MAX && advance());
        List<byte[]> read = pointers.isEmpty() ? List.of() : readIfWhole(pointers);
        bytesFetched += bytes;
        for (int i = 0; i < read.size(); i++) {
            small.get(i).bytes = read.get(i);
            bytesAhead += read.get(i).length;
        }
        valuesFetched += ahead.size();
        aheadMax = valuesFetched < SHORT_LOOK_VALUES && areApart(pointers) ? 1 : Math.min(AHEAD_MAX, 2 * aheadMax);
    }

    /// Whether no value lies close to the one before it, so that each takes a read of its own.
    private static boolean areApart(List<Pointer> pointers) {
        for (int i = 1; i < pointers.size(); i++) {
            Pointer before = pointers.get(i - 1);
            Pointer next = pointers.get(i);
            if (before.segment() == next.segment() && Math.abs(next.offset() - before.offset()) < NEAR_BYTES) {
                return false;
            }
        }
        return true;
    }

    private boolean advance() {
        try {
            return failure == null && keys.next();
        } catch (StoreException e) {
            failure = e;
            return false;
        }
    }

    /// Returns all of these values, or none if one is damaged. Each is then read when it is asked
    /// for, so that only the damaged one is refused.
    private List<byte[]> readIfWhole(List<Pointer> pointers) {
        try {
            return values.readAll(pointers, bytesFetched < CACHED_BYTES_MAX);
        } catch (CorruptionException _) {
            return List.of();
        }
    }
}
