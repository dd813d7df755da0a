/// Wiring: what a server needs of its member, and other programs do not.
@NullMarked
package dev.longboat.peers.internal;

import org.jspecify.annotations.NullMarked;
