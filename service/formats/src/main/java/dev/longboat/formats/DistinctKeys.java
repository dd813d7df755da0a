package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HashMap;
import java.util.Map;

/// Refuses a key that has come before. It keeps every key in memory, so the keys of a very large
/// file are checked in several parts. Confined to one thread.
public final class DistinctKeys implements PairSink {
    /// About the heap that a key takes beyond its own bytes.
    public static final int OVERHEAD_BYTES = 120;

    /// ISO 8859-1 gives each byte a character of its own.
    private final Map<String, Long> lines = new HashMap<>();

    @Override
    public void accept(Pair pair) throws FormatException {
        Long earlier = lines.putIfAbsent(new String(pair.key(), ISO_8859_1), pair.line());
        if (earlier != null) {
            throw new FormatException(pair.line(), Problem.KEY_TWICE, FormatException.shown(pair.key()), earlier);
        }
    }
}
