/// The examples: programs to read, run and start from.
///
/// **Nouns.** [EmbeddedStore] keeps a store inside its own process, and [Lighthouse] in three.
/// [RemoteStore] talks to a server. [Shop] has everyday recipes, which work in both ways.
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
/// - X3. The engine and the client use the same names, so a program can move from one to the other
///   by changing its imports.
@NullMarked
package dev.longboat.examples;

import org.jspecify.annotations.NullMarked;
