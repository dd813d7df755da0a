/// The setting `--follow`: the live copy that the server keeps, and its writes to that etcd.
///
/// [RunningCopy] guards the start, and owns the thread `lb-follow`, which fills an [EngineStore].
/// [WriteBack] is the only way by which callers reach etcd.
@NullMarked
package dev.longboat.server.follow;

import org.jspecify.annotations.NullMarked;
