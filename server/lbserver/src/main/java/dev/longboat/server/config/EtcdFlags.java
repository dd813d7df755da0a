package dev.longboat.server.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Names the counterparts of etcd's flags, for those who give one as an option, in a file or as a
/// variable. Immutable.
final class EtcdFlags {
    /// @param flags a pattern of their names
    private record Advice(String flags, String text) {}

    private static final List<Advice> ADVICE = List.of(
            new Advice("name", "use --node, in a cluster"),
            new Advice(
                    "data-dir|wal-dir",
                    "use --data with a new directory, and copy the keys with: lbclient import etcd://HOST:2379"),
            new Advice("config-file", "use --config, with Longboat's settings"),
            new Advice("listen-client(-http)?-urls", "use --listen ADDRESS and --etcd-port 2379"),
            new Advice("advertise-client-urls", "use --etcd-url"),
            new Advice("listen-metrics-urls", "use --http-port; --etcd-port has etcd's /health and /metrics"),
            new Advice("listen-peer-urls", "use --peer-listen HOST:PORT"),
            new Advice("initial-advertise-peer-urls", "use --peer-address HOST:PORT"),
            new Advice("initial-cluster|discovery.*", "use --cluster NAME=HOST:PORT,..."),
            new Advice("initial-cluster-state", "use --cluster for a new cluster, and --join for an existing one"),
            new Advice(
                    "initial-cluster-token|peer-.*(file|auth|tls|security|allowed-.*)",
                    "use --cluster-secret-file; nodes issue their own certificates"),
            new Advice("cert-file", "use --tls-cert"),
            new Advice("key-file", "use --tls-key"),
            new Advice("trusted-ca-file", "use --tls-client-ca"),
            new Advice("client-cert-auth", "use --tls-client-cert-auth"),
            new Advice(
                    "client-transport-security",
                    "use --tls-cert, --tls-key, --tls-client-ca and --tls-client-cert-auth"),
            new Advice("client-crl-file", "revoke certificates with: lbclient user set NAME --end-certificates"),
            new Advice("auto-tls", "use --secure"),
            new Advice("quota-backend-bytes", "use --quota"),
            new Advice("max-request-bytes", "use --etcd-request-max"),
            new Advice("max-txn-ops", "use --etcd-txn-max"),
            new Advice("max-concurrent-streams", "use --streams-max"),
            new Advice("auto-compaction-(mode|retention)", "use --retention with an age, such as 12h"),
            new Advice("watch-progress-notify-interval", "use --etcd-progress"),
            new Advice("initial-corrupt-check|corrupt-check-time|compact-hash-check-.*", "use --scrub-hours"),
            new Advice("force-new-cluster", "use lbserver recover"),
            new Advice("logger|log-outputs|debug", "use --log-format and --log-level; the log goes to standard error"),
            new Advice(
                    "snapshot-count|max-snapshots|max-wals|heartbeat-interval|election-timeout|pre-vote|backend-.*",
                    "leave it out, Longboat needs no such tuning"),
            new Advice(
                    "metrics|feature-gates|enable-(v2|pprof|grpc-gateway)|grpc-keepalive-.*|strict-reconfig-check",
                    "leave it out, it has no counterpart"),
            new Advice(
                    "cipher-suites|tls-m(in|ax)-version|auth-token(-ttl)?|bcrypt-cost|cors|host-whitelist",
                    "it has no counterpart; see docs/security.md"));

    private EtcdFlags() {}

    /// Returns the end of a message about a name; empty if it is no flag of etcd.
    static Optional<String> hint(String name) {
        String flag = name.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst("^-*(experimental-)?", "");
        return ADVICE.stream()
                .filter(advice -> flag.matches(advice.flags()))
                .findFirst()
                .map(advice -> "; it is an option of etcd: " + advice.text());
    }
}
