package dev.longboat.api;

/// How much disk space a store takes and has. Immutable.
///
/// @param alarm the reason why new values are refused, if they are
/// @param usedBytes the size of the store's live files: the durable part of the journal, and the
///     tables
/// @param quotaBytes how many bytes these files may take; 0 for no limit
/// @param ballastBytes the bytes now held in reserve; 0 when there is no ballast or it has been
///     given up
/// @param freeBytes how many bytes can still be written below the data directory; -1 when the disk
///     cannot tell
public record SpaceStatistics(Alarm alarm, long usedBytes, long quotaBytes, long ballastBytes, long freeBytes) {
    /// The reason why new values are refused. Reads, deletes, purges, trims and background work
    /// continue under every alarm. Immutable.
    public enum Alarm {
        /// New values are accepted.
        NONE,

        /// The disk is full, and the ballast has been given up or could not be made. The alarm ends
        /// by itself when there is room on the disk again.
        DISK_FULL,

        /// The store's files take more than its quota. The alarm ends by itself when they take less
        /// again.
        OVER_QUOTA
    }
}
