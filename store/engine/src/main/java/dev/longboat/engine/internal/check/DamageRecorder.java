package dev.longboat.engine.internal.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.ShutdownLogger;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.commit.DamagedFiles;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/// Keeps the [DamageFile] of an open single store up to date. That is one block, which is
/// overwritten in place, so that a full disk still takes it. Guarded by itself, also while it
/// writes, so that an older list never overwrites a newer one.
///
/// The list is *complete* if no finding can have been forgotten. One that is missing or torn is
/// not: an earlier release may have served the store, or it may be a copy.
public final class DamageRecorder {
    private static final System.Logger LOGGER = new ShutdownLogger("dev.longboat.engine");

    /// The line that marks a list as not complete.
    private static final String INCOMPLETE = "incomplete";

    /// So many of the longest names fit into the block.
    private static final int NAMES_MAX = 128;

    private final Disk disk;
    private final DamagedFiles damaged;
    private final StoreHealth health;

    @GuardedBy("this")
    private List<String> saved;

    @GuardedBy("this")
    private boolean isComplete;

    @GuardedBy("this")
    private boolean hasWarned;

    private DamageRecorder(Disk disk, DamagedFiles damaged, StoreHealth health, List<String> saved) {
        this.disk = disk;
        this.damaged = damaged;
        this.health = health;
        this.saved = saved;
        this.isComplete = !saved.contains(INCOMPLETE);
    }

    /// Lists the damage that earlier runs have found, and records each change from now on.
    public static DamageRecorder attach(Disk disk, DamagedFiles damaged, StoreHealth health) {
        List<String> lines = read(disk);
        lines.forEach(damaged::remember);
        DamageRecorder recorder = new DamageRecorder(disk, damaged, health, lines);
        damaged.onChange(recorder::record);
        recorder.record();
        return recorder;
    }

    /// Tells a new single store, which is not open, of the damage in the files that it has got.
    public static void inherit(Disk disk, List<String> files) throws IOException {
        if (!files.isEmpty()) {
            write(disk, lines(files, false));
        }
    }

    private static List<String> read(Disk disk) {
        try {
            return disk.exists(DamageFile.NAME) ? DamageFile.read(disk) : List.of(INCOMPLETE);
        } catch (IOException e) {
            LOGGER.log(Level.WARNING, "the list of known damage is lost until a scrub: " + FileErrors.describe(e));
            return List.of(INCOMPLETE);
        }
    }

    public synchronized boolean isComplete() {
        return isComplete;
    }

    /// Notes that every file has been checked.
    public synchronized void complete() {
        isComplete = true;
        record();
    }

    private synchronized void record() {
        List<String> files = damaged.list().stream()
                .map(ScrubFinding::file)
                .filter(file -> damaged.liveFiles().contains(file))
                .toList();
        List<String> lines = lines(files, isComplete);
        if (lines.equals(saved) || health.hasFailed()) {
            return;
        }
        try {
            write(disk, lines);
            saved = lines;
        } catch (IOException e) {
            LOGGER.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "the list of known damage cannot be stored: " + FileErrors.describe(e));
            hasWarned = true;
        }
    }

    private static List<String> lines(List<String> files, boolean isComplete) {
        return isComplete && files.size() <= NAMES_MAX
                ? files
                : Stream.concat(files.stream().limit(NAMES_MAX), Stream.of(INCOMPLETE))
                        .toList();
    }

    /// A file with a second name is left to the copy that has that name.
    private static void write(Disk disk, List<String> lines) throws IOException {
        byte[] block = DamageFile.block(lines);
        if (disk.exists(DamageFile.NAME) && disk.linkCount(DamageFile.NAME) == 1) {
            try (DiskFile file = disk.openToWrite(DamageFile.NAME, WriteMode.BUFFERED)) {
                if (file.size() == block.length) {
                    file.writeFully(ByteBuffer.wrap(block), 0);
                    file.sync(SyncKind.FULL);
                    return;
                }
            }
        }
        SealedText.write(disk, DamageFile.NAME, block);
        disk.syncDirectory("");
    }
}
