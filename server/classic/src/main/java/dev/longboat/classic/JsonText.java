package dev.longboat.classic;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Writes bytes as the content of a JSON string in ASCII. Other characters become JSON's escapes of
/// four hexadecimal digits, and bytes that are not UTF-8 become the text `\xNN`. The bytes may come
/// in pieces. Confined to one thread at a time.
final class JsonText {
    private static final int CHARS = 4096;

    /// A new decoder reports what it cannot decode.
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final CharBuffer chars = CharBuffer.allocate(CHARS);
    /// The start of a character that was cut at the end of the last piece.
    private byte[] cut = {};

    /// Writes a piece.
    ///
    /// @param last whether this is the last piece
    void write(ByteBuffer piece, boolean last, StringBuilder out) {
        ByteBuffer in = ByteBuffer.allocate(cut.length + piece.remaining())
                .put(cut)
                .put(piece)
                .flip();
        while (true) {
            CoderResult result = decoder.decode(in, chars, last);
            chars.flip();
            while (chars.hasRemaining()) {
                append(chars.get(), out);
            }
            chars.clear();
            if (result.isUnderflow()) {
                break;
            }
            for (int i = 0; result.isError() && i < result.length(); i++) {
                out.append("\\\\x").append(HexFormat.of().toHexDigits(in.get()));
            }
        }
        cut = new byte[in.remaining()];
        in.get(cut);
        if (last) {
            decoder.reset();
        }
    }

    private static void append(char c, StringBuilder out) {
        switch (c) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            default -> {
                if (c >= ' ' && c <= '~') {
                    out.append(c);
                } else {
                    out.append("\\u").append(HexFormat.of().toHexDigits(c));
                }
            }
        }
    }
}
