package dev.longboat.backup;

/// Says how much of a file a backup directory already has, with the checksum of these bytes. When
/// the sender's file begins with the same bytes, only the rest is sent. Immutable.
///
/// @param name the name of the file, as a path below the data directory
/// @param bytes how many of its first bytes the directory has
/// @param crc32c the checksum of these bytes
/// @param listed whether a finished backup has the file; what an attempt that broke off has left
///     may be damaged without anybody knowing
public record HeldFile(String name, long bytes, int crc32c, boolean listed) {
    /// Describes a file of a finished backup.
    public HeldFile(String name, long bytes, int crc32c) {
        this(name, bytes, crc32c, true);
    }
}
