package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.node.Replica;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// What the [Repairs] need of their node, and what outlasts an exchange of its store. Confined to
/// the store-journal thread.
///
/// @param differs whether a comparison has shown that the data differs from the majority's
/// @param apart runs long reads of files on another thread
/// @param opening opens the store in the root of a disk
record RepairContext(RepairHistory history, AtomicBoolean differs, Executor apart, Function<Disk, Replica> opening) {}
