package dev.longboat.survey;

/// Says which keys of a folder are listed. Immutable.
///
/// @param search what the key, or its value, must contain
/// @param withDeleted whether keys that were deleted are listed too
/// @param onlyDiffering whether only keys are listed that are different now
public record KeyFilter(Search search, boolean withDeleted, boolean onlyDiffering) {
    /// All keys that exist.
    public static final KeyFilter LIVING = new KeyFilter("", false, false);

    /// @param contains a text that the key must have in it, byte for byte; empty for any key
    public KeyFilter(String contains, boolean withDeleted, boolean onlyDiffering) {
        this(new Search(contains, false, false), withDeleted, onlyDiffering);
    }
}
