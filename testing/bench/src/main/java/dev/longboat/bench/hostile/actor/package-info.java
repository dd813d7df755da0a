/// Actors: what honest and hostile clients have in common.
///
/// Each [Actor] calls a [TargetServer] that holds some [InitialData]. An [Opening] begins a call
/// that is not going to be finished.
@NullMarked
package dev.longboat.bench.hostile.actor;

import org.jspecify.annotations.NullMarked;
