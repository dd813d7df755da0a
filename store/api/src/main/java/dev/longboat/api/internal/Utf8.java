package dev.longboat.api.internal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Converts between text and UTF-8, and refuses what `String` would silently replace. `String`
/// converts first, because it is much faster than a strict coder. Immutable.
public final class Utf8 {
    private Utf8() {}

    /// Returns the bytes of a text.
    ///
    /// @throws IllegalArgumentException if the text has half of a surrogate pair
    public static byte[] encode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (!Character.isSupplementaryCodePoint(text.codePointAt(i))) {
                    throw new IllegalArgumentException(
                            "the text has half of a surrogate pair at index " + i + ", which UTF-8 cannot hold");
                }
                i++;
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// Returns the text in these bytes; empty if they are not UTF-8.
    public static Optional<String> decode(byte[] bytes) {
        return decode(bytes, 0);
    }

    /// Returns the text in the bytes from an offset on; empty if they are not UTF-8.
    public static Optional<String> decode(byte[] bytes, int offset) {
        String text = new String(bytes, offset, bytes.length - offset, StandardCharsets.UTF_8);
        try {
            if (text.indexOf('\uFFFD') >= 0) {
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, offset, bytes.length - offset));
            }
            return Optional.of(text);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
