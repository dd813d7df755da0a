/// The examples: programs to read, run and start from.
///
/// **Nouns.** [EmbeddedStore] keeps a store inside its own process, and [Lighthouse] in three.
/// [RemoteStore] talks to a server. [Shop] has everyday recipes, which work on every store.
/// [PostOffice] is a whole application, with workers and backups.
///
/// **Files.** [EmbeddedStore] and [Lighthouse] keep their data in a directory that they are given.
///
/// **Threads.** Each example runs on the main thread. [Lighthouse] also has a listener, and
/// a hook for the end of its process. [PostOffice] has four workers.
///
/// **Invariants.**
/// - X1. Every example is compiled in the build and run by a test, which checks its output.
/// - X2. An example can be run again on the data that it has left.
/// - X3. Every method of `TypedStore` does the same on every kind of store.
@NullMarked
package dev.longboat.examples;

import org.jspecify.annotations.NullMarked;
