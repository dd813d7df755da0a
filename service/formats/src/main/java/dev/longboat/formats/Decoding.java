package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.text.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The text of a stream, and the encoding that was chosen for it. Confined to one thread.
///
/// Java reads a .properties file in UTF-8 or else ISO 8859-1, but only into a map without order or
/// lines, so that rule is repeated here. In such an encoding any bytes are text, and only their
/// signatures keep archives from being imported as keys.
record Decoding(TextReader text, Charset encoding) {
    private static final int HEAD_BYTES = 512 << 10;

    /// The first bytes of files that are no text.
    private static final Map<String, String> SIGNATURES = Map.of(
            "gzip",
            "\\x1f\\x8b",
            "zip",
            "PK\\x03\\x04",
            "zstd",
            "\\x28\\xb5\\x2f\\xfd",
            "xz",
            "\\xfd7zXZ",
            "bzip2",
            "BZh[1-9]1AY",
            "lz4",
            "\\x04\\x22\\x4d\\x18",
            "7z",
            "7z\\xbc\\xaf",
            "tar",
            "(?s).{256}\\x00ustar");

    /// A file of bbolt, whose first page has a header of 16 bytes and then a magic number.
    private static final Pattern ETCD_SNAPSHOT = Pattern.compile("(?s)\\x00{8}.{8}\\xed\\xda\\x0c\\xed");

    /// Control characters in ISO 8859-1, where Windows-1252 has the euro sign, quotes and dashes.
    private static final Pattern NOT_LATIN = Pattern.compile("[\\x80-\\x9f]");

    /// @param mayBeLatin whether a text that is not UTF-8 is ISO 8859-1
    static Decoding of(InputStream in, Optional<Charset> named, boolean mayBeLatin) throws IOException {
        byte[] head = in.readNBytes(HEAD_BYTES);
        String bytes = new String(head, ISO_8859_1);
        if (ETCD_SNAPSHOT.matcher(bytes).lookingAt()) {
            throw new FormatException(0, Problem.ETCD_SNAPSHOT);
        }
        for (Map.Entry<String, String> signature : SIGNATURES.entrySet()) {
            if (Pattern.compile(signature.getValue()).matcher(bytes).lookingAt()) {
                throw new FormatException(0, Problem.COMPRESSED, signature.getKey());
            }
        }
        boolean isWhole = head.length < HEAD_BYTES;
        boolean hasMark = Stream.of("\377\376", "\376\377", "\357\273\277").anyMatch(bytes::startsWith);
        boolean isLatin = mayBeLatin
                && named.isEmpty()
                && !hasMark
                && !NOT_LATIN.matcher(bytes).find()
                && UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(head), CharBuffer.allocate(head.length), isWhole)
                        .isError();
        Charset encoding = named.orElse(isLatin ? ISO_8859_1 : UTF_8);
        PushbackInputStream all =
                new PushbackInputStream(isWhole ? InputStream.nullInputStream() : in, head.length + 1);
        all.unread(head);
        return new Decoding(isLatin ? TextReader.presumingLatin(all, "") : TextReader.of(all, "", encoding), encoding);
    }
}
