package dev.longboat.engine.internal.repair;

import dev.longboat.rows.Change;

/// What a node's present store knows of a version whose bytes it cannot read. Immutable.
///
/// @param appliedTerm the term of the last entry that this store has applied
@SuppressWarnings("exports") // Only the engine looks into it.
public record CommittedVersion(Change.Put put, long appliedTerm) {}
