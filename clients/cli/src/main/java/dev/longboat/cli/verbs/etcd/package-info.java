/// Moves keys and leases between a running etcd and the server, for `import` and `export`.
///
/// An `EtcdDialer` opens an `EtcdConnection`, which an [EtcdSource] reads and an [EtcdTarget]
/// writes. [EtcdImport] and [EtcdExport] copy one revision, with its [CopiedLeases].
///
/// A [Follower] keeps a [LiveCopy] up to date: by a [Comparison] and a [Resync] at first and after
/// a gap, and otherwise by a [Replay] of etcd's changes. A [Cutover] ends that. All state is at the
/// server, in the [Checkpoint] and the [ImportLock]. The thread `import-guard` of the [CopyGuard]
/// notices other writers.
@NullMarked
package dev.longboat.cli.verbs.etcd;

import org.jspecify.annotations.NullMarked;
