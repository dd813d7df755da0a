package dev.longboat.text;

import static java.nio.charset.CodingErrorAction.REPLACE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;

/// Reads a text that a person has written, and names the line that cannot be decoded. The text is
/// UTF-8, or UTF-16 if it begins with a byte order mark. Line ends stay as they are. A caller that
/// takes single characters may read on after a [MalformedTextException]. Confined to one thread.
public final class TextReader extends Reader {
    /// The character that a byte order mark decodes to.
    public static final char BYTE_ORDER_MARK = ByteOrderMark.UTF_BOM;

    /// Stands for bytes that cannot be decoded. A sound text has it only as the end of a pair.
    private static final char MALFORMED = Character.MAX_LOW_SURROGATE;

    private final InputStream bytes;
    private final Reader in;
    private final String name;
    private final @Nullable ByteOrderMark mark;

    /// UTF-16 without a mark and UTF-32 are decoded without an error, as a text full of NULs. So a
    /// text that has a NUL in its first two bytes, or its first two characters, ends there.
    private final boolean beginsWithNul;

    private final boolean refusesC1Controls;

    private long charsRead;
    private long line = 1;
    private int previous = -1;
    private boolean isAtEnd;

    private TextReader(InputStream bytes, String name, Charset unmarked, boolean refusesC1Controls) throws IOException {
        this.bytes = bytes;
        this.name = name;
        this.refusesC1Controls = refusesC1Controls;
        // Nothing here may wait for bytes beyond the first line, because a user may be typing.
        byte[] first = bytes.readNBytes(1);
        this.isAtEnd = first.length == 0;
        int second = isAtEnd || first[0] == '\n' ? -1 : bytes.read();
        byte[] head = second < 0 ? first : new byte[] {first[0], (byte) second};
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(head), CloseShieldInputStream.wrap(bytes));
        InputStream source = second >= 0 && first[0] < 0 ? withoutMark(all) : all;
        this.mark = source instanceof BOMInputStream marked ? marked.getBOM() : null;
        this.beginsWithNul = mark == null && new String(head, unmarked).contains("\0");
        CharsetDecoder decoder = (mark == null ? unmarked : Charset.forName(mark.getCharsetName())).newDecoder();
        decoder.onMalformedInput(REPLACE).onUnmappableCharacter(REPLACE).replaceWith(String.valueOf(MALFORMED));
        this.in = new InputStreamReader(source, decoder);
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
        return new TextReader(in, name, encoding, false);
    }

    /// Returns a reader of a stream that is only presumed to be ISO 8859-1. The bytes 0x80 to 0x9F
    /// are malformed: they are controls there, but `€`, quotes and dashes in Windows-1252.
    public static TextReader presumingLatin(InputStream in, String name) throws IOException {
        return new TextReader(in, name, ISO_8859_1, true);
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

    /// Returns whether the mark is one of UTF-16. There, half a character takes the next one with
    /// it, which may be a line end.
    public boolean isUtf16() {
        return mark != null && !hasUtf8Mark();
    }

    @Override
    public int read(char[] target, int from, int length) throws IOException {
        int count = isAtEnd ? -1 : in.read(target, from, length);
        for (int i = from; i < from + count; i++) {
            check(target[i]);
        }
        return count;
    }

    private void check(char next) throws MalformedTextException {
        int last = previous;
        previous = next;
        isAtEnd = charsRead++ < 2 && (beginsWithNul || next == 0);
        if (isAtEnd
                || (next == MALFORMED && !Character.isHighSurrogate((char) last))
                || (refusesC1Controls && next >= 0x80 && next <= 0x9f)) {
            throw new MalformedTextException(place());
        } else if (next == '\r' || (next == '\n' && last != '\r')) {
            line++;
        }
    }

    @Override
    public void close() throws IOException {
        bytes.close();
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
