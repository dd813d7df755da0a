/// The command line: `lbclient`, which makes one request and exits.
///
/// **Nouns.** [LbClient] reads the arguments, by the parser or as a [PlainLine], and runs the
/// `Verb` that they name. The verb makes its request, and a `Report` writes the reply. Each package
/// imports only from those below it in this list, and the packages of verbs have no cycle:
///
/// - `verbs.keys`, `verbs.history`, `verbs.retention`, `verbs.leases`, `verbs.access`,
///   `verbs.admin`, `verbs.queues`, `verbs.imports`, `verbs.etcd`: the verbs by topic. They share
///   `verbs.options`.
/// - `shell`, `help`, `classic`: many commands in one run, help pages, and the classic clients.
/// - `run`: what every verb is given, and how it fails.
/// - `source`: where keys are read from, which is the server or a backup.
/// - `contexts`: which servers a run talks to, and as whom.
/// - `output`: tables, JSON, CSV and raw bytes.
/// - `process`: arguments, streams, signals and exit codes.
/// - `language`: translations, and how to write a message so that it gets one.
///
/// **Files.** The files named on the command line: `set --file` reads one, and `get --out` writes
/// one, which appears whole or not at all. The shell has a history file.
/// Logins are in `contexts.yaml`, which only the user may read. `cert` writes
/// certificates and keys.
///
/// **Threads.** Only the main thread, besides the network threads of the client, two that load
/// the `Libraries` at the start, and one that commits a batch of an import. Ctrl-C interrupts the
/// main thread in a shell, and any signal that ends the process does while a `ShutdownGuard` is
/// open. With `import --follow`, `import-guard` watches the copy for changes by others.
///
/// **Invariants.**
/// - L1. Standard output carries only data. All messages go to standard error.
/// - L2. The exit code says what happened, by the list in `docs/cli.md`, whatever the output
///   format.
/// - L3. Raw output of one value is exactly its bytes.
/// - L4. Every sentence is translated into every language. What programs read is always in English.
/// - L5. Each line of a shell is one command, whether it is typed, pasted or read from a pipe.
/// - L6. A token goes only to the servers that its login named, and only its owner can read it.
/// - L7. At a server with TLS, nothing secret is sent before its authority is confirmed: by a
///   fingerprint, by the user, by the CAs of the machine, or by an earlier login.
/// - L8. A write that may have been applied is sent to no other of the `Servers`.
/// - L9. Reading a backup leaves it as it was, and leaves no copy of it behind.
/// - L10. No line of a script is applied unless all lines before it were, without `--keep-going`.
@NullMarked
package dev.longboat.cli;

import org.jspecify.annotations.NullMarked;
