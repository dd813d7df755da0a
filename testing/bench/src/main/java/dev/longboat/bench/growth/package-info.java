/// The growth: costs that must not depend on the size of the store or of a value.
@NullMarked
package dev.longboat.bench.growth;

import org.jspecify.annotations.NullMarked;
