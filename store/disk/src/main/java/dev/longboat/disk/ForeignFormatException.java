package dev.longboat.disk;

import java.io.IOException;

/// Thrown when a file or directory cannot be opened because it has a newer or dropped format
/// version, belongs to another store, or is not part of a store. Nothing was changed.
public final class ForeignFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean mayBeDamage;

    /// @param message names the file, what was found, what this build reads, and what to do
    public ForeignFormatException(String message) {
        this(message, false);
    }

    /// @param mayBeDamage see [#mayBeDamage()]
    public ForeignFormatException(String message, boolean mayBeDamage) {
        super(message);
        this.mayBeDamage = mayBeDamage;
    }

    /// Whether damage looks the same: what would tell the format is missing or unrecognisable.
    public boolean mayBeDamage() {
        return mayBeDamage;
    }
}
