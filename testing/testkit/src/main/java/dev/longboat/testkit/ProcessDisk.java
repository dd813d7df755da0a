package dev.longboat.testkit;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A disk as one process uses it. The process can be killed. Then its locks and open files are
/// released, its unsynced writes stay with the operating system, and its later calls do not reach
/// the disk below. Guarded by itself; safe for concurrent use.
public final class ProcessDisk extends DelegatingDisk {
    private final List<Closeable> held = new ArrayList<>();
    private boolean killed;

    public ProcessDisk(Disk disk) {
        super(disk);
    }

    /// Kills the process. Every later call throws a [SimulatedCrash].
    public synchronized void kill() throws IOException {
        killed = true;
        for (Closeable each : held) {
            each.close();
        }
        held.clear();
    }

    private synchronized void live() {
        if (killed) {
            throw new SimulatedCrash("the process was killed");
        }
    }

    private synchronized <T extends Closeable> T hold(T opened) {
        held.add(opened);
        return opened;
    }

    private synchronized void letGo(Closeable opened) throws IOException {
        if (held.remove(opened)) {
            opened.close();
        }
    }

    @Override
    Disk delegate() {
        live();
        return super.delegate();
    }

    @Override
    protected DiskFile written(DiskFile file) {
        return new File(file);
    }

    @Override
    protected DiskFile read(DiskFile file) {
        return new File(file);
    }

    @Override
    public Closeable lock(String name) throws IOException {
        Closeable lock = hold(super.lock(name));
        return () -> letGo(lock);
    }

    /// An open file of the process. Guarded by its disk.
    private final class File extends DelegatingFile {
        private final DiskFile opened;

        File(DiskFile opened) {
            super(opened);
            this.opened = hold(opened);
        }

        @Override
        DiskFile delegate() {
            live();
            return super.delegate();
        }

        @Override
        public void close() throws IOException {
            letGo(opened);
        }
    }
}
