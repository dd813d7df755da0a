/// The web: HTTP, for people with a browser and for programs that watch over the server.
///
/// **Nouns.** An [HttpPort] listens from the start, when [StartupHealth] answers. Later it hands
/// connections to a [WebServer], and [Serving] speaks with whoever comes. It hands each
/// [Request] to the [Site] below whose path it lies, and sends the [Answer]. [Monitoring] answers
/// `/metrics` and the paths below `/health`. [Metrics] are figures of the store, the APIs and the
/// virtual machine, in the text format that Prometheus reads; a [CallTimer] measures the calls of
/// the APIs for them. [Health] says whether the server is ready to serve. [Visitors] finds out who
/// asks. A [Visitor] shows a [LoginCookie], and their connection has [Turns] at the threads that
/// read the store. An [OriginCheck] keeps foreign pages out. A [Refusal] says why there is no other
/// answer.
///
/// **Files.** None. `docs/metrics.md` describes every figure, and `docs/network.md` what a client
/// may do.
///
/// **Threads.** None of its own; the composer provides [WebThreads]. Connections live on event
/// loops, which never block. They answer health checks, and what a site can answer without a
/// thread. Each other request has a virtual thread, which waits and sends. What reads the store
/// runs on a few threads for all, where connections take turns, and what may take seconds on
/// others. When a client leaves, the threads that work for it are interrupted.
///
/// **Invariants.**
/// - W1. What `/metrics` and `/health` answer reveals nothing that the store holds, and asking for
///   it changes nothing.
/// - W2. `/health/ready` answers 200 only while requests are served: not after the store has
///   failed, not while a node of a cluster cannot serve, and not once the server begins to stop.
///   A site that is cut off is ready.
/// - W3. Every figure that is reported is described in `docs/metrics.md`.
/// - W4. A site gets the store only as its caller may use it.
/// - W5. No page of another site can read or change anything, or begin long work, through the
///   browser of somebody who has opened it.
/// - W6. What a client sends or leaves unread takes a limited part of the memory, and ends after a
///   limited time.
/// - W7. The health is answered in time, whatever visitors ask for.
@NullMarked
package dev.longboat.web;

import org.jspecify.annotations.NullMarked;
