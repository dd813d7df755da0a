package dev.longboat.survey;

/// A text that is looked for. Immutable.
///
/// @param text empty to find every key
/// @param ignoresCase whether capitals and small letters count as the same
/// @param inValues whether a key is also found by its value. This holds for values of up to 1 MiB,
///     and texts of up to 128 bytes
public record Search(String text, boolean ignoresCase, boolean inValues) {}
