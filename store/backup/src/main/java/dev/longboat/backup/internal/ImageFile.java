package dev.longboat.backup.internal;

/// One file of an [Image]. Immutable.
///
/// @param name the name relative to the root of a data directory, such as `tables/00000042.tbl`
/// @param bytes how many of its first bytes belong to the image
/// @param kind where the file comes from
public record ImageFile(String name, long bytes, Kind kind) {
    /// Says where a file of an image comes from.
    public enum Kind {
        /// A sealed segment, which is never written again.
        SEGMENT,
        /// A table, which is never written again.
        TABLE,
        /// The segment that the store is writing. The bytes that belong to the image are never
        /// written again.
        TAIL,
        /// A file that was made for the image: the store's identity or its manifest.
        MADE
    }

    /// Whether another directory may share the file.
    public boolean isShared() {
        return kind == Kind.SEGMENT || kind == Kind.TABLE;
    }
}
