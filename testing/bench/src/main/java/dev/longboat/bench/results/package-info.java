/// The results: figures on disk, and how they are shown.
///
/// [Results] keeps a [Sheet] of [Rows] for each kind of figure. The [Tables], the [Charts] and the
/// [Paper] are made from these alone.
@NullMarked
package dev.longboat.bench.results;

import org.jspecify.annotations.NullMarked;
