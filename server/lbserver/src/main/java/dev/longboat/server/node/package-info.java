/// A running server, alone or in a cluster: its store, its [Protection] and its site.
@NullMarked
package dev.longboat.server.node;

import org.jspecify.annotations.NullMarked;
