/// The snapshot files of etcd: they are read, and never written.
///
/// A [BoltFile] has pages and buckets, and a [SnapshotFile] knows what etcd keeps in them: each
/// [KeyChange], in the order of the revisions. A [ChangeIndex] sorts those by key, outside the
/// heap, and an [EtcdSnapshot] serves reads from it.
@NullMarked
package dev.longboat.cli.source.etcd;

import org.jspecify.annotations.NullMarked;
