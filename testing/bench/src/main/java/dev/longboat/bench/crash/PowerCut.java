package dev.longboat.bench.crash;

import dev.longboat.bench.checking.Findings;
import dev.longboat.rig.LoopDisk;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/// Cuts the power of the disk: everything that its file system has not written is lost. Confined to
/// the laboratory's thread.
///
/// A machine without power sends no answers, so the server is usually stopped first. When it is
/// not, it gets EIO for a moment, during which it must not acknowledge anything. This is not tried
/// on XFS, which reports success for syncs that its shutdown overtakes. A simple loop of durable
/// writes shows the same.
public record PowerCut(LoopDisk disk) implements Fault {
    private static final int AFTER_MILLIS_MAX = 20;

    @Override
    public String strike(ServerProcess server, Random random, Findings findings)
            throws IOException, InterruptedException {
        LoopDisk.Log log = random.nextInt(4) == 0 ? LoopDisk.Log.WRITTEN : LoopDisk.Log.LOST;
        boolean served = disk.kind() == LoopDisk.FileSystem.EXT4 && random.nextInt(4) == 0;
        if (served) {
            disk.cut(log);
            TimeUnit.MILLISECONDS.sleep(random.nextInt(AFTER_MILLIS_MAX));
        } else {
            server.process().freeze();
            disk.cut(log);
        }
        server.kill();
        disk.remount();
        return (log == LoopDisk.Log.LOST ? "cut" : "cut with its log written") + (served ? ", still served," : "");
    }
}
