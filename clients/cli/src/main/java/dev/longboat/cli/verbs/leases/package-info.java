/// Verbs for leases: `lease`, `ttl` and `lock`.
///
/// [LockVerb] runs a command while it holds a lock.
@NullMarked
package dev.longboat.cli.verbs.leases;

import org.jspecify.annotations.NullMarked;
