package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Utf8;
import dev.longboat.cli.process.UsageException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/// Converts bytes to text that is safe to show on a terminal, and back. Control characters and
/// invisible characters are written as `\n`, `\t`, `\r` or `\xNN`, and a backslash as `\\`. Some
/// invisible characters could otherwise reverse the text around them. Only the two zero-width
/// joiners, which some scripts and emoji need, are kept. Immutable.
public final class ShownText {
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private ShownText() {}

    public static String of(Key key) {
        return of(key.bytes());
    }

    public static String of(Value value) {
        return of(value.bytes());
    }

    /// Returns text that somebody else may have chosen, such as a note or the name of a user.
    public static String of(String text) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (isShown(c)) {
                shown.appendCodePoint(c);
            } else {
                appendCharacter(shown, c);
            }
        });
        return shown.toString();
    }

    /// Returns text as it is, even if it has several lines. Anything that is not text is returned
    /// in one escaped line.
    public static String block(Value value) {
        return Utf8.decode(value.bytes(), 0)
                .filter(text -> text.codePoints().allMatch(c -> c == '\n' || c == '\t' || isShown(c)))
                .orElseGet(() -> of(value));
    }

    /// Returns bytes as text, with U+FFFD in the place of what is not UTF-8.
    public static String lossy(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public static String of(byte[] bytes) {
        Optional<String> text = Utf8.decode(bytes, 0);
        StringBuilder shown = new StringBuilder();
        if (text.isPresent()) {
            text.get().codePoints().forEach(c -> appendCharacter(shown, c));
        } else {
            for (byte b : bytes) {
                appendByte(shown, b);
            }
        }
        return shown.toString();
    }

    private static void appendCharacter(StringBuilder shown, int c) {
        if (c < 0x80) {
            appendByte(shown, (byte) c);
        } else if (!isShown(c)) {
            for (byte b : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
                appendByte(shown, b);
            }
        } else {
            shown.appendCodePoint(c);
        }
    }

    /// Returns whether a terminal shows a character as it is and does nothing else with it.
    static boolean isShown(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
            case Character.FORMAT -> c == ZERO_WIDTH_NON_JOINER || c == ZERO_WIDTH_JOINER;
            default -> true;
        };
    }

    private static void appendByte(StringBuilder shown, byte b) {
        switch (b) {
            case '\\' -> shown.append("\\\\");
            case '\n' -> shown.append("\\n");
            case '\t' -> shown.append("\\t");
            case '\r' -> shown.append("\\r");
            default -> {
                if (b >= 0x20 && b < 0x7f) {
                    shown.append((char) b);
                } else {
                    shown.append("\\x%02x".formatted(b));
                }
            }
        }
    }

    /// Returns the bytes for which an escaped text stands.
    ///
    /// @throws UsageException if the text contains an unknown escape
    public static byte[] bytes(String escaped) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < escaped.length(); ) {
            int c = escaped.codePointAt(i);
            i += Character.charCount(c);
            if (c != '\\') {
                bytes.writeBytes(Character.toString(c).getBytes(StandardCharsets.UTF_8));
                continue;
            }
            char kind = i < escaped.length() ? escaped.charAt(i++) : 0;
            switch (kind) {
                case '\\' -> bytes.write('\\');
                case 'n' -> bytes.write('\n');
                case 't' -> bytes.write('\t');
                case 'r' -> bytes.write('\r');
                case 'x' -> {
                    bytes.write(hexByte(escaped, i));
                    i += 2;
                }
                default ->
                    throw new UsageException("an escape is \\n, \\t, \\r, \\\\ or \\xNN; this is none: %s", escaped);
            }
        }
        return bytes.toByteArray();
    }

    private static int hexByte(String escaped, int at) {
        if (at + 2 <= escaped.length()
                && HexFormat.isHexDigit(escaped.charAt(at))
                && HexFormat.isHexDigit(escaped.charAt(at + 1))) {
            return HexFormat.fromHexDigits(escaped, at, at + 2);
        }
        throw new UsageException("\\x needs two hexadecimal digits: %s", escaped);
    }
}
