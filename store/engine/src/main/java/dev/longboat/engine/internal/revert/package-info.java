/// Reverts: changes that may be too large for one entry. [Reverts] takes the calls, and an [Undoer]
/// finds the keys of a change. A [RevertAttempt] works out a draft while others go on writing,
/// stages its chunks in the journal, and has it committed unless one of its keys has changed.
@NullMarked
package dev.longboat.engine.internal.revert;

import org.jspecify.annotations.NullMarked;
