/// Keeps a live copy of an etcd in a [CopyStore], for `lbclient import` and `lbserver --follow`.
///
/// A [Follower] keeps a [LiveCopy] up to date: by a [Comparison] and a [Resync] at first and after
/// a gap, and otherwise by a [Replay] of etcd's changes. All state is in the store: the
/// [Checkpoint], the [ImportLock], the [CopyStatus], the gaps, the [Outage]s and the
/// [LeaseRecords]. The thread `import-guard` of the [CopyGuard] notices other writers. If the store
/// was restored or salvaged, which [Jumps] finds out, a [JumpAudit] and a [JumpRepair] come first.
///
/// Conditions, watches and ranges are those of `dev.longboat.api`. Keys and values are bytes as in
/// etcd's messages: [WireKeys] and [StoredKey] convert them.
///
/// An [EtcdRevert] writes the past back to etcd. A [TimeDoubt] keeps it from a time that the copy
/// cannot turn into a revision.
@NullMarked
package dev.longboat.etcdproto.internal.copy;

import org.jspecify.annotations.NullMarked;
