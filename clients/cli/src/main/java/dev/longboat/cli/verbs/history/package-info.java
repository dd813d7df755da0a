/// Verbs for old versions: showing and restoring them.
///
/// `history`, `diff` and `timeline` show them, and `revert` and `undo` restore them.
@NullMarked
package dev.longboat.cli.verbs.history;

import org.jspecify.annotations.NullMarked;
