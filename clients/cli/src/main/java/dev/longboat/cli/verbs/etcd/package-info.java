/// Import and export: moves keys and leases between a running etcd and the server.
///
/// An [EtcdAccess] opens the connection. [EtcdImport] and [EtcdExport] copy one revision, with its
/// [CopiedLeases]. A [FollowingImport] keeps a live copy in a [ServerStore], by the package
/// `dev.longboat.etcdproto.internal.copy`, and a [Cutover] ends that.
@NullMarked
package dev.longboat.cli.verbs.etcd;

import org.jspecify.annotations.NullMarked;
