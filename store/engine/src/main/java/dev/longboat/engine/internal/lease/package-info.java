/// Leases: the [Lessor] knows when they are due, and revokes them by ordinary transactions.
/// [Expiries] has the deadlines of puts, and [LessorDriver] runs the thread.
@NullMarked
package dev.longboat.engine.internal.lease;

import org.jspecify.annotations.NullMarked;
