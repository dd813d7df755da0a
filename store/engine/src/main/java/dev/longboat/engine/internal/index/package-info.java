/// The index of live keys: it lets lists and counts pass by deleted keys and old versions. It is
/// a cache on the heap, and reads no file. Start with [LiveIndex].
@NullMarked
package dev.longboat.engine.internal.index;

import org.jspecify.annotations.NullMarked;
