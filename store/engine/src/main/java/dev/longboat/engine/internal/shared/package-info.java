/// Shared values: those that the layers exchange with servers, nodes, sites and tools, such as a
/// [Caller], the [Features] of a node and the [StorePorts]. They hold no part of a store.
@NullMarked
package dev.longboat.engine.internal.shared;

import org.jspecify.annotations.NullMarked;
