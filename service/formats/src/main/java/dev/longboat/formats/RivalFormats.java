package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads a text whose format was guessed in similar formats too, and warns if one of them gives
/// other pairs. Immutable; holds nothing.
final class RivalFormats {
    private static final int CHARS_MAX = 128 << 10;

    private RivalFormats() {}

    static void check(Input input, Format guessed, List<Warning> warnings) throws IOException {
        if (input.head().length() > CHARS_MAX || (guessed != Format.ENV && guessed != Format.TOML)) {
            return;
        }
        Map<String, String> ours = pairs(input, guessed);
        for (Format rival : rivals(guessed, ours.keySet())) {
            Map<String, String> theirs = pairs(input, rival);
            for (Map.Entry<String, String> pair : ours.entrySet()) {
                String other = theirs.get(pair.getKey());
                // A lenient format takes any text, so only TOML's other keys mean something.
                if (other == null ? rival == Format.TOML && !theirs.isEmpty() : !other.equals(pair.getValue())) {
                    String key = FormatException.shown(pair.getKey());
                    warnings.add(Warning.Kind.RIVAL.with(guessed.toString(), rival.toString(), key));
                    return;
                }
            }
        }
    }

    /// Names in capitals leave no doubt that they are variables.
    private static List<Format> rivals(Format guessed, Set<String> names) {
        if (guessed == Format.TOML) {
            return List.of(Format.INI);
        }
        return names.stream().allMatch(name -> name.matches("[A-Z\\d_]++"))
                ? List.of()
                : List.of(Format.TOML, Format.PROPERTIES);
    }

    /// Returns no pairs if the text is not in this format.
    private static Map<String, String> pairs(Input input, Format format) throws IOException {
        Map<String, String> pairs = new LinkedHashMap<>();
        long memory = input.options().memoryBytesMax();
        // Merging is what bounds the memory.
        ReadOptions options = new ReadOptions(Optional.empty(), 0, List.of(), true, false, false, memory);
        try {
            new PairReader(Optional.of(format), ByteBuffer.allocate(0), List.of(), options)
                    .read(
                            new ByteArrayInputStream(input.head().getBytes(UTF_8)),
                            "",
                            pair -> pairs.put(new String(pair.key(), UTF_8), new String(pair.value(), UTF_8)));
            return pairs;
        } catch (FormatException _) {
            return Map.of();
        }
    }
}
