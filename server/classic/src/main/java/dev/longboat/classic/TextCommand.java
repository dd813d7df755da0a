package dev.longboat.classic;

import dev.longboat.calls.Failure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// A command of the text protocol. Immutable.
sealed interface TextCommand {
    /// POST: creates a key that does not exist.
    record Post(byte[] key, byte[] value) implements TextCommand {}

    /// PUT: overwrites a key that exists.
    record Put(byte[] key, byte[] value) implements TextCommand {}

    /// GET: reads a key.
    record Get(byte[] key) implements TextCommand {}

    /// DELETE: deletes a key, whose history stays.
    record Delete(byte[] key) implements TextCommand {}

    /// DUMP: shows all pairs.
    record Dump() implements TextCommand {}

    /// Text that is none of these commands.
    record Invalid() implements TextCommand {}

    /// Only white space, or bytes that are not text. This ends the connection.
    record Hopeless() implements TextCommand {}

    /// A command that was dropped while it arrived.
    record Refused(Failure failure) implements TextCommand {}

    /// The longest value of a write that may overlap others. The store brings in much longer values
    /// before their commit, so a command after one of them could overtake it.
    int PROMPT_BYTES_MAX = 64 << 10;

    /// Returns whether the command takes effect in its order even while other such commands are
    /// under way. A read does not: it must see every write before it and no write after it.
    default boolean mayOverlap() {
        return switch (this) {
            case Post(byte[] _, byte[] value) -> value.length <= PROMPT_BYTES_MAX;
            case Put(byte[] _, byte[] value) -> value.length <= PROMPT_BYTES_MAX;
            case Delete _, Invalid _, Hopeless _, Refused _ -> true;
            case Get _, Dump _ -> false;
        };
    }

    /// Parses a command: words between ASCII white space, of which the first may be in upper or
    /// lower case.
    static TextCommand of(byte[] bytes) {
        if (!Texts.isText(bytes)) {
            return new Hopeless();
        }
        List<byte[]> words = words(bytes);
        if (words.isEmpty()) {
            return new Hopeless();
        }
        // The time that a change of case takes can grow with the square of the length.
        if (words.getFirst().length > "DELETE".length()) {
            return new Invalid();
        }
        String verb = new String(words.getFirst(), StandardCharsets.UTF_8).toUpperCase(Locale.ROOT);
        return switch (verb + " " + (words.size() - 1)) {
            case "POST 2" -> new Post(words.get(1), words.get(2));
            case "PUT 2" -> new Put(words.get(1), words.get(2));
            case "GET 1" -> new Get(words.get(1));
            case "DELETE 1" -> new Delete(words.get(1));
            case "DUMP 0" -> new Dump();
            default -> new Invalid();
        };
    }

    /// Returns the first four words. A command with more than three is invalid.
    private static List<byte[]> words(byte[] bytes) {
        List<byte[]> words = new ArrayList<>();
        int at = 0;
        while (at < bytes.length && words.size() < 4) {
            int from = at;
            while (at < bytes.length && !isWhite(bytes[at])) {
                at++;
            }
            if (at > from) {
                words.add(Arrays.copyOfRange(bytes, from, at));
            }
            at++;
        }
        return words;
    }

    private static boolean isWhite(byte b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }
}
