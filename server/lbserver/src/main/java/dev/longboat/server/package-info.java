/// The server: `lbserver` reads its configuration, puts a store and all services together, and runs
/// them until a signal.
///
/// **Nouns.** [LbServer] is the program. Its `Setting`s come from the command line, the
/// environment, a file or their defaults, and become one `ServerConfig`. A `RunningServer` owns the
/// store, the network side, the `WebSide` and the threads between them. `Protection` holds the
/// users and the certificates. An [ExitCode] says how the process ended. In a cluster, a
/// `RunningNode` owns a member of the module `peers`, and `NodeServices` before each store that it
/// has. The `WebPort` answers health checks from the start, and `RootUser` makes the first user.
///
/// **Files.** The configuration file, the data directory, the certificates with their keys, and the
/// `SecretFiles`.
/// `lbserver --help` describes every setting.
///
/// **Threads.** `main` opens the store and waits for the end. Meanwhile `lb-logging` starts the
/// logging and `lb-network` prepares the network side; both then end.
/// - `lb-accept`, `lb-loop-…` (up to one a CPU), `lb-text-…` and `lb-web-accept` are event loops.
///   They answer from memory, and compress up to 1 MiB at a time.
/// - `lb-reader-N` wait for the disk. They wait for a commit only for logins, users and tokens, for
///   the leader only for writes and lists of leases, and never for a client or a ReadIndex.
/// - `lb-sender-N`, 64 at most, each send one long response of the etcd API at its client's pace.
/// - `lb-web-N` (virtual) handle one HTTP request each, and check passwords. They leave reads to
///   four `lb-web-read`, what may take seconds to two `lb-web-long`, and reverts and undos to
///   `lb-web-revert`.
/// - `lb-priority` sets the priorities of the JIT compilers.
/// - `lb-warm-up` serves the calls by which a restarted node warms up.
/// - `lb-heap` gives unused heap back to the system.
/// - `lb-timer` looks for stalled callers, and checks whether a node is ready. It never waits.
/// - `lb-health` finds what needs a person, and `lb-measure` the share of history for it.
/// - `lb-certs` follows the certificates, and renews the server's own.
/// - Of `lb-backup-N`, one takes backups, one reports stalls and gives a backup up if the store
///   needs its space, one prunes and reads back, and one repairs files. At a start, `lb-repair`
///   does that, and `lb-founding` restores an empty server.
/// - `lb-backup-0` records the start of a node, and ends after the next commit.
/// - `lb-node` reopens the APIs after a snapshot, and gives a cluster its first user and settings.
/// - `lb-epoch` waits for space to end the epoch of a site that is served without `--site`.
///
/// **Invariants.**
/// - V1. A configuration with any fault starts nothing. Every fault is reported, with the place
///   where it was given.
/// - V2. Without TLS, the server listens beyond the loopback only with `--insecure`.
/// - V3. SIGTERM and SIGINT end the server with status 0, with everything acknowledged synced and
///   the directory free. A kill loses nothing that was acknowledged.
/// - V4. When the store fails, the process ends with a status of its own, because a store that
///   cannot write must not serve anyone.
/// - V5. Standard output has the start screen and its last line, `ready on …`. Logs go to standard
///   error.
@NullMarked
package dev.longboat.server;

import org.jspecify.annotations.NullMarked;
