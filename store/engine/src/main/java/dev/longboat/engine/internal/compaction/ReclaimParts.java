package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.manifest.Manifest;

/// The parts of a store with which the [Reclaimer] works. Immutable.
public record ReclaimParts(
        AppliedState state,
        Manifest manifest,
        Disk disk,
        SegmentPins pins,
        SegmentCollector collector,
        EarlySeal seal,
        SpaceGuard space,
        DamagedFiles damaged,
        Writer writer,
        Replicator replicator,
        Clock clock) {}
