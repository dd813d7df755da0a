/// Verbs that remove old versions: by their age, or by their key.
///
/// `retention` and `horizon` say how far back the history reaches, and `erase`, `trim` and `purge`
/// remove versions of chosen keys.
@NullMarked
package dev.longboat.cli.verbs.retention;

import org.jspecify.annotations.NullMarked;
