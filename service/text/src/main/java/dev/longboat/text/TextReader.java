package dev.longboat.text;

import static java.nio.charset.CodingErrorAction.REPLACE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/// Reads a text that a person has written, and names the line that cannot be decoded. The text is
/// UTF-8, or UTF-16 if it begins with a byte order mark. Line ends stay as they are. After a
/// [MalformedTextException] a caller may read on. Confined to one thread.
public final class TextReader extends Reader {
    /// The character that a byte order mark decodes to.
    public static final char BYTE_ORDER_MARK = ByteOrderMark.UTF_BOM;

    /// Stands for bytes that cannot be decoded. A sound text has it only as the end of a pair.
    private static final char MALFORMED = Character.MAX_LOW_SURROGATE;

    private final Reader in;
    private final String name;
    private final @Nullable ByteOrderMark mark;
    private long line = 1;
    private long offset;
    private char previous;
    private boolean isNoText;

    private TextReader(InputStream bytes, String name, Charset unmarked) throws IOException {
        InputStream start = new BufferedInputStream(bytes);
        start.mark(1);
        int first = start.read();
        start.reset();
        // The search for a mark waits for three bytes, and a typed line may have fewer.
        InputStream source = first < ByteOrderMark.UTF_8.get(0) ? start : withoutMark(start);
        this.mark = source instanceof BOMInputStream marked ? marked.getBOM() : null;
        CharsetDecoder decoder = (mark == null ? unmarked : Charset.forName(mark.getCharsetName())).newDecoder();
        decoder.onMalformedInput(REPLACE).onUnmappableCharacter(REPLACE).replaceWith(String.valueOf(MALFORMED));
        this.in = new InputStreamReader(source, decoder);
        this.name = name;
    }

    private static InputStream withoutMark(InputStream bytes) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }

    /// Opens a file, which may also be a named pipe.
    public static TextReader open(Path file) throws IOException {
        InputStream bytes = Files.newInputStream(file);
        try {
            return of(bytes, file.toString());
        } catch (IOException e) {
            IOUtils.closeQuietly(bytes);
            throw e;
        }
    }

    /// Returns a reader of a stream, which messages call by this name. Closing it closes the
    /// stream.
    public static TextReader of(InputStream in, String name) throws IOException {
        return of(in, name, UTF_8);
    }

    /// Returns a reader of a stream in this encoding, unless a byte order mark names another.
    public static TextReader of(InputStream in, String name, Charset encoding) throws IOException {
        return new TextReader(in, name, encoding);
    }

    /// Like [#of], but takes no byte from the stream beyond the line that is being read. Another
    /// program can then read the lines after it.
    public static TextReader unbuffered(InputStream in, String name) throws IOException {
        return of(new ByteByByte(in), name);
    }

    /// Returns the whole text of a file.
    public static String readString(Path file) throws IOException {
        try (TextReader reader = open(file)) {
            return IOUtils.toString(reader);
        }
    }

    /// Returns the next line without its LF or CRLF; empty at the end of the text.
    public Optional<String> readLine() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int next = read(); next >= 0; next = next == '\n' ? -1 : read()) {
            text.append((char) next);
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text.toString().replaceFirst("\r?\n?\\z", ""));
    }

    /// Returns the name of the text and the number of the line that is read next, such as
    /// `lb.yaml:3`. LF, CRLF and CR each end a line.
    public String place() {
        return name + ":" + line;
    }

    /// Returns whether the text begins with the byte order mark of UTF-8.
    public boolean hasUtf8Mark() {
        return ByteOrderMark.UTF_8.equals(mark);
    }

    @Override
    public int read(char[] target, int from, int length) throws IOException {
        int count = isNoText ? -1 : in.read(target, from, length);
        for (int i = from; i < from + count; i++) {
            check(target[i]);
        }
        return count;
    }

    /// UTF-16 without a mark and UTF-32 are decoded without an error, as a text full of NULs. So a
    /// NUL among the first two characters ends the text.
    private void check(char next) throws MalformedTextException {
        char last = previous;
        previous = next;
        isNoText = offset++ < 2 && next == 0;
        if (isNoText || (next == MALFORMED && !Character.isHighSurrogate(last))) {
            throw new MalformedTextException(place());
        } else if (next == '\r' || (next == '\n' && last != '\r')) {
            line++;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /// Keeps a decoder from reading ahead.
    private static final class ByteByByte extends InputStream {
        private final InputStream in;

        ByteByByte(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            return in.read();
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            return in.read(target, from, Math.min(length, 1));
        }
    }
}
