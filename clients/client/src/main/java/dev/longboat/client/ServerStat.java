package dev.longboat.client;

import dev.longboat.client.ClusterCalls.NodeState;
import java.time.Duration;
import java.time.Instant;

/// The server's version, the state of its store, and totals since the server started. Immutable.
///
/// @param serverVersion  the version of the server, such as `0.1.0`
/// @param storeId        the id of the store, 32 hexadecimal digits
/// @param startTime      when the server started
/// @param uptime         how long the server has been running
/// @param totals         the number of requests since the server started
/// @param keys           the number of keys that exist at the newest revision
/// @param revision       the newest revision
/// @param oldestRevision the oldest revision that can still be read
/// @param diskBytes      the size of the store's files
/// @param journalSyncs   how often the journal was synced
/// @param cache          the state of the caches
/// @param scrub          the totals of the scrub
/// @param space          the state of the disk space
/// @param leases         the number of leases that exist
/// @param watches        the number of watches and their events
/// @param settings       what is decided for the store as a whole
/// @param node           the node that has answered; in a cluster, the totals are its own
public record ServerStat(
        String serverVersion,
        String storeId,
        Instant startTime,
        Duration uptime,
        Totals totals,
        long keys,
        long revision,
        long oldestRevision,
        long diskBytes,
        long journalSyncs,
        Cache cache,
        Scrub scrub,
        Space space,
        long leases,
        Watches watches,
        Settings settings,
        NodeState node) {
    /// The number of requests since the server started, through all of its interfaces.
    ///
    /// @param sets         puts, including streamed ones
    /// @param gets         reads of one key, including keys that do not exist
    /// @param prefixes     reads of all keys with a prefix
    /// @param ranges       reads of the keys between two keys
    /// @param deletes      deletes of one key
    /// @param transactions transactions
    /// @param errors       requests that were answered with an error
    public record Totals(
            long sets, long gets, long prefixes, long ranges, long deletes, long transactions, long errors) {}

    /// The state of the server's caches.
    ///
    /// @param bytes    the number of bytes that the caches and memtables hold
    /// @param bytesMax the most bytes that they may hold
    /// @param hits     reads that a cache answered
    /// @param misses   reads that no cache could answer
    public record Cache(long bytes, long bytesMax, long hits, long misses) {}

    /// The totals of the scrub, which searches the store's files for damage, since the server
    /// started.
    ///
    /// @param passes   the number of complete passes over the store
    /// @param bytes    the number of bytes that were read
    /// @param findings the number of damaged files that are known
    /// @param healed   the number of damaged files that are whole again or no longer needed
    public record Scrub(long passes, long bytes, long findings, long healed) {}

    /// The watches of all interfaces of the server.
    ///
    /// @param open   the number of watches that are open now
    /// @param events the number of events that watches received since the server started
    public record Watches(long open, long events) {}

    /// The settings that the store keeps itself.
    ///
    /// @param retention   how much of the past is kept, such as `all`, `newest-3` or `30d`
    /// @param leasesMax   how many leases there may be
    /// @param compression how new values are compressed, such as `lz4`, or `none`
    public record Settings(String retention, long leasesMax, String compression) {}

    /// The server's disk space.
    ///
    /// @param alarm        why new values are refused: `none`, `disk_full` or `over_quota`; a newer
    ///     server may return another word
    /// @param quotaBytes   the size that the store's files may reach; 0 means no limit
    /// @param ballastBytes the disk space that is held in reserve now
    /// @param freeBytes    the number of bytes that can still be written to the disk; -1 if the
    ///     server does not know
    public record Space(String alarm, long quotaBytes, long ballastBytes, long freeBytes) {}
}
