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
/// `docs/server.md` describes every setting.
///
/// **Threads.** `main` opens the store and waits for the end. Meanwhile `lb-logging` starts the
/// logging and `lb-network` prepares the network side; both then end. `lb-reader-N` are the
/// services' readers, `lb-text-…` serve the text interface, and `lb-web-…` answer HTTP; one of them
/// holds the `WarmUp`. `lb-certs` follows the certificates, and `lb-node` tends the services of a
/// node. `lb-epoch` waits for room to end the epoch of a site that is served without `--site`. The
/// event loops belong to Netty, and the threads `store-…` to the engine.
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
