package dev.longboat.engine.internal.shared;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Identity;
import dev.longboat.disk.MemoryDisk;
import dev.longboat.disk.Randomness;

/// Everything through which a store reaches the outside world. With simulated ports, a whole store
/// can run in one thread from a seed. Immutable.
///
/// @param disk the disk whose root is the data directory
/// @param threads whether the store works on threads of its own. If not, every call does its own
///     work, and any background work that has become due, before it returns
public record StorePorts(Disk disk, Clock clock, Randomness randomness, boolean threads) {
    public static StorePorts inMemory() {
        return new StorePorts(new MemoryDisk(), Clock.system(), Randomness.system(), true);
    }

    /// Files on the heap need no value cache, and no preload, which links native calls.
    public boolean isInMemory() {
        return disk instanceof MemoryDisk;
    }

    /// Returns the identity of the same store on a new node. Every copy of a store gets one, so
    /// that it is never taken for the original.
    public Identity renewed(Identity old) {
        long node = randomness.nextLong();
        return new Identity(old.store(), node == 0 ? 1 : node, old.formatVersion(), clock.wallMillis());
    }
}
