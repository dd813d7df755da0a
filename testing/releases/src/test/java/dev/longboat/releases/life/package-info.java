/// The table of uses by events: every use of a store survives every event in its life.
///
/// **Nouns.** A [Use] writes data through what users call, and checks it later. An [Event] happens
/// to a [Deployment], which is a store with its servers, and knows no use. A [Life] lets some uses
/// share a store, and takes them through events. In a [Round], each use works once. A [Cell] says
/// how one use has passed one event. A new use or event is one class, and a line in [Catalog].
/// The row of an embedded store's schedule has no servers: an [EmbeddedLife] plays it.
///
/// **Files.** A temporary directory for each life, which stays if it fails.
///
/// **Threads.** One for each life, and one for the step that it waits for. Servers are processes,
/// and `lbclient` runs in this one.
///
/// **Invariants.** None of its own.
@NullMarked
package dev.longboat.releases.life;

import org.jspecify.annotations.NullMarked;
