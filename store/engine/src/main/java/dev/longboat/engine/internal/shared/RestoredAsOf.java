package dev.longboat.engine.internal.shared;

import dev.longboat.backup.Restored;

/// The result of a restore to a moment. Immutable.
///
/// @param momentRevision the revision whose keys the store has now
/// @param leasedKeysLeftOut how many of those keys are missing, because their lease had ended when
///     the backup was taken
public record RestoredAsOf(Restored restored, long momentRevision, long leasedKeysLeftOut) {}
