/// The messages of the etcd v3 API: their .proto files, and the stubs generated from them. The
/// packages below `internal` use them to call a running etcd, and to keep a live copy of it.
///
/// **Nouns.** The protobuf packages are etcd's: `etcdserverpb`, `mvccpb`, `authpb`, `v3lockpb` and
/// `v3electionpb`. All their classes are in this one Java package, so they can share a class path
/// with those of any etcd client.
///
/// **Files.** None; the sources are in `src/main/protobuf`.
///
/// **Threads.** `import-guard` while a live copy is open, and virtual ones for a comparison.
/// Messages are immutable, and each builder belongs to one thread.
///
/// **Invariants.** None of its own. All names and numbers are etcd's.
@NullMarked
package dev.longboat.etcdproto;

import org.jspecify.annotations.NullMarked;
