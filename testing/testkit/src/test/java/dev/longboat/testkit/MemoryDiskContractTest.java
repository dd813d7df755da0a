package dev.longboat.testkit;

import dev.longboat.disk.Disk;
import dev.longboat.disk.MemoryDisk;

/// [MemoryDisk] keeps the contract of every disk.
final class MemoryDiskContractTest extends DiskContract {
    private final Disk disk = new MemoryDisk();

    @Override
    protected Disk disk() {
        return disk;
    }
}
