package dev.longboat.server.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// A setting of the server. It has the same name as an option, as a variable of the environment and
/// as a line of the configuration file. That name is made from the constant's, so a constant cannot
/// be renamed. Immutable.
public enum Setting {
    PORT(
            "N",
            "50051",
            "TCP port, 0 to 65535; 0 takes a free one and prints it; several, all of the same store, when it is given"
                    + " several times or as a list"),
    LISTEN(
            "ADDRESS",
            "localhost",
            "where to listen: addresses or names, separated by commas; localhost is both 127.0.0.1 and ::1"),
    PUBLIC_NAME(
            "NAME",
            "off",
            "names or addresses by which clients reach the server through a balancer, a proxy or a service, separated"
                    + " by commas; they go into the certificate of --secure, and the console accepts them"),
    HTTP_PORT(
            "N",
            "auto",
            "port of HTTP for the console, metrics and health, 0 to 65535; auto is 8080 or the next free one, 0 any"
                    + " free one, off none"),
    DATA("DIR", "./data", "directory of the store; made when it is not there"),
    ACCEPT_SHORT_JOURNAL(
            "",
            "false",
            "lets a single server start although the end of its journal is missing; those commits are given up, and the"
                    + " revision jumps as after a restore"),
    NODE(
            "NAME",
            "off",
            "makes the server this node of --cluster, or names one that joins without a ticket; its data is then in ./data/NAME"),
    CLUSTER(
            "NAME=HOST:PORT",
            "off",
            "the nodes with which a cluster begins, and where they reach each other, separated by commas"),
    CLUSTER_SECRET_FILE(
            "FILE",
            "off",
            "a file with a random secret that all nodes of a cluster with TLS share; they then need no tickets. Make"
                    + " it with: head -c 32 /dev/urandom | base64"),
    FOUND_FROM(
            "DIR",
            "off",
            "bootstraps a new cluster from a stopped store or a backup, also in s3://BUCKET/PREFIX; it counts only"
                    + " while all nodes of --cluster are empty. An empty single server can begin from a backup too."
                    + " If DIR is also the place of --backup-to, DIR may have no backup yet"),
    JOIN(
            "HOST:PORT",
            "off",
            "makes the server a node of the cluster whose member at this address gave --ticket, or shares its secret"),
    TICKET("TICKET", "off", "lets a new node join; from the start with --secure, or from lbclient cluster add"),
    FRONT(
            "",
            "false",
            "with --join: has all data and serves all calls, but never votes; with TLS it needs --ticket or the secret"),
    PEER_ADDRESS(
            "HOST:PORT",
            "auto",
            "where other nodes reach this one; auto is what --cluster or the ticket says, or else an address of this"
                    + " machine with the first free port from 7001 on"),
    PEER_LISTEN(
            "HOST:PORT",
            "auto",
            "where to listen for other nodes; auto is where they reach this one, or with --listen 0.0.0.0 all"
                    + " interfaces if they reach it by a name or through NAT"),
    CLIENT_ADDRESS(
            "HOST:PORT",
            "auto",
            "where clients reach this node, as the cluster tells them; for a port that is published under another"
                    + " one. auto follows --listen and --port"),
    SITE("NAME", "off", "makes the server this site, which stays in step with others over --mqtt"),
    SHARE("PREFIX", "all", "the keys that the site sends and takes, by prefixes, separated by commas"),
    SITE_KEYS("DIR", "off", "a folder into which the site writes its public key, and whose keys it trusts"),
    SITE_HEARTBEAT("TIME", "1s", "how long an idle link is silent; 1m suits a link that costs money"),
    MQTT("URL", "mqtt://localhost:1883", "the broker of --site: mqtts://HOST:PORT, or mqtt:// without TLS"),
    MQTT_TOPIC("TOPIC", "longboat", "the topic under which the sites write to each other"),
    MQTT_CLIENT_ID("ID", "auto", "the site's client id at the broker; auto is TOPIC/SITE"),
    MQTT_LOGIN("FILE", "off", "a file with USER:PASSWORD for the broker"),
    MQTT_CA("FILE", "off", "the CA of the broker's certificate in a PEM file, if Java does not know it"),
    MQTT_CERT("FILE", "off", "the certificate in a PEM file that the site shows to the broker"),
    MQTT_KEY("FILE", "off", "the private key of --mqtt-cert, in a PEM file without a password"),
    MEMORY("SIZE", "auto", "caches and memtables of the store, such as 512MiB; auto is half as much as the heap"),
    RETENTION(
            "POLICY",
            "as-is",
            "what the store keeps of the past: all, newest-N versions of each key, or an age such as 12h or"
                    + " 30d; as-is changes nothing, and a new store keeps all. Only lbclient retention shortens the history of an existing store"),
    RETENTION_FOR(
            "PREFIX=AGE",
            "as-is",
            "a shorter history for the keys under a prefix, such as session/=1h, from 1m on; may be repeated. These"
                    + " rules replace those of the store; none removes all, and as-is changes nothing"),
    DELETED_KEYS(
            "WHAT",
            "as-is",
            "keep or drop: whether a deleted key keeps its tombstone once its history is gone. A dropped key takes no"
                    + " space, and its ordinal begins anew; as-is changes nothing, and a new store drops only with"
                    + " --etcd-port"),
    COMPRESSION(
            "NAME",
            "as-is",
            "how new values are compressed on disk from now on: none, lz4 or zstd; as-is changes nothing. Once"
                    + " a store has used compression, builds without compression can never open it again"),
    SECURE(
            "",
            "false",
            "TLS with certificates that the server makes and renews itself; if there are no users yet, it makes the"
                    + " user root and shows its password once"),
    ROOT_PASSWORD_FILE(
            "FILE",
            "off",
            "a file with the password of the user root, who is made if there are no users; it changes no password"),
    TLS_CERT("FILE", "off", "TLS with the certificate in this PEM file, followed by its intermediates"),
    TLS_KEY("FILE", "off", "the private key of --tls-cert, in a PEM file without a password"),
    TLS_CLIENT_CA(
            "FILE",
            "off",
            "CAs in a PEM file whose certificates log users in, by longboat:user/NAME or the common name"),
    TLS_REQUIRE_CLIENT_CERT("", "false", "refuse clients without a certificate of --tls-client-ca"),
    TLS_CLIENT_CERT_AUTH(
            "",
            "false",
            "like --tls-require-client-cert, and the server needs no users: until it has some, every certificate of --tls-client-ca may do everything"),
    INSECURE("", "false", "allow listening beyond the loopback without TLS or users, and a public name without users"),
    LOG_FORMAT("FORMAT", "text", "text or json"),
    LOG_LEVEL("LEVEL", "info", "error, warn, info, debug or trace"),
    READERS("N", "auto", "threads for reads that may wait for the disk, 1 to 256"),
    CALL_BUDGET(
            "SIZE",
            "auto",
            "bytes of requests and answers in flight; one connection may hold a fifth of them, or less if other connections are busy"),
    PATIENCE_SECONDS("N", "60", "how long a client may leave a request unfinished or an answer unread, 5 to 86400"),
    CONNECTIONS_MAX("N", "auto", "open connections, beyond which new ones are rejected"),
    STREAMS_MAX("N", "1024", "calls in flight per connection, 1 to 100000"),
    SCRUB_RATE("SIZE", "8MiB", "bytes a second that the search for damage may read"),
    SCRUB_HOURS(
            "N", "24", "hours from the end of a search for damage to the next, 0 to 8760; 0 searches only on request"),
    BACKUP_TO(
            "DIR",
            "off",
            "a directory or s3://BUCKET/PREFIX to which the server, or one node of a cluster, takes incremental"
                    + " backups. A new one needs lbserver init-backups. Only off ends the backups of a store"),
    BACKUP_EVERY("TIME", "1h", "the time from one backup to the next, 1s to 365d"),
    BACKUP_ON_STOP("TIME", "10s", "how long a normal stop may take for a last backup; off for none"),
    BACKUP_KEEP(
            "N",
            "auto",
            "which backups stay: a count from 1 to 1000, or an age such as 30d, within which older backups are thinned out; auto keeps a day, and at least 24 backups"),
    BACKUP_VERIFY_EVERY("TIME", "7d", "every backup is read back and checked once within this time, 1s to 365d"),
    BACKUP_KEY_FILE(
            "FILE",
            "off",
            "encrypts the backups of --backup-to, and decrypts that of --found-from; make it with: lbclient backup-key FILE"),
    S3_ENDPOINT(
            "URL",
            "auto",
            "the service that has the buckets; auto is AWS_ENDPOINT_URL, or else AWS. The keys come from the usual AWS"
                    + " variables or profile"),
    S3_INSTANCE_ROLE("", "false", "ask the metadata service of this machine or container for the keys of S3"),
    BALLAST(
            "SIZE",
            "auto",
            "bytes of the disk held in reserve, for deletes and compaction when it is full; 0 for none; auto is 128 MiB, or"
                    + " less on a small disk"),
    QUOTA("SIZE", "0", "bytes that the store's files may take before new values are refused; 0 for no limit"),
    LEASES(
            "N",
            "as-is",
            "the limit on the number of leases, 0 to 100000000; each lease takes about 250 bytes of the heap; as-is"
                    + " keeps the limit of the store, 1000000 in a new one, but lets leases take an eighth of the heap"
                    + " at most"),
    DRAIN_SECONDS("N", "10", "how long a stop waits for calls in flight, 0 to 3600"),
    ETCD_PORT(
            "N",
            "off",
            "TCP port of the etcd API, by gRPC and HTTP, 0 to 65535; usually 2379, 0 takes a free one, off is none"),
    ETCD_URL(
            "URL",
            "auto",
            "where clients reach --etcd-port, as the list of members tells them; auto is an address of this machine"),
    ETCD_REQUEST_MAX("SIZE", "1536KiB", "the longest request of the etcd API, 1KiB to 10MiB"),
    ETCD_TXN_MAX("N", "128", "compares, and operations of each branch, in a Txn of the etcd API, 1 to 10000"),
    ETCD_HISTORY(
            "TIME",
            "as-is",
            "how old history must be before a Compact of the etcd API makes the store forget it, such as 1h, or all"
                    + " for never; as-is changes nothing: a new store with --etcd-port has 24h, any other all"),
    ETCD_PROGRESS(
            "TIME",
            "10m",
            "how often an idle watcher of the etcd API is told the revision if it asks for that, 100ms to 1d"),
    ETCD_VERSION(
            "VERSION",
            "3.5.24",
            "the version that the etcd API claims, for clients that refuse an older one; it changes nothing else"),
    FOLLOW(
            "URL",
            "off",
            "keeps a live copy of the etcd at etcd://[USER@]HOST[:PORT][,HOST[:PORT]...], in a cluster at its leader"),
    FOLLOW_PREFIX("PREFIX", "all", "the keys that --follow copies"),
    FOLLOW_CERTS(
            "DIR",
            "off",
            "the directory with etcd's CA and a client certificate, as kubeadm or k3s make it, or with ca.crt, tls.crt and tls.key"),
    FOLLOW_CA("FILE", "off", "the CA of etcd's certificate in a PEM file, in place of --follow-certs"),
    FOLLOW_CERT("FILE", "off", "the certificate in a PEM file that the server shows to etcd"),
    FOLLOW_KEY("FILE", "off", "the private key of --follow-cert, in a PEM file without a password"),
    FOLLOW_PASSWORD_FILE("FILE", "off", "a file with the password of the user in --follow"),
    FOLLOW_WRITE("", "false", "lets administrators of all keys undo changes in the etcd of --follow"),
    FOLLOW_PROTECT("", "true", "a live copy refuses writes until lbclient import --finish; false is refused"),
    FOLLOW_OPEN(
            "",
            "false",
            "allow serving the copy without a login or a certificate, although Longboat itself logs in to etcd"),
    TEXT_PORT("N", "off", "TCP port of the text protocol, 0 to 65535; 0 takes a free one, off is none"),
    TEXT_IDLE_SECONDS(
            "N",
            "300",
            "closes a connection of the text protocol that is silent for this long, 0 to 86400; 0 is never");

    private final String key;
    private final String parameter;
    private final String fallback;
    private final String description;

    Setting(String parameter, String fallback, String description) {
        this.key = name().toLowerCase(Locale.ROOT).replace('_', '-');
        this.parameter = parameter;
        this.fallback = fallback;
        this.description = description;
    }

    /// Returns the name of the setting in the configuration file, such as `log-format`.
    public String key() {
        return key;
    }

    /// Returns the option on the command line, such as `--log-format`.
    public String option() {
        return "--" + key;
    }

    /// Returns the variable of the environment, such as `LB_LOG_FORMAT`.
    public String variable() {
        return "LB_" + name();
    }

    /// Returns what the help calls the value; empty for a switch.
    public String parameter() {
        return parameter;
    }

    /// Returns the value that counts when none is given.
    public String fallback() {
        return fallback;
    }

    /// Returns whether the setting may have several values, separated by commas.
    boolean isList() {
        return Set.of(PORT, LISTEN, PUBLIC_NAME, CLUSTER, SHARE, RETENTION_FOR).contains(this);
    }

    /// Returns what the help says about the setting.
    String description() {
        return description;
    }

    public static Optional<Setting> ofKey(String key) {
        return Arrays.stream(values())
                .filter(setting -> setting.key.equals(key))
                .findFirst();
    }

    static List<String> keys() {
        return Arrays.stream(values()).map(Setting::key).toList();
    }
}
