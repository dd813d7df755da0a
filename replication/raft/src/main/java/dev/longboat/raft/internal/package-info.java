/// Reports: what a node tells the other modules of Longboat. It may change at any time.
@NullMarked
package dev.longboat.raft.internal;

import org.jspecify.annotations.NullMarked;
