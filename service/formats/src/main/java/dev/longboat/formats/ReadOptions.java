package dev.longboat.formats;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/// What a user decides about a file that can be read in several ways. Immutable.
///
/// @param encoding       of a text without a byte order mark; empty for UTF-8
/// @param document       the one document to read, counted from 1; 0 if none is chosen
/// @param profiles       Spring's active profiles, whose documents are merged; may be empty
/// @param lastWins       whether the last of two equal keys counts
/// @param makesLists     whether equal keys become a list; not with `lastWins` or `profiles`
/// @param allowsPartial  whether a dump may lack keys or values
/// @param memoryBytesMax about the heap for what must be read as a whole: TOML, and keys to merge
public record ReadOptions(
        Optional<Charset> encoding,
        int document,
        List<String> profiles,
        boolean lastWins,
        boolean makesLists,
        boolean allowsPartial,
        long memoryBytesMax) {
    public static final ReadOptions DEFAULTS =
            new ReadOptions(Optional.empty(), 0, List.of(), false, false, false, 256 << 20);

    public ReadOptions {
        profiles = profiles.stream().map(String::strip).toList();
    }
}
