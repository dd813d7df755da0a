package dev.longboat.survey;

/// Says how the text of a [KeyFilter] is looked for. Immutable.
///
/// @param ignoresCase whether capitals and small letters count as the same
/// @param inValues whether a key is also found by its value. This holds for values of up to 1 MiB,
///     and texts of up to 128 bytes
public record Search(boolean ignoresCase, boolean inValues) {
    /// Byte for byte, and in keys alone.
    public static final Search EXACT = new Search(false, false);
}
