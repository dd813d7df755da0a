/// Keys and values as files: streams in and pairs out, and the reverse. This module knows neither
/// the client nor the server, and is no API for other programs. `docs/import.md` has the rules of
/// each format.
///
/// **Nouns.** A [PairReader] finds the [Format] of a text and hands each [Pair] to a [PairSink]. A
/// [FormatException] names a line and its [Problem]. [DistinctKeys] finds a key that comes twice. A
/// [PairWriter] writes an export. Jackson parses JSON, SnakeYAML Engine YAML, Commons CSV tables,
/// TomlJ TOML, and the JDK .properties. [ReadOptions] settle what a file leaves open, and a
/// [Warning] tells what was assumed. An [ImportPlan] says what the pairs would change in a store.
///
/// **Files.** None; the caller opens and closes the streams.
///
/// **Threads.** None.
///
/// **Invariants.**
/// - FM1. What a [PairWriter] writes is read back byte for byte.
/// - FM2. A value is the text that the file has. It is never parsed as a number or a truth value.
/// - FM3. The memory for reading a file does not depend on the number of its pairs, or else
///   [ReadOptions] bound it.
@NullMarked
package dev.longboat.formats;

import org.jspecify.annotations.NullMarked;
