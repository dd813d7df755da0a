package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.text.MalformedTextException;
import java.io.IOException;
import java.io.Reader;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/// The text that a parser reads, and the sink of the pairs that it finds. Confined to one thread.
///
/// Parsers gather a value in memory, however long it is. So the text fails when too much of it has
/// been read without a pair.
final class Input extends Reader {
    static final int HEAD_CHARS = 512 << 10;

    /// Allows the longest value with each of its characters escaped by one more.
    private static final long PENDING_CHARS_MAX = 2L * (Pair.VALUE_BYTES_MAX + HEAD_CHARS);

    /// Each key repeats the names above it, so a short text can stand for gigabytes of keys. They
    /// may have this many bytes, and [#KEY_BYTES_FOR_A_CHAR] more for each character of the text.
    private static final long KEY_BYTES_FREE = 32 << 20;

    private static final int KEY_BYTES_FOR_A_CHAR = 100;

    private final Decoding decoding;
    private final ReadOptions options;
    private final Documents documents;
    private final String head;
    private final Map<Warning.Kind, LongSummaryStatistics> noted = new EnumMap<>(Warning.Kind.class);
    private int headCharsRead;
    private long pendingChars;
    private long charsRead;
    private long keyBytes;
    private long line = 1;

    Input(Decoding decoding, ReadOptions options, Documents documents) throws IOException {
        this.decoding = decoding;
        this.options = options;
        this.documents = documents;
        char[] chars = new char[HEAD_CHARS];
        this.head = new String(chars, 0, fill(chars, 0, chars.length));
    }

    ReadOptions options() {
        return options;
    }

    Documents documents() {
        return documents;
    }

    /// Whether [#head] is the whole text.
    boolean isShort() {
        return head.length() < HEAD_CHARS;
    }

    /// Returns the beginning of the text, which is read again by [#read].
    String head() {
        return head;
    }

    /// Notes the line in which the next pair begins.
    void beginPair(long line) {
        this.line = line;
        pendingChars = 0;
    }

    void add(String key, String value, long line) throws IOException {
        add(utf8(key, line), utf8(value, line), line);
    }

    void add(byte[] key, byte[] value, long line) throws IOException {
        add(key, value, line, Pair.PERMANENT);
    }

    void add(byte[] key, byte[] value, long line, long expiresMillis) throws IOException {
        keyBytes += key.length;
        if (keyBytes > KEY_BYTES_FREE + KEY_BYTES_FOR_A_CHAR * Math.max(charsRead, head.length())) {
            throw new FormatException(line, Problem.NAMES_REPEATED, KEY_BYTES_FOR_A_CHAR);
        }
        documents.add(key, value, line, expiresMillis);
        beginPair(line);
    }

    /// Notes a line for a warning that counts lines and names the first.
    void note(Warning.Kind kind, long line) {
        noted.computeIfAbsent(kind, _ -> new LongSummaryStatistics()).accept(line);
    }

    /// Adds the warnings for what was noted.
    void warn(List<Warning> warnings) {
        noted.forEach((kind, lines) -> warnings.add(kind.with(lines.getCount(), lines.getMin())));
    }

    /// Drops a byte order mark before a line, where it stays when files are concatenated.
    static String withoutMark(String line) {
        return line.startsWith("\ufeff") ? line.substring(1) : line;
    }

    static byte[] utf8(String text, long line) throws FormatException {
        byte[] bytes = text.getBytes(UTF_8);
        if (!new String(bytes, UTF_8).equals(text)) { // Half of a surrogate pair has become a `?`.
            throw new FormatException(line, Problem.SURROGATE);
        }
        return bytes;
    }

    static byte[] base64(String text, long line) throws FormatException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            throw new FormatException(line, Problem.BASE64);
        }
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        int count = Math.min(length, head.length() - headCharsRead);
        head.getChars(headCharsRead, headCharsRead + count, target, offset);
        headCharsRead += count;
        count += isShort() ? 0 : fill(target, offset + count, length - count);
        pendingChars += count;
        charsRead += count;
        if (pendingChars > PENDING_CHARS_MAX) {
            throw FormatException.valueTooLong(line);
        }
        return count == 0 && length > 0 ? -1 : count;
    }

    /// Reads until the target is full or the text ends, and returns the number of characters.
    private int fill(char[] target, int offset, int length) throws IOException {
        int count = 0;
        try {
            while (count < length) {
                int more = decoding.text().read(target, offset + count, length - count);
                if (more < 0) {
                    break;
                }
                count += more;
            }
            return count;
        } catch (MalformedTextException e) {
            long badLine = Long.parseLong(e.place().substring(1));
            throw options.encoding().orElse(UTF_8).equals(UTF_8)
                    ? new FormatException(badLine, Problem.ENCODING)
                    : new FormatException(
                            badLine,
                            Problem.NOT_IN_ENCODING,
                            decoding.encoding().name());
        }
    }

    /// Leaves the stream to its owner.
    @Override
    public void close() {}
}
