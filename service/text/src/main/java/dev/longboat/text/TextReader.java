package dev.longboat.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a text that a person has written: UTF-8, or UTF-16 if it begins with a byte order mark.
/// The mark is dropped, and line ends stay as they are. Confined to one thread.
///
/// It streams, and returns what has arrived without waiting for more. Bytes that cannot be decoded
/// throw a [MalformedTextException] once everything before them has been read. They are skipped, so
/// a caller may read on.
public final class TextReader extends Reader {
    /// The character that a byte order mark decodes to.
    public static final char BYTE_ORDER_MARK = '\ufeff';

    private static final char REPLACEMENT = '\ufffd';
    private static final Pattern LINE_END = Pattern.compile("\r?\n?\\z");
    private static final int BUFFER_BYTES = 8192;

    /// The number of bytes at the beginning of a text that decide its encoding.
    private static final int HEAD_BYTES = 4;

    private final InputStream in;
    private final String name;
    private final int readBytesMax;
    private final Charset unmarked;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_BYTES).flip();

    /// Null until the beginning of the text has been read.
    private @Nullable CharsetDecoder decoder;

    private boolean hasMark;
    private boolean isAtEnd;
    private long line = 1;
    private char previous;

    private TextReader(InputStream in, String name, int readBytesMax, Charset unmarked) {
        this.unmarked = unmarked;
        this.in = in;
        this.name = name;
        this.readBytesMax = readBytesMax;
    }

    /// Opens a file, which may also be a named pipe.
    public static TextReader open(Path file) throws IOException {
        return of(Files.newInputStream(file), file.toString());
    }

    /// Returns a reader of a stream. Closing it closes the stream.
    ///
    /// @param name what messages call the text
    public static TextReader of(InputStream in, String name) {
        return of(in, name, UTF_8);
    }

    /// Returns a reader of a stream in this encoding, unless a byte order mark names another.
    public static TextReader of(InputStream in, String name, Charset encoding) {
        return new TextReader(in, name, BUFFER_BYTES, encoding);
    }

    /// Like [#of], but takes no byte from the stream beyond the line that is being read. Another
    /// program can then read the lines after it.
    public static TextReader unbuffered(InputStream in, String name) {
        return new TextReader(in, name, 1, UTF_8);
    }

    /// Returns the whole text of a file.
    public static String readString(Path file) throws IOException {
        try (TextReader reader = open(file)) {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            return text.toString();
        }
    }

    /// Returns the rest of a text in the PEM form. Its content is ASCII, but the comments around it
    /// may be in any encoding, so what cannot be decoded becomes U+FFFD. The byte order marks of
    /// files that were joined are dropped too.
    public String readPem() throws IOException {
        StringWriter text = new StringWriter();
        while (true) {
            try {
                transferTo(text);
                return text.toString().replace(String.valueOf(BYTE_ORDER_MARK), "");
            } catch (MalformedTextException e) {
                text.append(REPLACEMENT);
            }
        }
    }

    /// Returns the next line without its LF or CRLF; empty at the end of the text.
    ///
    /// @throws MalformedTextException if the line cannot be decoded; all of it is skipped
    public Optional<String> readLine() throws IOException {
        StringBuilder text = new StringBuilder();
        MalformedTextException malformed = null;
        int next = 0;
        while (next >= 0 && next != '\n') {
            try {
                next = read();
                text.append(next < 0 ? "" : Character.toString(next));
            } catch (MalformedTextException e) {
                malformed = e;
            }
        }
        if (malformed != null) {
            throw malformed;
        }
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(LINE_END.matcher(text).replaceFirst(""));
    }

    /// Returns the name of the text and the number of the line that is read next, such as
    /// `lb.yaml:3`. LF, CRLF and CR each end a line.
    public String place() {
        return name + ":" + line;
    }

    /// Returns whether what has been read began with the byte order mark of UTF-8.
    public boolean hasUtf8Mark() {
        return hasMark && decoder != null && decoder.charset().equals(UTF_8);
    }

    @Override
    public int read() throws IOException {
        return hasChars() ? counted(chars.get()) : -1;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length > 0 && !hasChars()) {
            return -1;
        }
        int count = Math.min(length, chars.remaining());
        chars.get(target, offset, count);
        for (int i = offset; i < offset + count; i++) {
            counted(target[i]);
        }
        return count;
    }

    private char counted(char next) {
        if (next == '\r' || (next == '\n' && previous != '\r')) {
            line++;
        }
        previous = next;
        return next;
    }

    /// Decodes until there is a character to take, and returns false at the end of the text.
    private boolean hasChars() throws IOException {
        CharsetDecoder decoding = decoder != null ? decoder : begin();
        while (!chars.hasRemaining()) {
            CoderResult result = decoding.decode(bytes, chars.clear(), isAtEnd);
            if (chars.flip().hasRemaining()) {
                break;
            } else if (result.isError()) {
                // One code unit, because the next one may be a line end or a quote.
                int unitBytes = decoding.charset().equals(UTF_8) ? 1 : 2;
                bytes.position(bytes.position() + Math.min(unitBytes, result.length()));
                throw new MalformedTextException(place());
            } else if (isAtEnd) {
                return false;
            }
            fill();
        }
        return true;
    }

    /// Chooses the encoding, and moves past the byte order mark. UTF-16 without a mark and UTF-32
    /// would be decoded without an error, as a text full of NULs. So a text with a NUL among its
    /// first two characters is skipped whole.
    private CharsetDecoder begin() throws IOException {
        while (!isAtEnd && bytes.remaining() < HEAD_BYTES && !endsWithLineFeed()) {
            fill();
        }
        Charset charset = unmarked;
        for (Charset each : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            ByteBuffer mark = each.encode(String.valueOf(BYTE_ORDER_MARK));
            if (!hasMark && head(mark.limit()).equals(mark)) {
                charset = each;
                hasMark = true;
                bytes.position(mark.limit());
            }
        }
        decoder = charset.newDecoder();
        if (charset.decode(head(2)).toString().indexOf('\0') >= 0) {
            bytes.position(bytes.limit());
            isAtEnd = true;
            throw new MalformedTextException(place());
        }
        return decoder;
    }

    private boolean endsWithLineFeed() {
        return bytes.hasRemaining() && bytes.get(bytes.limit() - 1) == '\n';
    }

    private ByteBuffer head(int bytesMax) {
        return bytes.slice(bytes.position(), Math.min(bytesMax, bytes.remaining()));
    }

    private void fill() throws IOException {
        bytes.compact();
        try {
            int count = in.read(bytes.array(), bytes.position(), Math.min(readBytesMax, bytes.remaining()));
            isAtEnd = count < 0;
            bytes.position(bytes.position() + Math.max(count, 0));
        } finally {
            bytes.flip();
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
