/// Repair: what a replica does about damage, helped by other nodes. The module `raft` carries the
/// queries and the copies, so this is the only layer that it may import. Start with
/// [ReplicaDamage].
@NullMarked
package dev.longboat.engine.internal.repair;

import org.jspecify.annotations.NullMarked;
