/// Checking replies: the model against which clients compare what a server returns.
///
/// [ExpectedPairs] compare each reply with a [Ledger] of what each key may hold, and report the
/// result to a [Tally]. A [StampedValue] names its own key and write, and a [ClientMix] draws the
/// operations. A [Trial] is one run of a fault test, with its options and its [Findings].
/// A [Lab] makes its rounds.
@NullMarked
package dev.longboat.bench.checking;

import org.jspecify.annotations.NullMarked;
