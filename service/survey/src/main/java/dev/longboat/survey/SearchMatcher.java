package dev.longboat.survey;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Value;
import java.util.Locale;

/// Does a [Search] for one page, and counts the work. Confined to one thread.
final class SearchMatcher {
    /// How many bytes a page may have to compare in search of a text, which can nearly fit at each
    /// place of each key or value.
    private static final long COMPARED_BYTES_MAX = 1 << 27;

    /// How many bytes of values a page may read.
    private static final long READ_BYTES_MAX = 8 << 20;

    private static final int VALUE_BYTES_MAX = 1 << 20;

    private final Search search;
    private final String wanted;
    private final boolean readsValues;
    private long comparedBytes;
    private long readBytes;

    SearchMatcher(String contains, Search search) {
        byte[] text = contains.getBytes(UTF_8);
        this.search = search;
        this.wanted = comparable(text);
        this.readsValues = search.inValues() && text.length <= COMPARED_BYTES_MAX / VALUE_BYTES_MAX;
    }

    /// Whether the page has to end.
    boolean isSpent() {
        return comparedBytes > COMPARED_BYTES_MAX || readBytes > READ_BYTES_MAX;
    }

    /// Whether the key of an event has the text, or else its value. May block on disk.
    boolean matches(KeyEvent event) {
        return wanted.isEmpty()
                || isIn(event.key().bytes())
                || (readsValues && event instanceof KeyEvent.Put(var pair) && isIn(pair.value()));
    }

    /// A value that is damaged or gone is not found, so that the others can be.
    private boolean isIn(Value value) {
        if (value.size() > VALUE_BYTES_MAX) {
            return false;
        }
        readBytes += value.size();
        try {
            return isIn(value.bytes());
        } catch (CorruptionException | CompressionException | RevisionException _) {
            return false;
        }
    }

    private boolean isIn(byte[] bytes) {
        comparedBytes += (long) bytes.length * wanted.length();
        return comparable(bytes).contains(wanted);
    }

    /// Returns text in capitals, which unlike small letters do not depend on their neighbours, or
    /// text with one character for each byte.
    private String comparable(byte[] bytes) {
        return search.ignoresCase() ? new String(bytes, UTF_8).toUpperCase(Locale.ROOT) : new String(bytes, ISO_8859_1);
    }
}
