/// Shared options: what several verbs accept in the same form.
///
/// [KeyChoice] selects keys, [ViewOptions] a revision of the past, and [LifetimeOptions] a time to
/// live.
@NullMarked
package dev.longboat.cli.verbs.options;

import org.jspecify.annotations.NullMarked;
