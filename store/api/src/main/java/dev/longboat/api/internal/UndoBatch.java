package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.Undone;
import java.util.Optional;

/// The part of an `Undo` that fitted into one revision, which is usually all of it. Immutable.
///
/// @param undone what was done
/// @param next the first key that remains, for `Undo.from`; empty if none does
public record UndoBatch(Undone undone, Optional<Key> next) {}
