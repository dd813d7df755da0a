package dev.longboat.survey;

/// Says which keys of a folder are listed. Immutable.
///
/// @param contains a text that the key must have in it; empty for any key
/// @param withDeleted whether keys that were deleted are listed too
/// @param onlyDiffering whether only keys are listed that are different now
public record KeyFilter(String contains, boolean withDeleted, boolean onlyDiffering) {
    /// All keys that exist.
    public static final KeyFilter LIVING = new KeyFilter("", false, false);
}
