/// Calls: what all protocols need to serve a request, without any of them.
///
/// **Nouns.** An API gets the [CallResources]: the store with its access control, the
/// [CallStatistics], a [ReaderPool] for work that may wait, and a [ByteBudget], of which each
/// connection has a [ConnectionBudget]. The [StallTimeout] looks at each [ActiveCall] and cuts off
/// callers that stall. A [Responder] takes the [Reply] to one request: [Writing] gives it one when
/// a write is durable, and [Reading] when a read has waited for other nodes. [Failures] translates
/// exceptions into the errors that callers see. [Limits] and a [PageBudget] bound the size of
/// messages. [SlowCalls] remembers which calls took long, and the [Pulse] how much was done in each
/// second. An [AnswerSender] lets very large answers take turns.
///
/// **Files.** None.
///
/// **Threads.** Those of a [PacedSender]. The program that assembles a server provides those of the
/// [ReaderPool], and the timer.
///
/// **Invariants.** None of its own. The APIs keep theirs with these types: see G1 to G8 in the
/// module `grpc`.
@NullMarked
package dev.longboat.calls;

import org.jspecify.annotations.NullMarked;
