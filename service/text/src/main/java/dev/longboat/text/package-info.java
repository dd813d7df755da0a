/// Text that people write: files from any editor, sizes, durations and paths. The server and
/// the command line both read it here, so it means the same to each. It is no API for other
/// programs.
///
/// **Nouns.** A [TextReader] decodes a file or a stream, and a [MalformedTextException] names the
/// line that it cannot decode. [Sizes] and [Durations] parse amounts with units. A [TypedPath] is a
/// path that no shell has expanded. [EditDistance] finds the word that was meant.
///
/// **Files.** Those that the caller names. None is written.
///
/// **Threads.** None.
///
/// **Invariants.**
/// - TX1. A text is read the same in UTF-8, with or without a byte order mark, and in UTF-16 with
///   one, however its bytes are cut into reads.
/// - TX2. What could mean two things is refused, never guessed.
@NullMarked
package dev.longboat.text;

import org.jspecify.annotations.NullMarked;
