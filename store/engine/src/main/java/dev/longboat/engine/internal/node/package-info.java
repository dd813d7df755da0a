/// A node's store: the [Replica], whose journal the module `raft` drives as its log. This package
/// stands on the API, which does not know it.
@NullMarked
package dev.longboat.engine.internal.node;

import org.jspecify.annotations.NullMarked;
