/// The inside of an open store: [StoreCore] has the calls that only servers, nodes, sites and tools
/// make, over the parts in an [OpenStore]. A [Request] is a call that only a leader may carry out.
/// At a follower, the [ReplicaWriter] forwards it as an [Errand] to a [Desk] of the leader.
/// [StoreImages] are the files for backups, and the [Scrub] looks for damage.
@NullMarked
package dev.longboat.engine.internal.core;

import org.jspecify.annotations.NullMarked;
