/// The microbenchmarks: the most frequent calls, measured with JMH.
@NullMarked
package dev.longboat.bench.micro;

import org.jspecify.annotations.NullMarked;
