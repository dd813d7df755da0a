/// The network side: a [Listener] for each [Port], and the threads and metrics that they share.
@NullMarked
package dev.longboat.server.listen;

import org.jspecify.annotations.NullMarked;
