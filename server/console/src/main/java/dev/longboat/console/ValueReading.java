package dev.longboat.console;

import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/// Reads the values of one answer, and decides how much of each the answer carries. All values of a
/// list share a budget, so no list reads more than some MiB from the disk. If a value of a list is
/// damaged or gone, it is left out and the list can still be read. Confined to one thread.
final class ValueReading {
    private static final int VALUE_BYTES_MAX = 1 << 20;
    private static final int CUT_BYTES = 200;
    private static final int WHOLE_BYTES_MAX = 8 << 10;

    /// What the values of a list may have together, if the list shows the beginning of each.
    private static final long CUT_LIST_BYTES_MAX = 8 << 20;

    /// How many bytes of values a list may have that shows each one whole. The page asks for
    /// the others one by one.
    private static final long WHOLE_LIST_BYTES_MAX = 1 << 20;

    /// How long a single value may be as JSON, where a byte can take six.
    private static final int JSON_BYTES_MAX = 3 << 20;

    private final int readBytesMax;
    private final int shownBytesMax;
    private long bytesLeft;

    private ValueReading(int readBytesMax, int shownBytesMax, long listBytesMax) {
        this.readBytesMax = readBytesMax;
        this.shownBytesMax = shownBytesMax;
        this.bytesLeft = listBytesMax;
    }

    /// For lists that show the beginning of each value.
    static ValueReading cut() {
        return new ValueReading(VALUE_BYTES_MAX, CUT_BYTES, CUT_LIST_BYTES_MAX);
    }

    /// For lists whose values are compared, so that half of one is of no use.
    static ValueReading whole() {
        return new ValueReading(WHOLE_BYTES_MAX, WHOLE_BYTES_MAX, WHOLE_LIST_BYTES_MAX);
    }

    /// For the values that a transaction has asked for.
    static ValueReading asked() {
        return new ValueReading(VALUE_BYTES_MAX, VALUE_BYTES_MAX, WHOLE_LIST_BYTES_MAX);
    }

    /// Returns the beginning of a value that is not stored yet.
    static ShownValue beginning(byte[] value) {
        return shown(value, CUT_BYTES);
    }

    /// Returns what a list shows of a value. May block on disk.
    ShownValue read(KeyValue pair) {
        return show(pair.value());
    }

    /// The same for a value that is no version of this store.
    ShownValue show(Value value) {
        long size = value.size();
        if (size > readBytesMax || size > bytesLeft) {
            return ShownValue.OMITTED;
        }
        bytesLeft -= size;
        try {
            return shown(value.bytes(), shownBytesMax);
        } catch (CorruptionException | CompressionException | RevisionException _) {
            return ShownValue.OMITTED;
        }
    }

    /// Returns a value that was asked for by its key. May block on disk.
    ///
    /// @throws dev.longboat.api.StoreException when it cannot be read
    static ShownValue single(KeyValue pair) {
        if (pair.value().size() > VALUE_BYTES_MAX) {
            return ShownValue.OMITTED;
        }
        ShownValue shown = shown(pair.value().bytes(), VALUE_BYTES_MAX);
        return pair.value().size() > JSON_BYTES_MAX / 8 && Json.bytes(shown).length > JSON_BYTES_MAX
                ? ShownValue.OMITTED
                : shown;
    }

    private static ShownValue shown(byte[] value, int bytesMax) {
        Optional<Boolean> isCut = Json.ifTrue(value.length > bytesMax);
        Optional<String> text = Utf8.decode(value);
        if (text.isPresent()) {
            return new ShownValue(
                    isCut.map(_ -> start(value, bytesMax)).or(() -> text), Optional.empty(), isCut, Optional.empty());
        }
        byte[] start = isCut.isPresent() ? Arrays.copyOf(value, bytesMax) : value;
        return new ShownValue(
                Optional.empty(), Optional.of(Base64.getEncoder().encodeToString(start)), isCut, Optional.empty());
    }

    /// Returns the first characters of a text that take at most the given number of bytes.
    ///
    /// @param bytes the text, longer than `bytesMax`
    private static String start(byte[] bytes, int bytesMax) {
        int end = bytesMax;
        while (end > 0 && (bytes[end] & 0xc0) == 0x80) { // Within a character.
            end--;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }
}
