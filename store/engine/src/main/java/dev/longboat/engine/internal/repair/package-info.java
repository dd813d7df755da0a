/// Repair: what a replica does about damage, helped by other nodes. The module `raft` carries the
/// queries and the copies, so this is the only layer that it may import. Start with
/// [ReplicaDamage]. A single store is helped by its backups: the module `s3` runs [FileRepair].
@NullMarked
package dev.longboat.engine.internal.repair;

import org.jspecify.annotations.NullMarked;
