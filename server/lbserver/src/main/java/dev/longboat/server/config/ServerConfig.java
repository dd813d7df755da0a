package dev.longboat.server.config;

import dev.longboat.api.Retention;
import dev.longboat.etcd.EtcdOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// The configuration of a server: every setting, checked and with its default worked out.
/// Immutable.
///
/// @param ports the ports of gRPC, at least one; 0 for a free one
/// @param listen names and addresses, at least one
/// @param publicNames other names and addresses by which clients reach the server, in lower case
/// @param httpPort the port of HTTP; -1 for the usual one or the next that is free, 0 for any free
///     one, empty for none
/// @param data the directory of the store
/// @param acceptShortJournal whether a single server gives up commits that its journal has lost
/// @param node what makes the server a node of a cluster; empty for a single server
/// @param site what makes the server one of several sites; empty for none
/// @param memoryBytes the memory for the store's caches and memtables
/// @param retention what the store keeps of the past; empty to leave that as it is
/// @param trim what the store forgets besides that
/// @param compression how new values are compressed, or "none"; empty to leave that as it is
/// @param ballastBytes the disk space held in reserve; -1 for what suits the disk
/// @param quotaBytes how many bytes the store's files may take; 0 for no limit
/// @param leasesMax how many leases there may be; empty to leave that as it is
/// @param leasesHeldMax how many leases the heap has room for, unless `leasesMax` says it
/// @param secure whether the server makes its own certificates, and the first user
/// @param rootPasswordFile the file with the password of the first user
/// @param tls the files of the operator's own certificates; empty for none
/// @param insecure whether clients of other machines may connect, although nothing is encrypted or
///     there are no users
/// @param logLevel the least important messages that are logged, such as `info`
/// @param readers how many threads there are for reads that may wait for the disk
/// @param readersThatFit how many of them the heap has room for
/// @param callBudgetBytes how many bytes of requests and answers may be under way
/// @param patienceSeconds how long a client may leave a request unfinished or an answer unread
/// @param connectionsMax how many connections all ports together may have
/// @param largeAnswerBytesMax the longest answer of the basic interface
/// @param streamsMax how many calls of one connection may be under way
/// @param scrubBytesPerSecond how fast the search for damage may read
/// @param scrubHours the hours from one search for damage to the next; 0 for no searches
/// @param backups the backups that the server takes by itself, and how it reaches buckets
/// @param drainSeconds how long a stop waits for calls under way
/// @param etcd what makes the server serve the etcd API; empty if it does not
/// @param follow the etcd of which the server keeps a live copy; empty for none
/// @param textPort the port of the text protocol; 0 for a free one, empty for none
/// @param textIdleSeconds after how long a silent text connection is closed; 0 for never
/// @param given the settings that have another value than their default, as text
public record ServerConfig(
        List<Integer> ports,
        List<String> listen,
        List<String> publicNames,
        OptionalInt httpPort,
        Path data,
        boolean acceptShortJournal,
        Optional<NodeConfig> node,
        Optional<SiteConfig> site,
        long memoryBytes,
        Optional<Retention> retention,
        TrimConfig trim,
        Optional<String> compression,
        boolean secure,
        Optional<Path> rootPasswordFile,
        Optional<TlsFiles> tls,
        boolean insecure,
        LogFormat logFormat,
        String logLevel,
        int readers,
        long readersThatFit,
        long callBudgetBytes,
        int patienceSeconds,
        int connectionsMax,
        int largeAnswerBytesMax,
        int streamsMax,
        long scrubBytesPerSecond,
        int scrubHours,
        BackupConfig backups,
        long ballastBytes,
        long quotaBytes,
        OptionalInt leasesMax,
        int leasesHeldMax,
        int drainSeconds,
        Optional<EtcdConfig> etcd,
        Optional<FollowConfig> follow,
        OptionalInt textPort,
        int textIdleSeconds,
        Map<Setting, Given> given) {
    /// Stands for a ballast whose size is chosen when the disk is known.
    public static final long BALLAST_THAT_SUITS_THE_DISK = -1;

    private static final int SPARE_READERS_MIN = 2;
    private static final int SPARE_READERS_MAX = 32;

    /// Stands for the usual port of HTTP, or the next one that is free.
    public static final int USUAL_HTTP_PORT = -1;

    /// The name of the compression that leaves values as they are.
    public static final String NO_COMPRESSION = "none";

    public ServerConfig {
        ports = List.copyOf(ports);
        listen = List.copyOf(listen);
        publicNames = List.copyOf(publicNames);
        given = Map.copyOf(given);
    }

    /// Whether the server speaks TLS on all of its ports.
    public boolean isEncrypted() {
        return secure || tls.isPresent();
    }

    /// Whether a certificate of the client CA is enough while there are no users.
    public boolean admitsByCertificate() {
        Given option = given.get(Setting.TLS_CLIENT_CERT_AUTH);
        return option != null && Boolean.parseBoolean(option.text());
    }

    /// What makes a server serve the etcd API. Immutable.
    ///
    /// @param port 0 for a free one
    /// @param url where clients reach it; empty to work that out from the addresses
    public record EtcdConfig(int port, Optional<String> url, EtcdOptions options) {}

    /// The format of a line in the log.
    public enum LogFormat {
        TEXT,
        JSON
    }

    /// Returns how many readers may be added while long turns hold all the others. The console may
    /// add as many to each of its two pools.
    public int spareReaders() {
        return Math.clamp((readersThatFit - readers) / 3, SPARE_READERS_MIN, SPARE_READERS_MAX);
    }

    /// The files that a server needs for TLS. Immutable.
    ///
    /// @param certificate the certificate of the server
    /// @param key its private key
    /// @param clientAuthority the authorities that certify clients; empty to ask for none
    /// @param requiresClient whether clients without a certificate are refused
    /// @param commonNameCounts whether the common name of a client's certificate names a user
    public record TlsFiles(
            Path certificate,
            Path key,
            Optional<Path> clientAuthority,
            boolean requiresClient,
            boolean commonNameCounts) {}
}
