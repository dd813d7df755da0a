/// The live copy of an etcd that the server keeps itself, and its writes to that etcd.
///
/// [RunningCopy] guards the start, and owns the thread `lb-follow`, which fills an [EngineStore].
/// [WriteBack] is the only way by which callers reach etcd.
@NullMarked
package dev.longboat.server.follow;

import org.jspecify.annotations.NullMarked;
