/// The systems: what can be started and measured.
///
/// Each [Contestant] is a [Product], ours or a peer, used through one of its doors. A [Library]
/// runs in our own process.
@NullMarked
package dev.longboat.bench.systems;

import org.jspecify.annotations.NullMarked;
