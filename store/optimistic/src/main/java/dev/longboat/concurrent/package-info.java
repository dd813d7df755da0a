/// Maps, locks and queues: the same types on an embedded store and on the client of a server.
/// Begin with [TypedStore], which both are.
///
/// Programs use these interfaces, and implement none of them but [Codec].
@NullMarked
package dev.longboat.concurrent;

import org.jspecify.annotations.NullMarked;
